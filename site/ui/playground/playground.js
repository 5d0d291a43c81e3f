// The state of <klog-playground>. It is a script: buttons, undo, links and reloads only change
// the text, and the engine replays it.

import { callPlay } from "../../runtime/calls.js";
import { compare } from "../compare.js";
import { differenceText } from "../difference.js";
import { translator } from "../i18n.js";
import { FIELDS } from "./commands.js";
import { Layout } from "./layout.js";
import { buildModel } from "./model.js";
import {
  checksum, loadScript, readShareLink, saveScript, storagePrefix, withoutShare,
} from "./persistence.js";
import { readSource } from "./source.js";

/** @import { PlayError, PlayResult, PlayStep, PlayStory } from "../../embed/klog.mjs" */
/** @import { BatchBytes } from "../batch-view.js" */
/** @import { Difference } from "../compare.js" */
/** @import { Call, Context, Outcome, View } from "../types.js" */
/** @import { Batch } from "./model.js" */
/** @import { Setting } from "./script.js" */
/** @import { Source } from "./source.js" */

const TYPING_MS = 300;
const STEP_MS = 1200;

/** @param {PlayStory} story */
const countPartitions = ({ setup, steps }) =>
  new Set([...setup, ...steps.flat().flatMap(({ changes }) => changes)]
    .filter(({ table }) => table === "partitions").map(({ id }) => id)).size;

/** @implements {View} */
export class Playground {
  /** @param {Context} context */
  constructor(context) {
    this.context = context;
    this.t = translator(context.lang);
    /** @type {Source | null} */
    this.source = null;
    this.storageKey = "";
    this.script = "";
    /** @type {string[]} earlier scripts, for undo */
    this.history = [];
    this.fields = { ...FIELDS };
    /** a problem with a link or with storage */
    this.warning = "";
    /** the last edit came from a switch */
    this.isSwitched = false;

    /** @type {PlayStep[] | null} of the last script that parsed */
    this.steps = null;
    /** @type {PlayError[]} */
    this.errors = [];
    /** @type {PlayStory["notes"]} */
    this.notes = [];
    /** how many the script has; the picture draws the first */
    this.partitions = 1;
    /** @type {Difference | null} from the author's expected output */
    this.difference = null;
    /** how many steps are shown */
    this.cursor = Infinity;
    /** the state at the cursor, and after the last step */
    this.model = this.end = buildModel([]);

    /** @type {Pick<Batch, "broker" | "file" | "pos"> | null} */
    this.selection = null;
    /** @type {BatchBytes | null} */
    this.bytes = null;
    /** @type {(BatchBytes | null)[]} the newest batch's bytes, and the different ones before */
    this.newest = [];
    this.typingTimer = 0;
    this.playTimer = 0;
    this.layout = new Layout(this);
  }

  get controls() {
    return this.source?.controls ?? [];
  }

  get isStepping() {
    return this.cursor < (this.steps?.length ?? 0);
  }

  get selected() {
    const { broker = "", file, pos } = this.selection ?? {};
    return this.model.brokers.get(broker)?.batches
      .find((batch) => batch.file === file && batch.pos === pos);
  }

  /** @param {string} view */
  shows(view) {
    return this.source?.views.includes(view) ?? false;
  }

  /** @param {Call} call */
  async load({ signal }) {
    if (this.source) return;
    const { host, course } = this.context;
    const source = this.source = await readSource(this.t, host, signal);
    this.storageKey = `${storagePrefix(course?.scope ?? location.pathname)} `
      + (host.id || checksum(JSON.stringify({ ...source, expected: null })));
    this.script = loadScript(this.storageKey) ?? source.script;
    this.openLink();
    this.model = this.end = buildModel([], this.script);
  }

  /** Shows the script of the page's share link. It is only saved once the reader changes it. */
  openLink() {
    const script = this.controls.includes("share") ? readShareLink(location.hash) : undefined;
    if (script === undefined || script === this.script) return;
    this.warning = script === null ? this.t("play.broken-link") : "";
    if (script !== null) {
      this.history.push(this.script);
      this.script = script;
      if (this.steps) this.replay();
    }
    this.context.update();
  }

  preloaded() {
    if (!this.steps && !this.shows("expected")) void this.context.run();
  }

  input() {
    return { script: this.script };
  }

  /**
   * Replaces the script and runs it.
   * @param {string} script
   */
  edit(script) {
    if (script !== this.script) this.history.push(this.script);
    this.save(script);
    this.replay();
  }

  /**
   * Flips a switch, which applies to the whole script.
   * @param {Setting} setting
   * @param {boolean} isOn
   */
  configure(setting, isOn) {
    this.edit(setting.set(this.script, isOn));
    this.isSwitched = true;
  }

  /**
   * Takes text from the editor, and runs it when the typing pauses.
   * @param {string} script
   */
  type(script, delayMs = TYPING_MS) {
    if (!this.typingTimer) this.history.push(this.script);
    this.save(script);
    window.clearTimeout(this.typingTimer);
    this.typingTimer = window.setTimeout(() => this.replay(), delayMs);
  }

  get canUndo() {
    return this.history.length > 0 || this.script !== this.source?.script && this.script !== "";
  }

  /** After a reload there is no history, so the last line goes. */
  undo() {
    this.save(this.history.pop() ?? this.script.replace(/.*\s*$/, ""));
    this.replay();
  }

