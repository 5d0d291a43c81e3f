// Warns of what a lesson accepts, but takes in another way than its author meant.

import { callPlay } from "../../runtime/calls.js";
import { commandsOf, startsClient } from "../../ui/base/control-table.js";
import { Recording } from "../../ui/player/recording.js";
import { namesIn } from "../../ui/source/lesson.js";
import { descendants } from "../read/html.js";
import { lineAt } from "../read/page.js";
import { rendersMarkdown } from "./pitfalls.js";

/** @import { Source } from "../../ui/source/source.js" */
/** @import { Context, Page } from "./check.js" */
/** @import { Node } from "../read/html.js" */
/** @import { Places } from "./places.js" */

const SCRIPTS = ["script", "setup", "goal", "solution", "data-script", "data-run", "data-expect",
  "data-set"];
export const WORDS = ["task", "step", "slider", "hint", "explanation", "alert", "change"];
const MARKS = /(?<![\w*])\*\*[^\s*](?:[^*]*[^\s*])?\*\*(?![\w*])|`[^\s`](?:[^`]*[^\s`])?`/g;

/** @type {(context: Context, page: Page, element: Node) => Promise<void>} */
export async function checkText({ engine, report }, page, element) {
  const { file, text, format } = page;
  const at = (/** @type {number} */ offset) => ({ file, line: lineAt(text, offset) });
  for (const node of [element, ...descendants(element)]) {
    for (const name of SCRIPTS) {
      const lines = node.props[name] ?? "";
      const isEdit = node.props.slot === "choice" && lines.trimStart().startsWith("@");
      const hasSlip = isEdit ? /\\n\s*@/.test(lines) : await hasEscapedBreak(engine, lines);
      if (!hasSlip) continue;
      report.warn(at(node.places[name] ?? node.start), `\\n in ${name} does not start a new ` +
        `line: write ${format.hasExpressions ? `${name}={"...\\n..."}` : "&#10;"}`);
    }
    if (!WORDS.includes(node.props.slot ?? "")) continue;
    for (const found of proseOf(node).match(MARKS) ?? []) {
      const renders = rendersMarkdown(page, element, node);
      const place = at(node.inside + Math.max(text.slice(node.inside, node.end).indexOf(found), 0));
      const message = `${found.replace(/\s+/g, " ")} with its marks, as a lesson's words are ` +
        `HTML: use ${found.startsWith("`") ? "<code>" : "<b>"}`;
      if (renders === "no") report.warn(place, `readers see ${message}`);
      if (renders === "maybe") report.note(place, `readers may see ${message}`);
    }
  }
}

/** @type {(node: Node | string) => string} */
const proseOf = (node) => typeof node === "string" ? node
  : /^(code|pre|kbd|samp|tt|script|style)$/.test(node.tag) ? "..."
    : node.children.map(proseOf).join("");

/**
 * Reports whether \n stands between two commands. In quotes or in C:\new it does not, and then one
 * of the halves does not parse.
 * @type {(engine: Context["engine"], script: string) => Promise<boolean>}
 */
async function hasEscapedBreak(engine, script) {
  for (const line of script.split("\n")) {
    const parts = line.split("\\n");
    for (let i = 1; i < parts.length; i++) {
      const [before, after] = [parts.slice(0, i).join("\\n"), parts[i]?.trim()];
      if (!after && before.includes("#")) continue;
      if ((await callPlay(engine, `${before}\n${after}`)).exit !== 2) return true;
    }
  }
  return false;
}

/** @type {(context: Context, source: Source, places: Places) => Promise<void>} */
export async function checkIcons({ engine, report }, source, places) {
  const { icons, script, setup, solution, goal, commands, controls, views } = source;
  if (Object.keys(icons).length === 0) return;
  /** @type {string[][]} the names that each client goes by: its own, and its group's */
  const clients = [];
  for (const each of [script, setup + solution + goal]) {
    const { story, exit } = await callPlay(engine, each, { story: true });
    if (!story || exit === 2) return;
    const recording = new Recording(story);
    const changes = recording.events.flatMap((event) => event.changes);
    for (const [id, { role, name }] of recording.stateAt(Infinity).actors) {
      const groups = changes.flatMap((change) =>
        change.table === "members" && change.id === id && change.set?.group || []);
      if (role === "producer" || role === "consumer" || role !== "broker" && icons[name]) {
        clients.push([name, ...groups]);
      }
    }
  }
  const known = [...new Set(clients.flat())];
  const advice = known.length > 0 ? `: use ${known.join(", ")}` : "";
  const canStartClient = views.includes("script")
    ? !commands || namesIn(commands).some(startsClient)
    : controls.flatMap(commandsOf).some(startsClient);
  // A spare icon does no harm, and neither does one for a client that the reader starts.
  const isMistake = clients.some((names) => !names.some((name) => icons[name])) &&
    !controls.includes("examples") && !canStartClient;
  for (const name of Object.keys(icons).filter((each) => !known.includes(each))) {
    report[isMistake ? "warn" : "note"](places.of("icons", name, 1), `icons has "${name}", which ` +
      `is no client or group of the lesson's scripts${advice}`);
  }
}
