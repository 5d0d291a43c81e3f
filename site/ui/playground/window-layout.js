// The playground page: a header, the player, and a sidebar with the examples and the script.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { card, frame } from "./frame.js";
import { tool } from "../player/transport.js";
import { fullScreenButton } from "../present/full-screen-button.js";
import { icon } from "../stage/marks.js";
import { confirmation, exampleOf, openExample } from "./examples.js";
import { Modes, tellsMode } from "./modes.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Panels } from "./panels.js" */

/** Ends a share link in step mode, which the page then shows even before the engine has loaded. */
const STEPS_HINT = "&mode=steps";

/** The examples that show until the reader asks for all. */
const FIRST_EXAMPLES = {
  kafka: ["leader-killed", "acks-1-loss", "rolling-restart", "growing-lag"],
  steps: ["lost-ack-plain", "acknowledged-but-lost", "leader-failure", "second-kitchen"],
};

export class WindowLayout {
  #panels;
  #modes;
  #showsAll = false;
  /** A phone has no sidebar, so its examples open from the title. */
  #isMenuOpen = false;

  /** @param {Panels} panels */
  constructor(panels) {
    const { session, work, source } = panels.parts;
    this.#panels = panels;
    this.#modes = new Modes(session, work, source.script,
      () => location.hash.endsWith(STEPS_HINT) ? "steps" : "kafka");
  }

  render() {
    const panels = this.#panels;
    const { t, session, player, batches } = panels.parts;
    this.#modes.follow();
    const isTimed = player.recording ? player.isTimed : this.#modes.current === "kafka";
    const retry = !player.recording && panels.needsRun
      && h("div", { class: "controls" }, h("div", null, panels.runButton()));
    // An emptied cluster has step mode's picture, on which a fault would change the mode.
    const stepOptions = this.#isKafka ? { faults: () => [] } : {};
    return frame({
      state: isTimed ? "in-kafka-mode" : "",
      player: [this.#header(isTimed), panels.saveWarning(),
        this.#isKafka ? retry : this.#stepControls(),
        panels.player(isTimed ? { extra: this.#phoneButtons() } : stepOptions)],
      lanes: [isTimed ? panels.evidence() : player.transport.timelineView(),
        panels.extras({ hasShare: false })],
      details: [panels.alert(), this.#examples(), batches.selected && panels.bytes(),
        this.#script([panels.verdict(), confirmation(t, session.script)]),
        panels.printedTranscript()],
    });
  }

  /** Starts the page's own cluster. A saved or shared script waits, since Run would add to it. */
  runIfUntouched() {
    const { context: { host }, session, link, cluster } = this.#panels.parts;
    const isTouched = session.isChanged || link.isInAddress || host.matches(":focus-within");
    if (isTouched || window.matchMedia("(prefers-reduced-motion: reduce)").matches) return;
    void cluster()?.runner.start({ isUnasked: true });
  }

  /** What stands beside the picture on the whole screen. */
  slideSide() {
    const { player, cluster } = this.#panels.parts;
    const settings = cluster()?.settingsView();
    const controls = player.isTimed
      ? h("div", { class: "controls" }, settings?.opener, settings?.panel) : this.#stepControls();
    return [controls, this.#script()];
  }

  /** The picture of an empty script, or of one with a typo, does not show its mode. */
  get #isKafka() {
    const { player, session: { shown } } = this.#panels.parts;
    return shown && tellsMode(shown) ? player.isTimed : this.#modes.current === "kafka";
  }

  #stepControls() {
    return this.#panels.controls({ hasRun: this.#panels.needsRun, hasHistory: false });
  }

  /** @param {Child} [below] */
  #script(below) {
    const panels = this.#panels;
    const { t, session } = panels.parts;
    const { start } = this.#modes;
    const resetInMode = button(t("play.reset"), () => session.replace(start),
      { part: "reset", class: "tool", disabled: session.script === start });
    return panels.script({
      tools: [panels.undoButton(), resetInMode, panels.shareButton()],
      above: panels.shareBox(this.#modes.current === "steps" ? STEPS_HINT : ""),
      below,
      isKafka: this.#isKafka,
    });
  }

  /** @param {boolean} isTimed */
  #header(isTimed) {
    const { t, context, session: { script }, cluster } = this.#panels.parts;
    const modes = this.#modes;
    const isMenuOpen = this.#isMenuOpen;
    const title = t(`cluster.window.${modes.current}`);
    const example = exampleOf(script);
    const onkeydown = (/** @type {KeyboardEvent} */ event) => {
      if (event.key === "Escape" && isMenuOpen) this.#toggleMenu();
    };
    return h("div", { class: "window-head", onkeydown },
      h("b", null, title),
      button([h("span", null, t(example ? `example.${example}` : "play.examples")),
        icon("down", 16)], () => this.#toggleMenu(),
      { "class": "tool opens-examples", "aria-expanded": isMenuOpen }),
      isMenuOpen && this.#examples(),
      h("p", null, isTimed && cluster()?.settings.summary),
      button([t(`cluster.window.${modes.other}`), icon("next", 16)], () => modes.toggle(),
        { class: "tool other-mode" }),
      isTimed && h("div", { class: "wide-buttons" }, fullScreenButton(t, context),
        cluster()?.settings.button()),
      cluster()?.settings.panel());
  }

  /** What follows Run in a phone's bottom bar. */
  #phoneButtons() {
    const { t, cluster } = this.#panels.parts;
    const toScript = () => {
      this.#find(".card.script")?.scrollIntoView({ block: "nearest" });
      this.#find(".card.script button")?.focus(); // the editor would bring up the keyboard
    };
    return h("div", { class: "phone-buttons" }, cluster()?.settings.button(),
      tool("script", t("play.script"), toScript));
  }

  #examples() {
    const { t, context, session, actions } = this.#panels.parts;
    const showsAll = this.#showsAll;
    const { subjects } = __KLOG_CONTENT__;
    const current = exampleOf(session.script);
    const item = (/** @type {string} */ name) => button(
      [t(`example.${name}`), " ", h("small", null, t(`example.${name}.caption`))], () => {
        if (this.#isMenuOpen) this.#toggleMenu();
        openExample({ session, actions }, name);
      }, { "aria-current": name === current });
    const group = (/** @type {typeof subjects[0]} */ { name, examples }) =>
      h("div", { "role": "group", "aria-label": t(`example.subject.${name}`) },
        h("p", { "aria-hidden": true }, t(`example.subject.${name}`)), examples.map(item));
    const listed = subjects.flatMap(({ examples }) => examples);
    const few = new Set(FIRST_EXAMPLES[this.#modes.current]);
    if (listed.includes(current)) few.add(current);
    const label = [t("cluster.window.all", { count: listed.length }), icon("down", 16)];
    const all = button(label, () => {
      this.#showsAll = !showsAll;
      context.update();
    }, { "class": "tool", "aria-expanded": showsAll });
    return card({ title: t("play.examples"), tools: all,
      props: { class: showsAll ? "card examples" : "card examples few" } },
    h("div", { class: "list" }, showsAll ? subjects.map(group) : [...few].map(item)));
  }

  #toggleMenu() {
    this.#isMenuOpen = !this.#isMenuOpen;
    this.#find(".opens-examples")?.focus();
    this.#panels.parts.context.update();
  }

  /**
   * @param {string} selector
   * @returns {HTMLElement | null | undefined}
   */
  #find(selector) {
    return this.#panels.parts.context.host.shadowRoot?.querySelector(selector);
  }
}
