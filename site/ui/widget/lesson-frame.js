// The player as a lesson shows it: one picture, one sentence and one row of buttons. The lanes wait
// behind Timeline, and everything else behind the menu.

import { h } from "../base/dom.js";
import { tool } from "../player/transport.js";
import { fullScreenButton } from "../present/full-screen-button.js";
import { preference } from "../saved/preferences.js";
import { icon } from "../stage/marks.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Player, ViewOptions } from "../player/player.js" */
/** @import { Context, Translate } from "../types.js" */

/** @typedef {Pick<Context, "course" | "update"> & { host: HTMLElement }} FrameContext */
/** @typedef {"script" | "tools"} PanelName */
/** @typedef {Partial<Record<PanelName, (() => Child) | false>>} Panels built only while open */

const timelinePreference = preference("timeline");
/** @type {[name: PanelName, label: string][]} */
const PANELS = [["script", "play.script"], ["tools", "play.tools"]];

/** @type {Set<WeakRef<LessonFrame>>} */
const onPage = new Set();

/**
 * Keeps a panel that has just opened in the window, until all of its parts have loaded.
 * @param {HTMLElement} marker its last child
 */
function reveal(marker) {
  const observer = new ResizeObserver(() => {
    const panel = marker.parentElement;
    panel?.scrollIntoView({ block: "nearest" });
    if (!panel?.querySelector(".lazy")) observer.disconnect();
  });
  queueMicrotask(() => marker.parentElement && observer.observe(marker.parentElement));
}

/** @type {(node: Node, other: Node) => boolean} */
const isAfter = (node, other) =>
  other.compareDocumentPosition(node) === node.DOCUMENT_POSITION_FOLLOWING;

export class LessonFrame {
  #hasPlayed = false;

  /**
   * @param {Translate} t
   * @param {FrameContext} context
   */
  constructor(t, context) {
    this.t = t;
    this.context = context;
    /** @private what the reader chose last, on any player */
    this.prefersTimeline = timelinePreference.get() === "open";
    /** @private @type {boolean | null} what the reader has chosen on this one */
    this.timelineChoice = null;
    /** @private */
    this.isMenuOpen = false;
    /** @type {PanelName | null} */
    this.panel = null;
    onPage.add(new WeakRef(this));
  }

  get isTimelineOpen() {
    const isAuthorsChoice = Reflect.get(this.context.host, "timeline") === true;
    return this.timelineChoice ?? (isAuthorsChoice || this.prefersTimeline);
  }

  /**
   * Reports whether a story has had nothing to replay so far. Going back to its start must not
   * take away the button that the reader has just pressed.
   * @type {(player: Player, options: ViewOptions) => boolean}
   */
  #awaitsFirstPress({ layout, playhead, limits }, { prompt }) {
    this.#hasPlayed ||= playhead.target > limits.first;
    return layout.defersControls && Boolean(prompt) && !this.#hasPlayed;
  }

  /**
   * Returns the player in two parts, because on a phone only the first sticks to the window, and
   * the classes of the frame around them.
   * @param {Player} player
   * @param {ViewOptions} options
   * @param {Panels} panels
   */
  view(player, options, panels) {
    const { t, panel } = this;
    const { stage, sentence, kafkaNotes } = player.surfaces;
    player.prepare(options);
    const buttons = [
      tool("lanes", t("lesson.timeline"), () => this.toggleTimeline(),
        { "class": "tool opener", "aria-expanded": this.isTimelineOpen }),
      tool("more", t("lesson.menu"), () => this.toggleMenu(), { "class": "tool opener menu-button",
        "title": t("lesson.menu"), "aria-expanded": this.isMenuOpen }),
    ];
    const content = panel && panels[panel];
    const isUnstarted = this.#awaitsFirstPress(player, options);
    return {
      state: isUnstarted ? "lesson unstarted" : "lesson",
      scene: player.box(stage.view(), sentence.view()),
      transport: h("div", { class: "lesson-transport" },
        h("p", { class: "lesson-prompt", hidden: !isUnstarted }, options.prompt),
        player.box(player.transport.view(buttons), kafkaNotes.view()),
        this.isMenuOpen && this.menuView(panels),
        content && h("div", { class: `lesson-panel of-${panel}`, key: panel },
          content(), h("i", { mount: reveal })),
        this.isTimelineOpen && this.timelineView(player)),
    };
  }

  /**
   * @private
   * @param {Player} player
   */
  timelineView(player) {
    const vars = { lanes: player.tracks.actors.length };
    return h("div", { class: "lesson-timeline", vars }, player.transport.timelineView());
  }

  /**
   * @private
   * @param {Panels} panels
   */
  menuView(panels) {
    const { t, context } = this;
    const pictureKey = context.course?.pictureKey;
    const openers = PANELS.filter(([name]) => panels[name]).map(([name, label]) =>
      tool(name, t(label), () => this.togglePanel(name),
        { "class": "tool opener", "aria-expanded": this.panel === name }));
    const onkeydown = (/** @type {KeyboardEvent} */ { key }) => {
      if (key === "Escape") this.leaveMenu();
    };
    return h("div", { "class": "lesson-menu", "role": "group", "aria-label": t("lesson.menu"),
      onkeydown },
    openers, fullScreenButton(t, context),
    pictureKey && h("a", { href: pictureKey }, icon("help", 20), t("lesson.picture-key")));
  }

  /**
   * The players further down the page follow. One further up would move the page under the reader.
   * @private
   */
  toggleTimeline() {
    const { host } = this.context;
    const isOpen = !this.isTimelineOpen;
    this.timelineChoice = isOpen;
    timelinePreference.set(isOpen ? "open" : "closed");
    this.context.update();
    for (const reference of onPage) {
      const other = reference.deref();
      if (!other) onPage.delete(reference);
      else if (isAfter(other.context.host, host)) {
        other.prefersTimeline = isOpen;
        other.context.update();
      }
    }
  }

  /** @private */
  toggleMenu() {
    this.isMenuOpen = !this.isMenuOpen;
    this.panel = null;
    this.context.update();
  }

  /** @private */
  leaveMenu() {
    const button = this.context.host.shadowRoot?.querySelector(".menu-button");
    if (button instanceof HTMLElement) button.focus();
    this.toggleMenu();
  }

  /**
   * @private
   * @param {PanelName} name
   */
  togglePanel(name) {
    this.panel = this.panel === name ? null : name;
    this.context.update();
  }
}
