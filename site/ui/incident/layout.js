// Arranges an incident: its alert and goals, the picture and the evidence, and then the changes.
// Once it is solved, the debrief takes the place of the alert and the changes.

import { Disclosure, button, statusLine, stopButton } from "../controls.js";
import { h } from "../dom.js";
import { asWritten } from "../source/writing.js";
import { icon } from "../stage/shapes.js";
import { changesView } from "./changes.js";
import { explanationView, resultView, takeAwayView } from "./debrief.js";
import { BULB } from "./icons.js";

/** @import { Child, VNode } from "../dom.js" */
/** @import { Source } from "../source/source.js" */
/** @import { RecordedRun } from "../types.js" */
/** @import { Incident, Replay } from "./incident.js" */
/** @import { IncidentSource } from "./markup.js" */
/** @import { IncidentPlayer } from "./player.js" */

export class IncidentLayout {
  /**
   * @param {Incident} incident
   * @param {Source} source
   * @param {IncidentSource} markup
   */
  constructor(incident, source, markup) {
    this.incident = incident;
    this.source = source;
    this.markup = markup;
    this.player = /** @type {IncidentPlayer} */ (incident.player);
    this.scriptPanel = new Disclosure(incident.context.update);
    /** @private The reader has asked for a replay, and waits for it. */
    this.isWaiting = false;
    /** @private The reader has pressed Replay without changing anything. */
    this.lacksChange = false;
  }

  /** @returns {VNode} */
  render() {
    const { incident, player, markup } = this;
    const { context, lastReplay, showsDebrief } = incident;
    const debriefed = showsDebrief ? lastReplay : null;
    player.prepare({ empty: this.emptyStage() });
    return h("div", { class: debriefed ? "incident is-solved" : "incident" },
      h("div", { class: "incident-columns" },
        h("div", { class: "incident-brief" },
          h("slot", { name: "heading" }),
          !debriefed && h("div", { class: "words incident-alert", part: "task" },
            asWritten(context, "alert", [markup.alert])),
          this.resumingNote(),
          h("div", { class: lastReplay ? "card standing" : "standing" },
            lastReplay && resultView(incident, lastReplay),
            player.goals.view(),
            debriefed && explanationView(this, debriefed))),
        h("div", { class: "incident-scene" },
          this.runSwitch(),
          h("div", { class: "card" },
            h("div", { class: "player" }, player.surfaces.stage.view(),
              player.recording && player.runBar.view())),
          player.recording && h("div", { class: "card" }, player.evidence?.view())),
        h("div", { class: "incident-actions", key: showsDebrief },
          debriefed ? this.onwardView(debriefed) : this.actionsView())));
  }

  /** @private After a reload, the original shows until the engine has judged the saved fix. */
  resumingNote() {
    const { t, attempt, solvingReplay, context: { controller } } = this.incident;
    const isDue = attempt.fix.length > 0 && !solvingReplay && !this.isWaiting;
    return isDue && controller.isBusy
      && h("p", { class: "resuming", role: "status" }, t("incident.resuming"));
  }

  /** @private Says why there is no picture yet. */
  emptyStage() {
    const { incident } = this;
    const { controller } = incident.context;
    if (controller.isBusy) return h("p", { "aria-hidden": true }, controller.status);
    const start = async () => {
      await incident.open();
      this.reveal(".run-bar > button");
    };
    return [incident.layout.failure(), button(incident.t("play.start"), start)];
  }

  /** @private Says which run the picture and the evidence show, and offers the other. */
  runSwitch() {
    const { incident } = this;
    const { t, original, lastReplay, shown } = incident;
    if (!original || !lastReplay) return null;
    /** @type {(label: string, run: RecordedRun) => Child} */
    const option = (label, run) =>
      button(label, () => incident.showRun(run), { "aria-pressed": run === shown });
    return h("div", { "class": "run-switch", "role": "group", "aria-label": t("incident.run") },
      option(t("incident.run.original"), original),
      option(t("incident.run.replay"), lastReplay.answer));
  }

  /** @private */
  actionsView() {
    const { incident, isWaiting, source: { hints } } = this;
    const { t, exercise, attempt, percent, context: { controller } } = incident;
    const isReplaying = isWaiting || percent !== null;
    const resume = () => this.awaitResult(incident.resume());
    return [
      changesView(incident),
      h("div", { class: "replay-bar task" },
        h("div", { class: "replay-buttons" },
          exercise.hintButton(hints, BULB),
          button([icon("restart"), t("incident.replay")], () => this.replay(),
            { class: "primary", part: "run", disabled: isReplaying })),
        h("div", { class: "feedback" },
          isReplaying && h("progress",
            { "max": 100, "value": percent ?? 0, "aria-label": t("incident.progress") }),
          this.statusView(),
          stopButton(controller, isReplaying && controller.isBusy))),
      h("div", { class: "help", part: "help" }, exercise.hintsView(hints)),
      attempt.fix.length > 0
        && button(t("incident.resume"), resume, { class: "tool", disabled: isReplaying }),
    ];
  }

  /** @private A verdict shows only while its changes are the selected ones. */
  statusView() {
    const { t, attempt, original, lastReplay, context: { controller, hint } } = this.incident;
    if (attempt.chosen.length > 0) this.lacksChange = false;
    if (this.lacksChange) {
      return statusLine({ state: "own", status: t("incident.unchanged"), alert: controller.alert });
    }
    const isVerdict = controller.state === "own" || controller.state === "solved";
    const isCurrent = lastReplay !== null && attempt.hasChosen(lastReplay.chosen);
    const idle = hint() || t("incident.how");
    // The engine may load while the reader studies the recorded run, and nobody waits for it.
    const isPreloading = controller.state === "loading" && original !== null
      && !this.isWaiting && attempt.fix.length === 0;
    const isRelevant = isVerdict ? isCurrent : !isPreloading;
    if (isRelevant) return statusLine(controller, idle);
    return statusLine({ state: "idle", status: "", alert: controller.alert }, idle);
  }

  /**
   * @private
   * @param {Replay} replay
   */
  onwardView(replay) {
    const { incident } = this;
    const tryAnother = () => {
      incident.tryAnother();
      this.reveal(".changes-head > b", ".changes");
    };
    return [
      h("slot", { name: "onward" }),
      button([icon("restart", 16), incident.t("incident.try-another")], tryAnother,
        { class: "tool try-another" }),
      takeAwayView(this, replay),
    ];
  }

  /** @private */
  replay() {
    const { attempt, context } = this.incident;
    this.lacksChange = attempt.chosen.length === 0;
    if (this.lacksChange) context.update();
    else void this.awaitResult(context.run());
  }

  /**
   * Takes the reader to the result of a run. On a phone, that is far above the button.
   * @private
   * @param {Promise<unknown>} run
   */
  async awaitResult(run) {
    const { context } = this.incident;
    this.isWaiting = true;
    context.update();
    const result = await run;
    this.isWaiting = false;
    context.update();
    if (result) this.reveal(".replay-result");
  }

  /**
   * Moves the focus after the pending render, and scrolls as little as possible.
   * @private
   * @param {string} focused a selector
   * @param {string} scrolled a selector
   */
  reveal(focused, scrolled = focused) {
    const root = this.incident.context.host.shadowRoot;
    queueMicrotask(() => {
      /** @type {HTMLElement | null | undefined} */
      const target = root?.querySelector(focused);
      target?.focus({ preventScroll: true });
      root?.querySelector(scrolled)?.scrollIntoView({ block: "nearest" });
    });
  }
}
