// Decides what "Embed this" takes from a playground. It needs no DOM.

import { CHOOSERS, KAFKA_ONLY, ON_CLUSTER, commandsOf } from "./action-tables.js";

/** @import { ControlState } from "../../runtime/internal.js" */
/** @import { RecordedRun } from "../types.js" */
/** @import { Embed } from "./embed-code.js" */
/** @import { Guide, StepWords, Track } from "./guide.js" */
/** @import { Step } from "./lesson.js" */
/** @import { Source } from "./source.js" */

/** These controls serve the page that the playground is in. */
const OF_PAGE = ["embed", "share", "examples", "download"];
const OF_CLUSTER = [...ON_CLUSTER, "undo", "reset"];

/**
 * What else a script has if it uses a control, where the name of a command does not tell.
 * @type {Record<string, string>}
 */
const TRACES = {
  "record": "send ", "drop-ack": "--drop ack", "drop-request": "--drop request",
  "add-partition": "partitions=", "wait-session": "--group", "wait-txn": "txn begin",
  "txn-producer": "--transactional", "second-producer": "--id ", "txn-commit": "txn commit",
  "txn-abort": "txn abort", "txn-offsets": "txn offsets", "crash-commit": "commit --crash-after",
  "delay-commit": "commit --delay", "fetch-committed": "read_committed",
  "fetch-uncommitted": "read_uncommitted", "read-committed": "read_committed",
  "idempotent": "--idempotent", "fsync-setting": "fsync=", "replicas": " replicas=",
  "cooperative": "cooperative-sticky", "txn-v2": "transaction.version",
};

/**
 * Returns the controls that could have written a script, and the menus that they need.
 * @param {string[]} controls
 * @param {string} text the script, with a line break before each command and a space after it
 * @param {ControlState | undefined} state after the script
 */
function usedControls(controls, text, state) {
  const used = controls.filter((name) => text.includes(TRACES[name] ?? "")
    && commandsOf(name).every((command) => text.includes(`\n${command} `)));
  /** @type {Record<string, [buttons: string[], options: unknown[] | undefined]>} */
  const menus = { broker: [CHOOSERS.broker, state?.brokers], topic: [["send"], state?.topics],
    member: [CHOOSERS.member, state?.consumers], producer: [CHOOSERS.producer, state?.producers] };
  return used.filter((name) => {
    const [buttons, options] = menus[name] ?? [];
    return !buttons || buttons.some((each) => used.includes(each)) && (!options || options[1]);
  });
}

/**
 * Returns the story that a course's guide is showing, as an author's steps, which have one script
 * and no switch; or null if the script is the reader's own.
 * @param {Pick<Guide, "plan" | "words">} guide
 * @param {string} script
 */
function storyOf({ plan, words }, script) {
  let shown = plan.tracks.findIndex((track) => track.script === script);
  if (shown < 0) return null;
  // The next track may only continue this one.
  while (plan.tracks[shown + 1]?.first === plan.tracks[shown]?.first
    && !plan.steps.find(({ track }) => track > shown)?.switch) shown++;
  const { first, bounds, commands } = /** @type {Track} */ (plan.tracks[shown]);
  const lines = (from = 0, to = 0) => commands.slice(from, to)
    .map((line) => /^(expect|show) /.test(line) ? "" : `${line}\n`).join("");
  const last = first + bounds.length - 1;
  /** @type {Step[]} */
  let steps = [];
  plan.steps.slice(first, last).forEach(({ switch: isSwitch, key = "", open, guess }, i) => {
    const { label, note, question, choices } = /** @type {StepWords} */ (words[first + i]);
    /** @type {{ right?: number, on?: string[], expect?: string }} */
    const { right, on, expect = "" } = guess ?? {};
    if (isSwitch) { // the words so far were about the story without it
      steps = steps.map((step, n) => ({ ...step, keyEvent: "", question: [], choices: [],
        note: steps[n + 1] ? [] : [{ tag: "i", props: {}, children: label }, ": ", ...note] }));
    } else {
      steps.push({ label, note, question, run: lines(bounds[i], bounds[i + 1]), expect: "",
        keyEvent: key, ...open && { open }, choices: choices.map((choice, n) => ({ label: choice,
          on: on?.[n] ?? "", expect: n === right ? expect : "" })) });
    }
  });
  return { setup: lines(0, bounds[0]), script: "", steps,
    ...last - first < words.length
      && { excerpt: { steps: [...new Set([first + 1, last])].join("–") } } };
}

/**
 * @param {Source} source
 * @param {{ script: string, shown: RecordedRun | null }} playground
 * @param {Pick<Guide, "plan" | "words">} [guide] the course's
 * @returns {Embed}
 */
export function embedOf(source, { script, shown }, guide) {
  const story = guide && storyOf(guide, script);
  // An exercise starts as its author wrote it: the reader's script may be the answer.
  const isAuthors = source.goal || source.steps[0] && script === source.script;
  const lesson = { ...source, ...story ?? (isAuthors ? { script: source.start }
    : { script: script.slice(source.setup.length), steps: [] }) };
  // The engine repeats each command in one spelling.
  const run = shown?.script === script ? shown : null;
  const [played, state] = [!source.goal && run?.steps || [], run?.controls.states.at(-1)];
  const text = ["", lesson.setup, lesson.script, lesson.goal, lesson.solution,
    ...lesson.steps.map((step) => step.run), ...played.map((step) => step.command), ""]
    .join("\n").replace(/\s#.*/g, "").replace(/\n\s*/g, " \n");
  const offered = source.controls.filter((name) => !OF_PAGE.includes(name));
  const isLesson = isAuthors || source.task[0] || source.commands;
  // A running cluster keeps all its faults, which take no room of their own.
  const isRunning = offered.includes("run") && (!state || state.isKafka);
  const controls = isLesson ? offered : isRunning ? offered.filter((it) => OF_CLUSTER.includes(it))
    : usedControls(offered.filter((it) => state?.isKafka || !KAFKA_ONLY.includes(it)), text, state);
  // With one broker in step mode, the cluster view would only add to the download.
  const isPlain = state && !state.isKafka && !state.brokers[1] && source.views.includes("picture");
  const unused = ["expected", story && "script", !isLesson && isPlain && "cluster"];
  // The engine also starts clients that no line names.
  const isInCast = (/** @type {string} */ name) =>
    ["\nproducer", "\nconsumer", "--group"].some((word) => text.includes(`${word} ${name} `))
    || [state?.producers, state?.consumers].flat().some((client) => client?.name === name)
      && !(source.goal && script.includes(` ${name}`));
  return { ...lesson, attributes: {
    views: source.views.filter((name) => !unused.includes(name)).join(" ") || "transcript",
    commands: source.commands,
    controls: story || !text.trim() ? "" : controls.join(" ") || "none",
    icons: Object.entries(source.icons).filter(([name]) => isInCast(name))
      .map((pair) => pair.join("=")).join(" "),
  } };
}
