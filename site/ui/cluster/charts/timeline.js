// A Kafka-mode story along its clock: the scrubber, the charts and the totals.

import { button } from "../../controls.js";
import { h } from "../../dom.js";
import { Canvas } from "../../stage/canvas.js";
import { clamp } from "../../stage/geometry.js";
import { SECOND, durationText } from "./axis.js";
import { figureView, layoutOf } from "./figure.js";
import { mainMarks, placeFlags } from "./flags.js";
import { lessonFigureView } from "./lesson-figure.js";
import { describeOwners } from "./owners-chart.js";
import { countWhile, seriesOf } from "./series.js";
import { tableView, totalsView } from "./text.js";

/** @import { Child } from "../../dom.js" */
/** @import { Recording } from "../../player/recording.js" */
/** @import { Translate } from "../../types.js" */
/** @import { Layout } from "./figure.js" */

/**
 * @typedef {object} Frame
 * @property {Recording} recording
 * @property {number} count the events up to the playhead
 * @property {number} nowMs
 * @property {number} startMs where the axis has its 0
 * @property {number} endMs how far the reader can scrub
 * @property {number} width
 * @property {boolean} [isCompact] with one chart at most
 * @property {boolean} [isLesson] if compact: that chart stands on the scrubber, without totals
 * @property {boolean} [isFinished] Run cannot extend the story, so the axis ends where it does
 * @property {Recording[]} [peers] other runs, for which the axes leave room
 * @property {boolean} [isFile] without anything to press
 * @property {(ms: number) => void} [onScrub]
 * @property {(record: string) => void} [onRecord]
 * @property {Child} [buttons]
 */

/** A finger that has moved less than this sideways may be about to scroll the page. */
const DRAG_FROM = 6;

export class Timeline extends Canvas {
  /**
   * @param {Translate} t
   * @param {() => void} [update] draws again
   */
  constructor(t, update = () => {}) {
    super(t, update);
    /** @private @type {Frame | undefined} the latest, for the handlers in kept views */
    this.frame = undefined;
    /** @private */
    this.isText = false;
    /** @private @type {{ x: number, isDragging: boolean } | null} */
    this.press = null;
  }

  /** @param {Frame} frame */
  view(frame) {
    const { t } = this;
    const { recording, count, nowMs, endMs, isFile, buttons } = this.frame = frame;
    if (frame.width <= 0) return h("div", { class: "timeline" });
    const { layout, svg, table } = this.picture(frame);
    const { form, axis, left, trackY, bottom } = layout;
    const totals = recording.stateAt(count).totals.get("all");
    const presses = (nowMs < endMs ? Math.floor : Math.ceil)((nowMs - axis.startMs) / axis.keyMs);
    const moveTo = [Math.round(axis.xOf(nowMs) - left), 0]; // so that most frames repaint nothing
    const bar = !isFile && buttons && this.keep("buttons", [buttons],
      () => h("div", { class: "timeline-buttons" }, buttons));
    return h("div", { "class": "timeline", "data-form": form,
      "vars": { left: `${left}px`, track: `${trackY}px`, bottom: `${bottom}px` } }, bar,
    h("div", { class: "timeline-figure" }, svg, !isFile && [
      this.keep("controls", [layout, presses, endMs],
        () => this.controlsView(layout, presses, endMs)),
      h("div", { class: "timeline-played" }, h("div", { moveTo })),
      h("div", { class: "timeline-playhead", moveTo }), table]),
    !frame.isLesson && this.keep("totals", [totals, isFile], () =>
      totalsView(t, totals, isFile ? null : (record) => this.frame?.onRecord?.(record))));
  }

