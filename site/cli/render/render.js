// kaen-log render: writes a picture of a script or a lesson as SVG.

import { isatty } from "node:tty";

import { callPlay } from "../../runtime/calls.js";
import pictureTokens from "../../ui/css/picture-tokens.css";
import commonTokens from "../../ui/css/tokens.css";
import { boundsOf } from "../../ui/guide/author-guide.js";
import { loadAll } from "../../ui/base/lazy.js";
import { Recording } from "../../ui/player/recording.js";
import { commandsIn } from "../../ui/session/cue.js";
import { UsageError, readArgs } from "../args.js";
import { onOneLine, print, printError } from "../terminal.js";
import { incidentFile } from "./render-incident.js";
import { readInput } from "./render-input.js";
import { pictureOf, themeOf } from "./render-picture.js";

/** @import { PlayStep } from "../../embed/klog.mjs" */
/** @import { Caller } from "../../runtime/calls.js" */
/** @import { Source } from "../../ui/source/source.js" */

const tokens = commonTokens + pictureTokens;

const USAGE =
  "usage: kaen-log render FILE [--step N] [--view stage|timeline|cluster] [--lang en|th]\n";
const HELP = `${USAGE}
Writes a picture to standard output, as SVG. FILE is a script, - for standard input, or a
Markdown or HTML page with a <klog-playground>. PAGE#ID or PAGE#2 chooses one of several.
An incident is drawn at its alert, with only what an operator could see.

  --step N               draw the state after N commands, or after N of a lesson's guided
                         steps. 0 is the start, after a lesson's setup. By default the end
  --view stage|timeline  the actors and their logs, or the events so far. By default stage
  --view cluster         all brokers and partitions, with charts under a load. The default for
                         a script in Kafka mode, and for a lesson with that view
  --lang en|th           the language of the labels. By default the lesson's, or else en

The exit status is 1 if FILE cannot be read or drawn or its script fails, and 2 for a wrong
command line or a syntax error.
`;

/**
 * @param {Caller} engine
 * @param {string[]} args
 * @returns {Promise<number>} the exit status
 */
export async function render(engine, args) {
  try {
    const command = readCommand(args);
    if (command) return await draw(engine, command);
    print(HELP);
    return 0;
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    const isUsage = error instanceof UsageError;
    printError(`kaen-log: render: ${message}\n${isUsage ? USAGE : ""}`);
    return isUsage ? 2 : 1;
  }
}

/**
 * Returns null for --help.
 * @param {string[]} words
 */
function readCommand(words) {
  // parseArgs would take a negative step for an option.
  const args = [...words];
  const at = args.findIndex((word, i) => word === "--step" && /^-\d/.test(args[i + 1] ?? ""));
  if (at >= 0) args.splice(at, 2, `--step=${args[at + 1]}`);
  const { values, positionals } = readArgs(args, {
    step: { type: "string" }, view: { type: "string" }, lang: { type: "string" },
  });
  if (values.help) return null;
  const [path = "-", extra] = positionals;
  if (extra !== undefined) {
    throw new UsageError(`unexpected "${extra}": give one FILE, and save the picture with >`);
  }
  if (path === "-" && isatty(0)) throw new UsageError("missing FILE");
  /** @type {<T extends string>(name: "view" | "lang", ...choices: T[]) => T | undefined} */
  const oneOf = (name, ...choices) => {
    const value = values[name];
    const choice = choices.find((each) => each === value?.toLowerCase());
    if (choice || value === undefined) return choice;
    throw new UsageError(`invalid --${name} "${value}": use ${choices.join(" or ")}`);
  };
  return { path, step: values.step, view: oneOf("view", "stage", "timeline", "cluster"),
    lang: oneOf("lang", "en", "th") };
}

/**
 * @param {Caller} engine
 * @param {NonNullable<ReturnType<typeof readCommand>>} command
 */
async function draw(engine, command) {
  const { name, script, lesson, incident, placeOf, lang: own } =
    await readInput(engine, command.path);
  const { lang = own } = command;
  if (lesson && incident) {
    const { step = "0", view = "cluster" } = command;
    if (step !== "0" || view !== "cluster") {
      throw new UsageError("an incident is drawn as its cluster at the alert: " +
        "leave out --step and --view");
    }
    const file = await incidentFile(engine, { name, incident, lesson }, themeOf(lang, tokens));
    process.stdout.write(file);
    return 0;
  }
  const { exit, errors, steps, story } = await callPlay(engine, script, { story: true, lang });
  // A lesson with an expected output may show a failure on purpose.
  if (!story || exit === 2 || exit === 1 && !lesson?.expected) {
    for (const error of errors) {
      const { file, line } = placeOf(error.line);
      printError(`${onOneLine(file)}:${line}: ${error.message}\n`);
    }
    return exit;
  }
  if (steps.length === 0) throw new Error(`${name}: nothing to draw: the script has no commands`);

  const ends = endsOfSteps(steps, lesson);
  const { step = String(ends.length - 1) } = command;
  const number = /^\d+$/.test(step) ? Number(step) : -1;
  const [start = 0, from = start, to] = [ends[0], ends[number - 1], ends[number]];
  if (to === undefined) {
    throw new UsageError(`invalid --step "${step}": use 0 to ${ends.length - 1}`);
  }
  if (!story.complete && to > story.steps.length) {
    const last = ends.findLastIndex((end) => end <= story.steps.length);
    throw new Error(`${name}: the story is too long to draw: shorten the script` +
      (last > 0 ? `, or use --step ${last} or less` : ""));
  }
  const recording = new Recording(story, steps);
  const isCluster = lesson?.views.includes("cluster") ?? recording.stateAt(0).controllers.size > 0;
  const view = command.view ?? (isCluster ? "cluster" : "stage");
  const { keyEvent: key, open } = lesson?.steps[number - 1] ?? {};
  await loadAll(); // some drawings are loaded on demand
  process.stdout.write(pictureOf(recording, { view, lang, start, from, to, key,
    open: command.view ? "overview" : open, icons: lesson?.icons ?? {} }, tokens));
  return 0;
}

/**
 * Returns how many commands have run after each step, from step 0. Without guided steps, each
 * command after the setup is one.
 * @param {PlayStep[]} steps
 * @param {Source | undefined} lesson
 */
function endsOfSteps(steps, lesson) {
  return lesson?.steps.length ? boundsOf({ steps }, lesson)
    : [...steps.keys(), steps.length].slice(commandsIn({ steps }, lesson?.setup ?? ""));
}
