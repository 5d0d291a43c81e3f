// The evidence card: what an operator could look at, at the playhead, in four tabs.

import { secondOf } from "../cluster/clock-pacer.js";
import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { PAPER_WIDTH, Surface } from "../player/surface.js";
import { ChartsPane } from "./charts-pane.js";
import { LogsPane } from "./logs-pane.js";
import { groupsView, topicsView } from "./tools.js";

/** @import { Layout } from "../cluster/charts/figure.js" */
/** @import { ClockPacer } from "../cluster/clock-pacer.js" */
/** @import { Child } from "../base/dom.js" */
/** @import { Player } from "../player/player.js" */
/** @import { Recording } from "../player/recording.js" */

/** @typedef {"charts" | "logs" | "groups" | "topics"} Tab */
/**
 * @typedef {object} Frame
 * @property {Recording} recording
 * @property {number} count the events up to the playhead
 * @property {number} nowMs
 * @property {number} width
 * @property {boolean} isNarrow
 * @property {Layout | null} timeline the player's own charts, if it shows any
 * @property {string[]} firstCharts
 * @property {number | null} clockMs
 * @property {number | null} alertMs
 * @property {Recording | null} before
 */

/** @type {Tab[]} */
const TABS = ["charts", "logs", "groups", "topics"];
const NARROW_BELOW = 560;

export class Evidence {
  #t;
  #pacer;
  #options;
  #panes;
  /** @type {Tab} */
  #tab = "charts";
  /** @type {Pick<Frame, "alertMs" | "before">} */
  #incident = { alertMs: null, before: null };
  /** @type {Map<Tab, number>} where the reader has left each tab */
  #scrollTops = new Map();
  /** @type {{ content?: Child, width?: number, before?: Recording | null }} */
  #drawn = {};
  #surface = new Surface({ class: "evidence" }, (width) => this.#cardView(width),
    () => this.#cardView(PAPER_WIDTH));

  /**
   * @param {Player} player
   * @param {ClockPacer} pacer
   * @param {object} options
   * @param {string[]} [options.firstCharts] the names of the charts that come first
   * @param {number | null} [options.clockMs] the time of day at the start of the story
   * @param {(width: number) => Layout | null} [options.timeline] the player's own charts, which
   *   the card does not repeat
   * @param {boolean} [options.scrollsIntoView] when a tab is chosen, since only the tabs may show
   */
  constructor(player, pacer, options) {
    const draw = () => this.#surface.draw();
    this.#t = player.t;
    this.#pacer = pacer;
    this.#options = options;
    this.#panes = { charts: new ChartsPane(player.t, draw), logs: new LogsPane(player.t, draw) };
    player.follow(this.#surface);
    pacer.drawWhileRunning({ input: (clock) => `${clock.count} ${secondOf(clock)}`, draw });
  }

  /**
   * Sets the time of the alert, and the run before the fix, which the charts draw dashed.
   * @param {Pick<Frame, "alertMs" | "before">} incident
   */
  setIncident(incident) {
    this.#incident = incident;
  }

  view() {
    this.#surface.draw();
    return this.#surface.view();
  }

  /**
   * @param {number} width
   * @returns {Frame | null}
   */
  #frameAt(width) {
    const { firstCharts = [], clockMs = null, timeline } = this.#options;
    if (!this.#pacer.clock || width <= 0) return null;
    const { recording, count, nowMs } = this.#pacer.clock;
    return { recording, count, nowMs, width, isNarrow: width < NARROW_BELOW, firstCharts, clockMs,
      timeline: timeline?.(width) ?? null, ...this.#incident };
  }

  /**
   * @param {number} width
   * @returns {Child}
   */
  #cardView(width) {
    const t = this.#t;
    const tab = this.#tab;
    const drawn = this.#drawn;
    const { before } = this.#incident;
    const frame = this.#frameAt(width);
    const { menu = null, content = null } = frame ? this.#partsOf(frame) : {};
    // A new comparison starts at the charts that matter most.
    const isNewComparison = before !== null && before !== drawn.before;
    if (isNewComparison) this.#scrollTops.delete("charts");
    const hasChanged = content !== drawn.content || width !== drawn.width;
    if (isNewComparison || hasChanged && this.#followsLog) this.#scrollSoon();
    this.#drawn = { content, width, before };
    return [
      h("div", { class: "evidence-head" }, this.#tabsView(), h("div", { key: tab }, menu)),
      h("div", {
        "key": tab,
        "class": frame?.isNarrow ? "evidence-pane narrow" : "evidence-pane",
        "role": "tabpanel",
        "tabindex": 0,
        "aria-label": t(`evidence.tab.${tab}`),
        "onscroll": this.#onScroll,
      }, h("span", { mount: this.#onNewPane }), content),
    ];
  }

  /**
   * @param {Frame} frame
   * @returns {{ menu?: Child, content?: Child }}
   */
  #partsOf(frame) {
    const t = this.#t;
    const tab = this.#tab;
    if (tab === "charts" || tab === "logs") {
      return { menu: this.#panes[tab].menu(frame), content: this.#panes[tab].view(frame) };
    }
    const state = frame.recording.stateAt(frame.count);
    return { content: tab === "groups" ? groupsView(t, state) : topicsView(t, state) };
  }

  #tabsView() {
    const t = this.#t;
    const tabs = TABS.map((tab) => button(t(`evidence.tab.${tab}`), () => this.#choose(tab),
      { "role": "tab", "aria-selected": tab === this.#tab,
        "tabindex": tab === this.#tab ? 0 : -1 }));
    return h("div",
      { "role": "tablist", "aria-label": t("evidence.title"), "onkeydown": this.#onKey }, tabs);
  }

  /** @param {Tab} tab */
  open(tab) {
    this.#tab = tab;
    this.#surface.draw();
  }

  /** @param {Tab} tab */
  #choose(tab) {
    this.open(tab);
    if (this.#options.scrollsIntoView) this.#surface.element?.scrollIntoView({ block: "nearest" });
  }

  get #followsLog() {
    return this.#tab === "logs" && this.#panes.logs.isFollowing;
  }

  /** Scrolls to the newest line or to the reader's place, once the pane is rendered. */
  #scrollSoon() {
    queueMicrotask(() => {
      const pane = this.#surface.element?.querySelector(".evidence-pane");
      if (!pane) return;
      const place = this.#scrollTops.get(this.#tab) ?? 0;
      pane.scrollTop = this.#followsLog ? pane.scrollHeight : place;
    });
  }

  #onNewPane = () => this.#scrollSoon();

  #onScroll = (/** @type {{ target: HTMLElement }} */ { target }) => {
    if (!target.isConnected) return;
    const { scrollTop, scrollHeight, clientHeight } = target;
    this.#scrollTops.set(this.#tab, scrollTop);
    if (this.#tab !== "logs") return;
    this.#panes.logs.isFollowing = scrollHeight - scrollTop - clientHeight < 2;
  };

  #onKey = (/** @type {KeyboardEvent & { currentTarget: Element }} */ event) => {
    const at = TABS.indexOf(this.#tab);
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation(); // The player and slide decks also use these keys.
    const index = (to + TABS.length) % TABS.length;
    this.#choose(TABS[index] ?? this.#tab);
    event.currentTarget.querySelectorAll("button")[index]?.focus();
  };
}