  reset() {
    this.selection = null;
    if (this.shows("expected")) this.steps = null; // it waits for Run again
    if (this.source && this.script !== this.source.script) this.edit(this.source.script);
    else if (this.steps) this.replay();
  }

  clear() {
    this.pause();
  }

  /** @param {string} script */
  save(script) {
    this.script = script;
    this.isSwitched = false;
    const isSaved = saveScript(this.storageKey, script === this.source?.script ? null : script);
    this.warning = isSaved ? "" : this.t("play.not-saved");
    if (this.controls.includes("share") && readShareLink(location.hash) !== undefined) {
      history.replaceState(history.state, "", withoutShare(location.href)); // or a reload undoes it
    }
    this.context.update();
  }

  replay() {
    window.clearTimeout(this.typingTimer);
    this.typingTimer = 0;
    this.pause();
    this.cursor = Infinity;
    void this.context.run();
  }

  /** Shows the next step; after the last one, the first. */
  step() {
    this.cursor = this.isStepping ? this.cursor + 1 : 1;
    if (!this.isStepping && this.cursor > 1) this.pause();
    if (this.steps && !this.selection && !this.shows("batch")) this.moveTo(this.steps);
    else void this.context.run();
  }

  play() {
    this.playTimer = window.setInterval(() =>
      this.context.controller.isBusy || (this.isStepping ? this.step() : this.pause()), STEP_MS);
    this.step();
  }

  pause() {
    window.clearInterval(this.playTimer);
    this.playTimer = 0;
    this.context.update();
  }

  /** @param {Batch} batch */
  select(batch) {
    this.selection = batch === this.selected ? null : batch;
    this.bytes = null;
    void this.context.run();
  }

  /** @param {PlayStep[]} steps */
  moveTo(steps) {
    if (steps !== this.steps) this.end = buildModel(steps);
    this.steps = steps;
    this.model = this.isStepping ? buildModel(steps.slice(0, this.cursor)) : this.end;
    this.context.update();
  }

  /** @param {Call} call */
  async run(call) {
    const { script, context: { engine, lang } } = this;
    const play = (/** @type {string} */ text) => callPlay(engine, text, { lang }, call);
    const { story, goal, ...result } =
      await callPlay(engine, script, { lang, story: true, goal: this.source?.goal ?? "" }, call);
    this.errors = result.errors;
    this.notes = story?.notes ?? [];
    if (story && result.exit !== 2) { // a half-typed line keeps the old picture
      this.partitions = countPartitions(story);
      this.moveTo(result.steps);
    }
    if (!this.selected) this.selection = null;
    this.bytes = await this.readBytes(this.selected, play);
    if (this.shows("batch")) {
      const bytes = await this.readBytes(this.model.leader.batches.at(-1), play);
      if (bytes?.hex !== this.newest[0]?.hex) this.newest = [bytes, this.newest[0] ?? null];
    }
    return { ...result, script, ...this.judge(script, result, goal) };
  }

  /**
   * Returns the bytes of a batch as they are at the cursor.
   * @param {Batch | undefined} selected
   * @param {(script: string) => Promise<PlayResult>} play
   */
  async readBytes(selected, play) {
    const { steps, cursor, model } = this;
    if (!selected || !steps) return null;
    const on = model.cluster ? ` --on ${selected.broker}` : "";
    const commands = steps.slice(0, cursor).filter(({ ok }) => ok).map(({ command }) => command);
    const ask = async (/** @type {string} */ command) =>
      (await play([...commands, command + on].join("\n"))).steps.at(-1);
    const isSelected = (/** @type {{ file: string, pos: number }} */ { file, pos }) =>
      file === selected.file && pos === selected.pos;
    // A flip may have changed its offset.
    const listed = selected.flips.size > 0 ? (await ask("show log"))?.log?.batches : undefined;
    const offset = listed?.find(isSelected)?.baseOffset ?? selected.baseOffset;
    const batch = (await ask(`show batch ${offset}`))?.batch;
    return batch && isSelected(batch) ? batch : null;
  }

  /**
   * Marks a run against the author's goal and expected output.
   * @param {string} script
   * @param {PlayResult} result
   * @param {PlayResult["goal"]} goal
   * @returns {Outcome}
   */
  judge(script, { errors: [error], bytes, steps }, goal) {
    const { t } = this;
    const { expected, script: original } = /** @type {Source} */ (this.source);
    const isComparable = expected !== null && script === original;
    const difference = this.difference = isComparable ? compare(expected, bytes) : null;
    if (difference) {
      return { state: "differs",
        words: t("play.differs", { position: differenceText(t, difference) }) };
    }
    if (error && !isComparable) return { state: "failed", words: t("play.error", error) };
    if (goal) {
      const { unmet } = goal;
      if (!unmet) return { state: "solved", words: t("play.solved") };
      if (unmet.code === "syntax") {
        return { state: "own", words: t("play.bad-goal", { message: unmet.text }) };
      }
      const message = steps.length === 0 ? t("play.empty") : unmet.text;
      return { state: "own", words: t("play.unsolved", { message }) };
    }
    if (isComparable) return { state: "same", words: t("play.same", { bytes: bytes.length }) };
    if (expected) return { state: "own", words: t("play.changed") };
    const isReplay = this.isSwitched && steps.some(({ request }) => request);
    return { state: "own", words: isReplay ? t("play.replayed") : "" };
  }

  render() {
    return this.source && this.layout.render(this.source);
  }
}
