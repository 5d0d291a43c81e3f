// The controls that a scenario offers, and the faults of its brokers and members. The stage draws
// the faults, and a playground's bar the other controls.

import { controlOf, hasChoice } from "../base/control-table.js";

/** @import { ControlState } from "../../runtime/internal.js" */
/** @import { Player } from "../player/player.js" */
/** @import { ScriptSession } from "../session/session.js" */
/** @import { Fault } from "../stage/stage.js" */

/**
 * The keys are written out, so that the build can leave the other controls' messages to the bar.
 * @type {Record<string, string>}
 */
const FAULT_LABELS = {
  crash: "play.crash", restart: "play.restart", isolate: "play.isolate", heal: "play.heal",
  elect: "play.elect", freeze: "play.freeze", thaw: "play.thaw",
};

export class Actions {
  #offered;
  #session;
  #player;
  /** @type {string[]} */
  #featured = [];

  /**
   * @param {{ controls: string[], menus: string[] }} offered as in a Source
   * @param {ScriptSession} session
   * @param {Player} player
   */
  constructor(offered, session, player) {
    this.#offered = offered;
    this.#session = session;
    this.#player = player;
  }

  /** The buttons that come first, where a long bar does not fold them away. */
  get featured() {
    return this.#featured;
  }

  /** @param {string[]} buttons */
  feature(buttons) {
    this.#featured = buttons;
  }

  /** A press adds to the end of the reader's script, and the picture is not of that end. */
  get isRewound() {
    return !this.#session.isGuided && !this.#player.isPlaying && !this.#player.isAtEnd;
  }

  /**
   * The state that a press would apply to; undefined until the engine has answered.
   * @returns {ControlState | undefined}
   */
  get state() {
    const { answer, shown, isGuided, stepsBegun } = this.#session;
    const states = (answer ?? shown)?.controls.states ?? [];
    return (isGuided ? states[stepsBegun] : undefined) ?? states.at(-1);
  }

  /** @param {string} control */
  has(control) {
    return this.#offered.controls.includes(control)
      || this.isImplied(control) && hasChoice(this.state, control);
  }

  /** @param {string} menu */
  isImplied(menu) {
    return this.#offered.menus.includes(menu);
  }

  /**
   * Returns the faults of a broker or a member: as many for each of a kind, and at any time.
   * @param {string} actor
   * @returns {Fault[]}
   */
  faults(actor) {
    const { brokers = [], consumers = [] } = this.state ?? {};
    const broker = brokers.find((each) => each.actor === actor);
    const member = consumers.find((each) => each.actor === actor && each.isMember);
    const target = broker ?? member;
    if (!target) return [];
    const { isRewound } = this;
    const { t, isTimed } = this.#player;
    /** @type {(name: string, ...controls: string[]) => Fault[]} in order of preference */
    const fault = (name, ...controls) => {
      const control = controls.find((each) => this.has(each));
      if (!control) return [];
      const isReboot = control === "restart" && broker?.up;
      const label = t(isReboot ? "play.reboot" : FAULT_LABELS[control] ?? "");
      return [{ name, label,
        icon: controlOf(control).icon, disabled: isRewound || !target.ready.includes(control),
        press: () => this.#session.press({ edit: "button", name: control,
          [broker ? "broker" : "member"]: target.name }) }];
    };
    const pause = member?.frozen ? ["thaw", "freeze"] : ["freeze", "thaw"];
    if (!broker) return fault("freeze", ...pause);
    const power = broker.up ? ["crash", "restart"] : ["restart", "crash"];
    const link = broker.isolated || broker.isSlow ? ["heal", "isolate"] : ["isolate", "heal"];
    const elect = isTimed ? [] : fault("elect", "elect");
    // A lone broker has no other to be cut off from, or to follow.
    return [...fault("power", ...power),
      ...brokers.length > 1 ? [...fault("link", ...link), ...elect] : []];
  }
}
