// The Logs tab: what the clients have logged up to the playhead, with the newest line last.

import { countWhile } from "../cluster/charts/series.js";
import { CODE, button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { Canvas } from "../stage/canvas.js";
import { icon } from "../stage/shapes.js";
import { timeText } from "./clock.js";
import { historyOf } from "./history.js";
import { menuView } from "./menu.js";
import { compareNames } from "./order.js";

/** @import { Frame } from "./evidence.js" */
/** @import { LogLine } from "./history.js" */

/** Old lines leave the page, and come back on request, this many at a time. */
const PAGE = 100;
const ICONS = { INFO: "", WARN: "error", ERROR: "cross" };
/** The menu's choices other than clients. No actor's id has a space. */
const ALL = "all lines";
const PROBLEMS = "all problems";

export class LogsPane extends Canvas {
  /** The id of a client, ALL or PROBLEMS. */
  filter = ALL;
  /** The pane stays at the newest line until the reader scrolls up. */
  isFollowing = true;
  /** @private the index of the first line on the page */
  first = 0;
  /** @private @type {Map<string, string>} by actor; a client keeps its log after it has gone */
  names = new Map();

  /** @param {Frame} frame */
  menu(frame) {
    const { t, filter } = this;
    const clients = new Set(this.isOneClient ? [filter] : []);
    for (const [actor, [line]] of historyOf(frame.recording).linesByActor) {
      if (line && line.index < frame.count) clients.add(actor);
    }
    const actors = [...clients].sort(compareNames);
    return this.keep("menu", [String(actors), filter], () => {
      const options = [
        { value: ALL, text: t("evidence.logs.all") },
        { value: PROBLEMS, text: t("evidence.logs.problems") },
        ...actors.map((actor) => ({ value: actor, text: this.nameOf(actor, frame) })),
      ];
      const onchange = (/** @type {any} */ { target }) => {
        this.filter = target.value;
        this.isFollowing = true;
        this.update();
      };
      const chosen = options.find(({ value }) => value === filter);
      return menuView(chosen?.text ?? "", options,
        { "aria-label": t("evidence.logs.client"), "value": filter, onchange });
    });
  }

  /** @param {Frame} frame */
  view(frame) {
    const { t, filter } = this;
    const { recording, count, clockMs } = frame;
    const lines = this.linesOf(frame);
    const end = countWhile(lines, ({ index }) => index < count);
    const newestPage = Math.max(0, Math.floor(end / PAGE) - 1) * PAGE;
    this.first = this.isFollowing ? newestPage : Math.min(this.first, newestPage);
    const { first } = this;
    /** @type {import("../base/dom.js").VNode[]} Rendering skips a line whose view is reused. */
    const views = this.keep("views", [recording, filter, clockMs], () => []);
    return this.keep("lines", [views, first, end], () => {
      if (end === 0) return h("p", { class: "evidence-empty" }, t("evidence.logs.empty"));
      for (const [i, line] of lines.slice(first, end).entries()) {
        views[first + i] ??= this.lineView(line, frame);
      }
      const earlier = first > 0 && button(t("evidence.logs.earlier", { count: first }), () => {},
        { class: "tool", onclick: (/** @type {any} */ { target }) => this.showEarlier(target) });
      return h("div", { class: "client-log" }, earlier, h("ol", null, views.slice(first, end)));
    });
  }

  /** @private */
  get isOneClient() {
    return this.filter !== ALL && this.filter !== PROBLEMS;
  }

  /**
   * @private
   * @param {Frame} frame
   */
  linesOf({ recording }) {
    const { lines, problems, linesByActor } = historyOf(recording);
    if (this.isOneClient) return linesByActor.get(this.filter) ?? [];
    return this.filter === ALL ? lines : problems;
  }

  /**
   * @private
   * @param {string} actor
   * @param {Frame} frame
   */
  nameOf(actor, { recording, count }) {
    const name = recording.stateAt(count).actors.get(actor)?.name;
    if (name) this.names.set(actor, name);
    return this.names.get(actor) ?? actor;
  }

  /**
   * Adds a page of older lines, and keeps the visible ones in place.
   * @private
   * @param {HTMLElement} pressed
   */
  showEarlier(pressed) {
    const pane = /** @type {HTMLElement} */ (pressed.closest(".evidence-pane"));
    const fromEnd = pane.scrollHeight - pane.scrollTop;
    pane.focus({ preventScroll: true });
    this.isFollowing = false;
    this.first -= PAGE;
    this.update();
    pane.scrollTop = pane.scrollHeight - fromEnd;
  }

  /**
   * @private
   * @param {LogLine} line
   * @param {Frame} frame
   */
  lineView({ actor, timeMs, level, error, text, application }, frame) {
    const time = timeText(Number(timeMs) - frame.recording.startMs, frame.clockMs);
    const origin = application && h("small",
      { class: "log-origin", title: this.t("evidence.logs.legend") },
      this.t("evidence.logs.application"));
    return h("li", { "data-level": level },
      h("span", { class: "log-time" }, time), " ",
      h("span", { class: "log-level", ...CODE }, icon(ICONS[level], 13), level), " ",
      !this.isOneClient && h("span", { class: "log-client", ...CODE }, this.nameOf(actor, frame)),
      h("p", null, origin, origin && " ", error && h("b", CODE, `${error}: `), text));
  }
}
