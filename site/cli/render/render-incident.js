// Draws an incident as it opens: the cluster at the alert, with nothing that names the cause.

import { translator } from "../../ui/base/i18n.js";
import { replayRequest } from "../../ui/incident/markup.js";
import { OperatorOverview } from "../../ui/incident/picture.js";
import { callReplay } from "../../ui/incident/replay.js";
import { Recording } from "../../ui/player/recording.js";
import { WIDTH, fileOf } from "../../ui/player/svg-export.js";
import { textOf } from "../../ui/source/lesson.js";
import { rect } from "../../ui/stage/shapes.js";
import { useEstimate } from "../../ui/stage/text.js";
import { estimateWidth } from "./render-font.js";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { VNode } from "../../ui/base/dom.js" */
/** @import { IncidentSource } from "../../ui/incident/markup.js" */
/** @import { Source } from "../../ui/source/source.js" */

/**
 * Returns the text of an SVG file.
 * @param {Caller} engine
 * @param {{ name: string, incident: IncidentSource, lesson: Source }} input
 * @param {ReturnType<typeof import("./render-picture.js").themeOf>} theme
 */
export async function incidentFile(engine, { name, incident, lesson }, theme) {
  const request = replayRequest(incident, lesson.goal, [], theme.lang);
  const { signal } = new AbortController();
  const answer = await callReplay(engine, lesson.script, request, { signal, onPercent() {} });
  if ("refusal" in answer) throw new Error(`${name}: ${answer.refusal}`);
  if (!answer.story || !answer.incident) throw new Error(`${name}: the incident has no story`);
  const recording = new Recording(answer.story, answer.steps);
  const count = recording.countAt(Number(answer.incident.alertMs));

  useEstimate(estimateWidth);
  const overview = new OperatorOverview(translator(theme.lang), () => {});
  overview.load(recording, { icons: lesson.icons });
  const height = Math.ceil(overview.height(WIDTH));
  const frame = { width: WIDTH, height, time: count, selected: null, isCalm: true, isFile: true };
  const [picture] = /** @type {VNode[]} */ (overview.view(frame).children);
  const title = textOf(incident.alert).replace(/\s+/g, " ").trim();
  return fileOf(theme, { width: WIDTH, height, title, lines: overview.describe(count) },
    [rect({ x: 0, y: 0, w: WIDTH, h: height }, 0, "floor"), picture?.children]);
}
