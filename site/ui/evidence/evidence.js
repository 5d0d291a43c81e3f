// The evidence card: what an operator could look at, at the playhead, in four tabs.

import { layoutOf } from "../cluster/charts/figure.js";
import { seriesOf } from "../cluster/charts/series.js";
import { frameOf } from "../cluster/transport.js";
import { button } from "../controls.js";
import { h } from "../dom.js";
import { PAPER_WIDTH, Surface } from "../player/surface.js";
import { ChartsPane } from "./charts-pane.js";
import { LogsPane } from "./logs-pane.js";
import { groupsView, topicsView } from "./tools.js";

/** @import { Layout } from "../cluster/charts/figure.js" */
/** @import { ClusterPlayer } from "../cluster/player.js" */
/** @import { Child } from "../dom.js" */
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

/**
 * Returns the layout of the player's timeline, whose charts the card does not repeat.
 * @param {ClusterPlayer} player
 * @param {number} width
 */
function timelineOf(player, width) {
  const { clock, peers, isCompact, hasAxis, hasLessonRow } = player;
  if (!clock || !hasAxis) return null;
  const runs = [clock.recording, ...peers].map(seriesOf);
  return layoutOf(runs, { ...frameOf(player, clock), width, isCompact, isLesson: hasLessonRow });
}

export class Evidence {
  /** @type {Tab} */
  tab = "charts";
  /** @type {string[]} the names of the charts that come first */
  firstCharts = [];
  /** @type {number | null} the time of day at the start of the story */
  clockMs = null;
  /** @type {number | null} the story's time of an incident's alert */
  alertMs = null;
  /** @type {Recording | null} the run before the fix, which the charts draw dashed */
  before = null;

  /** @param {ClusterPlayer} player */
  constructor(player) {
    const update = () => this.surface.draw();
    this.player = player;
    /** @type {Surface} */
    this.surface = new Surface({ class: "evidence" }, (width) => this.cardView(width),
      () => this.cardView(PAPER_WIDTH));
    this.charts = new ChartsPane(player.t, update);
    this.logs = new LogsPane(player.t, update);
    /** @private @type {Map<Tab, number>} where the reader has left each tab */
    this.scrollTops = new Map();
    /** @private @type {{ content?: Child, width?: number, before?: Recording | null }} */
    this.drawn = {};
  }

  view() {
    this.surface.draw();
    return this.surface.view();
  }

  /**
   * @private
   * @param {number} width
   * @returns {Frame | null}
   */
  frameAt(width) {
    const { player, firstCharts, clockMs, alertMs, before } = this;
    if (!player.clock || width <= 0) return null;
    const { recording, count, nowMs } = player.clock;
    const isNarrow = width < NARROW_BELOW;
    const timeline = alertMs === null ? timelineOf(player, width) : null;
    return { recording, count, nowMs, width, isNarrow, timeline, firstCharts, clockMs, alertMs,
      before };
  }

  /**
   * @private
   * @param {number} width
   * @returns {Child}
   */
  cardView(width) {
    const { tab, before, drawn, player: { t } } = this;
    const frame = this.frameAt(width);
    const { menu = null, content = null } = frame ? this.partsOf(frame) : {};
    // A new comparison starts at the charts that matter most.
    const isNewComparison = before !== null && before !== drawn.before;
    if (isNewComparison) this.scrollTops.delete("charts");
    const hasChanged = content !== drawn.content || width !== drawn.width;
    if (isNewComparison || hasChanged && this.followsLog) this.scrollSoon();
    this.drawn = { content, width, before };
    return [
      h("div", { class: "evidence-head" }, this.tabsView(), h("div", { key: tab }, menu)),
      h("div", {
        "key": tab,
        "class": frame?.isNarrow ? "evidence-pane narrow" : "evidence-pane",
        "role": "tabpanel",
        "tabindex": 0,
        "aria-label": t(`evidence.tab.${tab}`),
        "onscroll": this.onScroll,
      }, h("span", { mount: this.onNewPane }), content),
    ];
  }

  /**
   * @private
   * @param {Frame} frame
   * @returns {{ menu?: Child, content?: Child }}
   */
  partsOf(frame) {
    const { tab, player: { t } } = this;
    if (tab === "charts" || tab === "logs") {
      return { menu: this[tab].menu(frame), content: this[tab].view(frame) };
    }
    const state = frame.recording.stateAt(frame.count);
    return { content: tab === "groups" ? groupsView(t, state) : topicsView(t, state) };
  }

  /** @private */
  tabsView() {
    const { t } = this.player;
    const tabs = TABS.map((tab) => button(t(`evidence.tab.${tab}`), () => this.open(tab),
      { "role": "tab", "aria-selected": tab === this.tab, "tabindex": tab === this.tab ? 0 : -1 }));
    return h("div",
      { "role": "tablist", "aria-label": t("evidence.title"), "onkeydown": this.onKey }, tabs);
  }

  /**
   * @private
   * @param {Tab} tab
   */
  open(tab) {
    this.tab = tab;
    this.surface.draw();
  }

  /** @private */
  get followsLog() {
    return this.tab === "logs" && this.logs.isFollowing;
  }

  /** @private Scrolls to the newest line or to the reader's place, once the pane is rendered. */
  scrollSoon() {
    queueMicrotask(() => {
      const pane = this.surface.element?.querySelector(".evidence-pane");
      if (!pane) return;
      pane.scrollTop = this.followsLog ? pane.scrollHeight : this.scrollTops.get(this.tab) ?? 0;
    });
  }

  /** @private */
  onNewPane = () => this.scrollSoon();

  /** @private */
  onScroll = (/** @type {{ target: HTMLElement }} */ { target }) => {
    if (!target.isConnected) return;
    const { scrollTop, scrollHeight, clientHeight } = target;
    this.scrollTops.set(this.tab, scrollTop);
    if (this.tab === "logs") this.logs.isFollowing = scrollHeight - scrollTop - clientHeight < 2;
  };

  /** @private */
  onKey = (/** @type {KeyboardEvent & { currentTarget: Element }} */ event) => {
    const at = TABS.indexOf(this.tab);
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation(); // The player and slide decks also use these keys.
    const index = (to + TABS.length) % TABS.length;
    this.open(TABS[index] ?? this.tab);
    event.currentTarget.querySelectorAll("button")[index]?.focus();
  };
}
