// Draws the view `cluster` as one picture: the stage, the headline, the charts and the totals.

import { totalNames } from "../../ui/cluster/charts/text.js";
import { Timeline } from "../../ui/cluster/charts/timeline.js";
import { choosePicture, shapeOf } from "../../ui/cluster/choice.js";
import { Overview } from "../../ui/cluster/overview/overview.js";
import { Records } from "../../ui/cluster/records.js";
import { h } from "../../ui/base/dom.js";
import { commas } from "../../ui/base/i18n.js";
import { WIDTH, fileOf } from "../../ui/player/svg-export.js";
import { label, rect } from "../../ui/stage/shapes.js";

/** @import { VNode } from "../../ui/base/dom.js" */
/** @import { Recording } from "../../ui/player/recording.js" */
/** @import { Theme } from "../../ui/player/svg-export.js" */
/** @import { Translate } from "../../ui/types.js" */
/** @import { Shot } from "./render-picture.js" */

const HEADLINE_HEIGHT = 56;
const MARGIN = 12;
const TOTAL_PITCH = 25;

/**
 * @param {Translate} t
 * @param {Recording} recording
 * @param {Shot} shot
 * @param {Theme} theme
 */
export function clusterFile(t, recording, { to, open = "", icons = {} }, theme) {
  const count = recording.startOf(to);
  const isTimed = recording.stateAt(0).controllers.size > 0;
  const hasAxis = recording.events.some(({ kind }) => kind === "load");
  const { showsOverview, partition } =
    choosePicture(shapeOf(recording), { isTimed, hasAxis, opened: open });
  const [overview, records] = [new Overview(t, () => {}), new Records(t, () => {})];
  for (const each of [overview, records]) each.load(recording, { icons });
  const stage = showsOverview ? overview : records;
  const stageHeight = Math.ceil(stage.height(WIDTH));
  const [picture] = /** @type {VNode[]} */ (stage.view({ width: WIDTH, height: stageHeight,
    time: count, partition, selected: null, isCalm: true, isFile: true }).children);

  const { lead = "", rest = "" } = recording.stateAt(count).headlines.get("now") ?? {};
  const style = /** @type {const} */ ({ anchor: "start", size: 14, max: WIDTH - 2 * MARGIN });
  const chartsTop = stageHeight + (lead ? HEADLINE_HEIGHT : 0);
  const charts = hasAxis ? chartsOf(t, recording, count) : null;
  const height = chartsTop + (charts?.height ?? 0);
  const title = `${lead} ${rest}`.trim() || recording.events[count - 1]?.text || t("player.start");
  return fileOf(theme, { width: WIDTH, height, title, lines: overview.describe(count) }, [
    rect({ x: 0, y: 0, w: WIDTH, h: height }, 0, "sheet"),
    rect({ x: 0, y: 0, w: WIDTH, h: stageHeight }, 0, "floor"), picture?.children,
    label(lead, MARGIN, stageHeight + 20, { ...style, weight: 700 }),
    label(rest, MARGIN, stageHeight + 41, style),
    h("g", { transform: `translate(0 ${chartsTop})` }, charts?.content)]);
}

/**
 * @param {Translate} t
 * @param {Recording} recording
 * @param {number} count
 */
function chartsOf(t, recording, count) {
  const { startMs, endMs } = recording;
  const { svg, layout: { width, height, trackY } } = new Timeline(t)
    .picture({ recording, count, startMs, endMs, nowMs: recording.msAt(count), width: WIDTH });
  const totals = recording.stateAt(count).totals.get("all");
  return { height, content: [svg.children, totalNames(totals).map((name, i) => [
    label(t(`cluster.charts.total.${name}`), width + MARGIN, trackY + i * TOTAL_PITCH,
      { anchor: "start", size: 13, colour: "soft" }),
    label(commas(totals?.[name] ?? 0), WIDTH - MARGIN, trackY + i * TOTAL_PITCH,
      { anchor: "end", size: 15, weight: 700 })])] };
}
