// A Kafka-mode story along its clock: the scrubber, the charts and the totals.

import { button } from "../../base/controls.js";
import { h } from "../../base/dom.js";
import { Scrubber } from "../../player/scrubber.js";
import { Canvas } from "../../stage/canvas.js";
import { SECOND, durationText } from "./axis.js";
import { figureView, layoutOf } from "./figure.js";
import { mainMarks, placeFlags } from "./flags.js";
import { lessonFigureView } from "./lesson-figure.js";
import { describeOwners } from "./owners-chart.js";
import { countWhile, seriesOf } from "./series.js";
import { tableView, totalsView } from "./text.js";

/** @import { Child } from "../../base/dom.js" */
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
 * @property {boolean} [isRow] if compact: that chart stands on the scrubber, without totals
 * @property {boolean} [isFinished] Run cannot extend the story, so the axis ends where it does
 * @property {Recording[]} [peers] other runs, for which the axes leave room
 * @property {boolean} [isFile] without anything to press
 * @property {(ms: number) => void} [onScrub]
 * @property {(record: string) => void} [onRecord]
 * @property {Child} [buttons]
 */

export class Timeline extends Canvas {
  #scrubber = new Scrubber();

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
  }

  /** @param {Frame} frame */
  view(frame) {
    const { t } = this;
    const { recording, count, isFile, buttons } = frame;
    this.frame = frame;
    if (frame.width <= 0) return h("div", { class: "timeline" });
    const { layout, svg, table } = this.picture(frame);
    const { form, left, trackY, bottom } = layout;
    const totals = recording.stateAt(count).totals.get("all");
    const bar = !isFile && buttons && this.keep("buttons", [buttons],
      () => h("div", { class: "timeline-buttons" }, buttons));
    return h("div", { "class": "timeline", "data-form": form,
      "vars": { left: `${left}px`, track: `${trackY}px`, bottom: `${bottom}px` } }, bar,
    h("div", { class: "timeline-figure" },
      isFile ? svg : [this.#scrubberView(frame, layout, svg), this.#tableButton(layout), table]),
    !frame.isRow && this.keep("totals", [totals, isFile], () =>
      totalsView(t, totals, isFile ? null : (record) => this.frame?.onRecord?.(record))));
  }

  /**
   * Returns what changes only with a new second or a new mark.
   * @param {Frame} frame
   */
  picture(frame) {
    const { t, isText } = this;
    const { recording, count, nowMs, startMs, isRow, peers = [] } = frame;
    const series = seriesOf(recording);
    const layout = layoutOf([series, ...peers.map(seriesOf)], frame);
    const { axis, charts, width, height } = layout;
    const passed = countWhile(series.marks, ({ index }) => index < count);
    const inputs = [series, series.marks[passed - 1], startMs, axis.spanMs, width, height,
      axis.left, charts[0]];
    const { marks, flags } = this.keep("flags", inputs, () => {
      const shown = series.marks.slice(0, passed).filter(({ timeMs }) => timeMs >= startMs);
      const flagged = isRow ? mainMarks(shown, startMs) : shown;
      return { marks: shown, flags: placeFlags(flagged, axis, layout.flagsLeft, width - 4) };
    });
    // The sample of the current second would tell what is still to come.
    const untilMs = nowMs - (nowMs - recording.startMs) % SECOND;
    const draw = isRow ? lessonFigureView : figureView;
    return this.keep("picture", [flags, untilMs, isText, isRow && layout.highest], () => {
      const columns = charts[0] ? series.columns(startMs, untilMs, axis.columnMs) : [];
      const words = [t("player.timeline"), ...flags.map(({ mark }) => mark.label),
        ...layout.owners ? describeOwners(t, layout.owners, untilMs) : []];
      return { layout, marks, table: isText && charts[0] && tableView(t, layout, columns, marks),
        svg: h("svg", { width, height, "viewBox": `0 0 ${width} ${height}`, "role": "img",
          "aria-label": words.join(", "),
        }, draw(t, layout, columns, flags)) };
    });
  }

  /** @type {(frame: Frame, layout: Layout, picture: Child) => Child} */
  #scrubberView({ nowMs, endMs, onScrub }, { axis, width, trackY, bottom }, picture) {
    const { t } = this;
    const { startMs, spanMs, keyMs, left, right } = axis;
    return this.#scrubber.view({ width, left, right, y: trackY, bottom }, {
      position: nowMs - startMs,
      end: endMs - startMs,
      span: spanMs,
      step: keyMs,
      label: t("player.clock"),
      describe: (ms) => durationText(t, ms, keyMs),
      onScrub: (ms) => onScrub?.(startMs + ms),
    }, picture);
  }

  /** @param {Layout} layout */
  #tableButton({ charts, form }) {
    const { t, isText } = this;
    if (charts.length === 0 || form === "lesson") return null;
    const toggle = () => {
      this.isText = !isText;
      this.update();
    };
    const label = t(isText ? "cluster.charts.as-charts" : "cluster.charts.as-text");
    return this.keep("toggle", [isText], () => button(label, toggle, { class: "timeline-toggle" }));
  }
}
