// A level of the workshop: the program on one side, and the verdict on the other.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { translator } from "../base/i18n.js";
import { lessonReporter, withoutSteps } from "../widget/lesson-report.js";
import { ElementWork } from "../saved/element-work.js";
import { readShareLink, withoutShare } from "../base/share-link.js";
import { Draft } from "./draft.js";
import { ProgramEditor } from "./editor.js";
import { Help } from "./help.js";
import { ProgramPanel } from "./program-panel.js";
import { WorkshopSession } from "./session.js";
import { VerdictPanel } from "./verdict-panel.js";

/** @import { Address } from "../saved/address.js" */
/** @import { Lang } from "../types.js" */
/** @import { Judge } from "./judge.js" */
/** @import { Level, Report } from "./types.js" */

/**
 * @typedef {object} Context
 * @property {HTMLElement} host
 * @property {Lang} lang
 * @property {Address} address
 * @property {() => string} downloadHint
 * @property {(name: string, detail: unknown) => void} emit
 * @property {() => void} update schedules a render
 */

/** A saved program belongs to its level, even if a later version starts that differently. */
const SAVED_AS = { script: "", goal: "", controls: [], views: [] };

/** @type {Record<Report["verdict"], string>} the state in a klog-result, as an exercise has it */
const RESULT_STATES = { holds: "solved", fails: "own", invalid: "failed", unfinished: "failed" };

export class Workshop {
  #context;
  #t;
  #level;
  #work;
  #draft;
  #session;
  #editor;
  #programPanel;
  #verdictPanel;
  #help;
  #reportLesson;
  #isLinkBroken = false;
  #isDebriefLinked = false;