  /**
   * Returns what changes only with a new second or a new mark.
   * @param {Frame} frame
   */
  picture(frame) {
    const { t, isText } = this;
    const { recording, count, nowMs, startMs, isLesson, peers = [] } = frame;
    const series = seriesOf(recording);
    const layout = layoutOf([series, ...peers.map(seriesOf)], frame);
    const { axis, charts, width, height } = layout;
    const passed = countWhile(series.marks, ({ index }) => index < count);
    const inputs = [series, series.marks[passed - 1], startMs, axis.spanMs, width, height,
      axis.left, charts[0]];
    const { marks, flags } = this.keep("flags", inputs, () => {
      const shown = series.marks.slice(0, passed).filter(({ timeMs }) => timeMs >= startMs);
      const flagged = isLesson ? mainMarks(shown, startMs) : shown;
      return { marks: shown, flags: placeFlags(flagged, axis, layout.flagsLeft, width - 4) };
    });
    // The sample of the current second would tell what is still to come.
    const untilMs = nowMs - (nowMs - recording.startMs) % SECOND;
    const draw = isLesson ? lessonFigureView : figureView;
    return this.keep("picture", [flags, untilMs, isText, isLesson && layout.highest], () => {
      const columns = charts[0] ? series.columns(startMs, untilMs, axis.columnMs) : [];
      const words = [t("player.timeline"), ...flags.map(({ mark }) => mark.label),
        ...layout.owners ? describeOwners(t, layout.owners, untilMs) : []];
      return { layout, marks, table: isText && charts[0] && tableView(t, layout, columns, marks),
        svg: h("svg", { width, height, "viewBox": `0 0 ${width} ${height}`, "role": "img",
          "aria-label": words.join(", "),
        }, draw(t, layout, columns, flags)) };
    });
  }

  /**
   * The input serves the keyboard and screen readers. The pointer has the whole picture, and
   * needs no steps.
   * @private
   * @param {Layout} layout
   * @param {number} presses of an arrow key, from the start to the playhead
   * @param {number} endMs
   */
  controlsView(layout, presses, endMs) {
    const { t, isText } = this;
    const { startMs, keyMs } = layout.axis;
    const oninput = (/** @type {any} */ { target }) => this.scrub(startMs + target.value * keyMs);
    const toggle = () => {
      this.isText = !isText;
      this.update();
    };
    const hasTable = layout.charts.length > 0 && layout.form !== "lesson";
    return [
      h("input", { "type": "range", "min": 0, "max": Math.ceil((endMs - startMs) / keyMs),
        "value": String(presses), oninput, "aria-label": t("player.clock"),
        "aria-valuetext": durationText(t, Math.min(presses * keyMs, endMs - startMs), keyMs) }),
      h("div", { class: "timeline-drag", ...this.dragHandlers(layout) }),
      hasTable && button(t(isText ? "cluster.charts.as-charts" : "cluster.charts.as-text"),
        toggle, { class: "timeline-toggle" })];
  }

  /**
   * @private
   * @param {Layout} layout
   * @returns {Record<string, (event: PointerEvent & { currentTarget: Element }) => void>}
   */
  dragHandlers({ axis, width }) {
    const follow = (/** @type {PointerEvent & { currentTarget: Element }} */ event) => {
      const figure = /** @type {Element} */ (event.currentTarget.parentElement);
      const box = figure.getBoundingClientRect(); // a slide may be scaled
      figure.querySelector("input")?.focus({ preventScroll: true });
      this.scrub(axis.timeAt((event.clientX - box.left) * width / box.width));
    };
    return {
      onpointerdown: (event) => {
        if (event.button !== 0) return;
        event.preventDefault();
        event.currentTarget.setPointerCapture(event.pointerId);
        this.press = { x: event.clientX, isDragging: event.pointerType === "mouse" };
        if (this.press.isDragging) follow(event);
      },
      onpointermove: (event) => {
        if (!this.press) return;
        this.press.isDragging ||= Math.abs(event.clientX - this.press.x) >= DRAG_FROM;
        if (this.press.isDragging) follow(event);
      },
      onpointerup: (event) => this.press && follow(event),
      onlostpointercapture: () => void (this.press = null),
    };
  }

  /**
   * @private
   * @param {number} ms
   */
  scrub(ms) {
    const { frame } = this;
    frame?.onScrub?.(clamp(ms, frame.startMs, frame.endMs));
  }
}
