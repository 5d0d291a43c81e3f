// An incident in a <klog-playground>: a session, a player, and the evidence around them.

import { klogError } from "../../runtime/error.js";
import { secondOf } from "../cluster/clock-pacer.js";
import { Evidence } from "../evidence/evidence.js";
import { Hints } from "../widget/hints.js";
import { translator } from "../base/i18n.js";
import { lessonReporter, withoutSteps } from "../widget/lesson-report.js";
import { Player } from "../player/player.js";
import { Recording } from "../player/recording.js";
import { Surface } from "../player/surface.js";
import { NO_STEPS } from "../present/walks.js";
import { addressOf } from "../saved/address.js";
import { ElementWork } from "../saved/element-work.js";
import { markupOf } from "../source/markup.js";
import { Attempt } from "./attempt.js";
import { describeEffect } from "./effect.js";
import { goalsView } from "./goals.js";
import { IncidentLayout } from "./layout.js";
import { incidentMistake, labelText, readIncident } from "./markup.js";
import { OperatorOverview } from "./picture.js";
import { RunBar } from "./run-bar.js";
import { IncidentSession } from "./session.js";

/** @import { Source } from "../source/source.js" */
/** @import { Call, Context, RecordedRun, View } from "../types.js" */
/** @import { IncidentSource } from "./markup.js" */

/** These are part of the key under which an incident without an id is saved. */
const SAVED_AS = { controls: [], views: ["cluster", "evidence"] };

/** @implements {View} */
export class Incident {
  #t;
  #context;
  #source;
  #firstCharts;
  #attempt;
  #hints;
  /** @type {IncidentSession} */
  #session;
  #player;
  #pacer;
  #evidence;
  #layout;
  /** @type {string[]} what the last replay has changed in the run */
  #effect = [];
  /** @type {() => void} */
  #reportLesson;

  /**
   * Errors: a KlogError for a mistake in the author's markup.
   * @param {Context} context
   * @param {Source} source
   */
  constructor(context, source) {
    const { host, course } = context;
    const t = translator(context.lang);
    const element = markupOf(host);
    const mistake = incidentMistake(t, element, source);
    if (mistake) throw klogError("usage", mistake.message, {}, mistake.attribute);
    const markup = /** @type {IncidentSource} */ (readIncident(element));
    const { charts: firstCharts, clockMs } = markup;

    const work = new ElementWork(addressOf(host, course), { ...source, ...SAVED_AS });
    const attempt = new Attempt(work, markup);
    const hints = new Hints(context, source.hints, work,
      { shown: attempt.hintsShown, onOpen: (count) => attempt.keepHintsShown(count) });
    const session = new IncidentSession({ context, lesson: source, markup, attempt,
      onShow: (run, atMs) => this.#show(run, atMs) });

    const player = new Player(t, { onMove: context.update });
    const runBar = new RunBar(player, clockMs,
      () => session.shown === session.original ? session.original?.incident?.alertMs : undefined);
    const { pacer } = runBar;
    const evidence = new Evidence(player, pacer, { firstCharts, clockMs });
    const goals = new Surface({ class: "goals", part: "goal" },
      () => goalsView(t, session, pacer.clock, { goal: source.goal, clockMs }));
    player.equip({ pacer, picture: new OperatorOverview(t, () => player.surfaces.stage.draw()) });
    player.follow(goals);
    pacer.drawWhileRunning({ input: secondOf, draw: () => goals.draw() });

    this.#t = t;
    this.#context = context;
    this.#source = source;
    this.#firstCharts = firstCharts;
    this.#attempt = attempt;
    this.#hints = hints;
    this.#session = session;
    this.#player = player;
    this.#pacer = pacer;
    this.#evidence = evidence;
    this.#layout = new IncidentLayout({ t, context, source, markup, work, attempt, session, hints,
      player, runBar, evidence, goals, effect: () => this.#effect });
    this.#reportLesson = lessonReporter(context.emit, () => this.#lessonResult());
  }

  /** In the course, the build's recorded run shows before the engine has loaded. */
  async start() {
    const { course, host } = this.#context;
    const [run] = await course?.recordedRuns(host) ?? [];
    if (run) this.#session.takeOriginal(run);
  }

  preloaded() {
    void this.open();
  }

  open() {
    return this.#session.open();
  }

  walk() {
    return NO_STEPS;
  }

  input() {
    return { script: this.#source.script };
  }

  /** @param {Call} call */
  async run(call) {
    this.#player.pause();
    const result = await this.#session.run(call);
    if (this.#session.isSolved) this.#evidence.open("charts");
    return { ...result, lesson: this.#lessonResult() };
  }

  reset() {
    this.#hints.closeAll();
    this.#session.reset();
    this.#context.invalidate();
  }

  clear() {
    this.#session.stopReview();
    this.#player.pause();
  }

  render() {
    this.#reportLesson();
    return this.#layout.render();
  }

  /** @type {(run: RecordedRun, atMs?: number) => void} */
  #show(run, atMs) {
    const { original } = this.#session;
    if (run.story && original?.story && run.story !== this.#player.recording?.story) {
      const before = run === original ? null : new Recording(original.story, original.steps);
      this.#evidence.setIncident({ alertMs: run.incident?.alertMs ?? null, before });
      this.#player.load(run.story, { steps: run.steps, icons: this.#source.icons });
      if (before) {
        this.#effect = describeEffect(this.#t,
          { goals: original.incident?.goals ?? [], recording: before },
          { goals: run.incident?.goals ?? [], recording: this.#player.playhead.recording },
          this.#firstCharts);
      }
    }
    if (atMs !== undefined) this.#pacer.scrubTo(atMs);
  }

  #lessonResult() {
    const made = this.#attempt.changesMadeBy(this.#session.lastReplay?.chosen ?? []);
    const changes = made.map(({ change, from, to }) =>
      ({ label: labelText(change.label), from: from.label.text, to: to.label.text }));
    const { report } = this.#hints;
    const { replays, earlierHints } = this.#attempt;
    const hintsOpened = Math.min(report.hints, Math.max(report.hintsOpened, earlierHints));
    return { ...withoutSteps(), ...report, hintsOpened, replays, changes };
  }
}