  /**
   * @param {Context} context
   * @param {Level} level
   * @param {Judge} judge
   */
  constructor(context, level, judge) {
    const { host, lang, update } = context;
    const t = translator(lang);
    this.#context = context;
    this.#t = t;
    this.#level = level;
    this.#work = new ElementWork(context.address,
      { ...SAVED_AS, published: [level.program, level.solution] });
    this.#draft = new Draft(level, this.#work);
    this.#session = new WorkshopSession(t, level, judge, update);
    this.#session.openOn(this.#draft.text);
    this.#editor = new ProgramEditor(t, host, {
      onInput: (text) => this.#edit(() => this.#draft.type(text)),
      onSubmit: () => void this.#judge(),
      onPick: () => this.#verdictPanel.finish(), // or the history would take the mark back
      update,
    });
    this.#programPanel = new ProgramPanel(t, level, this.#draft, {
      onReplace: (text) => this.#replace(text),
      onCloseLink: () => this.#edit(() => this.#draft.showLinked(null)),
      update,
    });
    this.#verdictPanel = new VerdictPanel(t, this.#session, {
      onMove: () => {
        if (!this.#isStale) this.#editor.dropPick();
        update();
      },
      onToggle: () => {
        update();
        revealVerdict(this.#find(".verdict"));
      },
    });
    this.#help = new Help({ host, lang, update, course: context.address }, this.#work);
    this.#reportLesson = lessonReporter(context.emit, () => this.#lessonResult());
  }

  /** Starts the engine ahead of the first press. */
  preload() {
    return this.#session.preload();
  }

  /** Reports a level that was solved on an earlier visit. */
  reportIfSolved() {
    if (this.#work.held === null) return;
    this.#context.emit("klog-result", { state: RESULT_STATES.holds, lesson: this.#lessonResult() });
  }

  /** Stops whatever it is doing. */
  stop() {
    this.#session.controller.stop();
    this.#verdictPanel.finish();
  }

  /** The picture has come into view. */
  playOpening() {
    if (this.#draft.isStart) this.#verdictPanel.playOpening();
  }

  /** Shows the program in the page's address, if there is one. It does not run it. */
  openLink() {
    const linked = readShareLink(location.hash);
    if (linked === undefined) return;
    this.#isLinkBroken = linked === null;
    this.#draft.showLinked(linked);
    this.#session.openOn(this.#draft.text);
    this.#context.update();
  }

  /**
   * Shows a place in the debrief, even before the level is solved.
   * @param {Element} target
   */
  revealInDebrief(target) {
    this.#isDebriefLinked = true;
    this.#context.update();
    requestAnimationFrame(() => {
      this.#find("details.debrief")?.setAttribute("open", "");
      target.scrollIntoView();
    });
  }

  render() {
    const t = this.#t;
    const { shown, controller } = this.#session;
    const isStale = this.#isStale;
    const isSolved = !isStale && shown.report?.verdict === "holds";
    this.#verdictPanel.sync();
    this.#reportLesson();
    return h("div", { class: "ui level" },
      h("div", { class: "writing" },
        h("slot", { name: "task" }),
        this.#programPanel.view(this.#editorView(),
          { isUnsaved: this.#work.isUnsaved, isLinkBroken: this.#isLinkBroken }),
        h("div", { class: "row presses" }, this.#help.buttonView(),
          button(t("workshop.judge"), () => this.#judge(), { class: !isSolved && "primary" }),
          h("span", { class: "note", role: "status" }, this.#pressNote),
          h("span", { class: "keys" }, t("workshop.keys"))),
        h("div", { class: "alert", role: "alert", hidden: !this.#alert },
          this.#alert, controller.state === "failed" && h("i", { mount: reveal })),
        this.#help.view(() => this.#replace(this.#level.solution)),
        h("slot", { name: "reference" })),
      this.#verdictPanel.view(
        { isStale, held: this.#work.held, isDebriefLinked: this.#isDebriefLinked }));
  }

  get #isStale() {
    const { source, report, run } = this.#session.shown;
    return !!(report ?? run) && source !== this.#draft.text;
  }

  get #alert() {
    return this.#session.controller.alert || this.#session.noWorkerNotice;
  }

  get #pressNote() {
    const { state, status, isBusy } = this.#session.controller;
    if (state === "stopped") return status;
    const needsEngine = !isBusy && !this.#draft.isStart && !this.#session.hasSearched;
    return needsEngine ? this.#context.downloadHint() : "";
  }

  #editorView() {
    const { report } = this.#session.shown;
    const row = this.#isStale ? undefined : this.#verdictPanel.markedRow;
    const mark = { line: row?.line ?? 0, isFault: row?.kind === "fault" || row?.kind === "error" };
    const errors = !this.#isStale && report?.verdict === "invalid" && report.line
      ? [{ line: report.line, message: report.details.join(" ") }] : [];
    return this.#editor.view(this.#draft.text, mark, errors);
  }

  /** @param {() => void} change alters the draft */
  #edit(change) {
    change();
    this.#verdictPanel.finish();
    this.#isLinkBroken = false;
    if (readShareLink(location.hash) !== undefined) { // or a reload would undo the change
      history.replaceState(history.state, "", withoutShare(location.href));
    }
    this.#context.update();
  }

  /** @param {string} text */
  #replace(text) {
    this.#editor.dropPick();
    this.#edit(() => this.#draft.replace(text));
    this.#find(".script")?.scrollIntoView({ block: "nearest" });
  }

  /** Somebody else's program gets its verdict, but does not count as the reader's work. */
  async #judge() {
    const { text, isLinked } = this.#draft;
    this.#editor.dropPick();
    this.#verdictPanel.finish();
    const judging = this.#session.judge(text);
    revealVerdict(this.#find(".verdict"));
    const verdict = await judging;
    if (!verdict || isLinked) return;
    const { report } = verdict;
    if (report.verdict === "holds") this.#work.keepHeld(text);
    this.#context.emit("klog-result",
      { state: RESULT_STATES[report.verdict], lesson: this.#lessonResult() });
    this.#context.update();
  }

  #lessonResult() {
    return { ...withoutSteps(), ...this.#help.report };
  }

  /** @type {(selector: string) => HTMLElement | null | undefined} */
  #find(selector) {
    return this.#context.host.shadowRoot?.querySelector(selector);
  }
}

/** @param {HTMLElement} marker */
const reveal = (marker) =>
  requestAnimationFrame(() => marker.parentElement?.scrollIntoView({ block: "nearest" }));

/**
 * On a phone, the verdict is below the window. Beside a long program, its head may be above it.
 * @param {HTMLElement | null | undefined} card
 */
function revealVerdict(card) {
  card?.scrollTo({ top: 0 });
  const { top = 0 } = card?.getBoundingClientRect() ?? {};
  if (top < 0 || top > window.innerHeight / 2) card?.scrollIntoView({ block: "start" });
}
