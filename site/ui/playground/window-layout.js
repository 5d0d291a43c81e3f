// The playground page: a header, the player, and a sidebar with the examples and the script.

import { button } from "../controls.js";
import { h } from "../dom.js";
import { card, frame } from "../frame.js";
import { tool } from "../player/transport.js";
import { fullScreenButton } from "../present/slide.js";
import { icon } from "../stage/marks.js";
import { confirmation, exampleOf, openExample } from "./examples.js";
import { Modes } from "./modes.js";

/** @import { Child } from "../dom.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Playground } from "./playground.js" */

/** The examples that show until the reader asks for all. */
const FIRST_EXAMPLES = {
  kafka: ["leader-killed", "acks-1-loss", "rolling-restart", "growing-lag"],
  steps: ["lost-ack-plain", "acknowledged-but-lost", "leader-failure", "second-kitchen"],
};

export class WindowLayout {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    this.t = playground.t;
    this.modes = new Modes(playground);
    /** @private */
    this.showsAll = false;
    /** @private a phone has no sidebar, so its examples open from the title */
    this.isMenuOpen = false;
  }

  /**
   * @param {Source} source
   * @param {Child} alert
   */
  render(source, alert) {
    const { playground, modes } = this;
    const { layout, player } = playground;
    modes.follow();
    const isTimed = player.recording ? player.isTimed : modes.current === "kafka";
    const retry = !player.recording && layout.needsRun
      && h("div", { class: "controls" }, h("div", null, layout.runButton()));
    return frame({
      state: isTimed ? "in-kafka-mode" : "",
      player: [this.header(isTimed), isTimed ? retry : layout.controls(),
        layout.player(isTimed ? this.phoneButtons() : undefined)],
      lanes: [isTimed ? layout.evidence() : player.lanesView(), layout.extras(source)],
      details: [alert, this.examples(), playground.bytes && layout.bytes.view(),
        layout.script(layout.verdict(), confirmation(playground)), layout.paper()],
    });
  }

  /**
   * @private
   * @param {boolean} isTimed
   */
  header(isTimed) {
    const { t, modes, isMenuOpen, playground: { script, cluster, context } } = this;
    const title = t(`cluster.window.${modes.current}`);
    const example = exampleOf(script);
    const onkeydown = (/** @type {KeyboardEvent} */ event) => {
      if (event.key === "Escape" && isMenuOpen) this.toggleMenu();
    };
    return h("div", { class: "window-head", onkeydown },
      h("b", null, title),
      button([h("span", null, t(example ? `example.${example}` : "play.examples")),
        icon("down", 16)], () => this.toggleMenu(),
      { "class": "tool opens-examples", "aria-expanded": isMenuOpen }),
      isMenuOpen && this.examples(),
      h("p", null, cluster?.settings.summary),
      button([t(`cluster.window.${modes.other}`), icon("next", 16)], () => modes.toggle(),
        { class: "tool other-mode" }),
      isTimed && h("div", { class: "wide-buttons" }, fullScreenButton(t, context),
        cluster?.settings.button()),
      cluster?.settings.panel());
  }

  /** Reset stays in the mode. */
  resetButton() {
    const { t, playground, modes } = this;
    return button(t("play.reset"), () => playground.edit(modes.start),
      { part: "reset", class: "tool", disabled: playground.script === modes.start });
  }

  /** @private What follows Run in a phone's bottom bar. */
  phoneButtons() {
    const toScript = () => {
      this.find(".card.script")?.scrollIntoView({ block: "nearest" });
      this.find(".card.script button")?.focus(); // the editor would bring up the keyboard
    };
    return h("div", { class: "phone-buttons" }, this.playground.cluster?.settings.button(),
      tool("script", this.t("play.script"), toScript));
  }

  /** @private */
  examples() {
    const { t, playground, showsAll } = this;
    const { subjects } = __KLOG_CONTENT__;
    const current = exampleOf(playground.script);
    const item = (/** @type {string} */ name) => button(
      [t(`example.${name}`), " ", h("small", null, t(`example.${name}.caption`))], () => {
        if (this.isMenuOpen) this.toggleMenu();
        openExample(playground, name);
      }, { "aria-current": name === current });
    const group = (/** @type {typeof subjects[0]} */ { name, examples }) =>
      h("div", { "role": "group", "aria-label": t(`example.subject.${name}`) },
        h("p", { "aria-hidden": true }, t(`example.subject.${name}`)), examples.map(item));
    const listed = subjects.flatMap(({ examples }) => examples);
    const few = new Set(FIRST_EXAMPLES[this.modes.current]);
    if (listed.includes(current)) few.add(current);
    const label = [t("cluster.window.all", { count: listed.length }), icon("down", 16)];
    const all = button(label, () => {
      this.showsAll = !showsAll;
      playground.context.update();
    }, { "class": "tool", "aria-expanded": showsAll });
    return card({ title: t("play.examples"), tools: all,
      props: { class: showsAll ? "card examples" : "card examples few" } },
    h("div", { class: "list" }, showsAll ? subjects.map(group) : [...few].map(item)));
  }

  /** @private */
  toggleMenu() {
    this.isMenuOpen = !this.isMenuOpen;
    this.find(".opens-examples")?.focus();
    this.playground.context.update();
  }

  /**
   * @private
   * @param {string} selector
   * @returns {HTMLElement | null | undefined}
   */
  find(selector) {
    return this.playground.context.host.shadowRoot?.querySelector(selector);
  }
}
