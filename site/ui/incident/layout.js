// Arranges an incident: its alert and goals, the picture and the evidence, and then the changes.
// Once it is solved, the debrief takes the place of the alert and the changes.

import { Disclosure, button, notSavedView } from "../base/controls.js";
import { h } from "../base/dom.js";
import { EmbedPanel } from "../embed-this/panel.js";
import { asWritten } from "../source/writing.js";
import { icon } from "../stage/shapes.js";
import { areSameChoices } from "./attempt.js";
import { changesView } from "./changes.js";
import { choiceNames } from "./choice-text.js";
import { explanationView, resultView, takeAwayView } from "./debrief.js";
import { testBarView } from "./test-bar.js";

/** @import { Child, VNode } from "../base/dom.js" */
/** @import { Context, RecordedRun, Translate } from "../types.js" */
/** @import { Choice, IncidentSource } from "./markup.js" */
/** @import { IncidentSession, Replay } from "./session.js" */

/**
 * @typedef {object} Parts
 * @property {Translate} t
 * @property {Context} context
 * @property {import("../source/source.js").Source} source
 * @property {IncidentSource} markup
 * @property {{ isUnsaved: boolean }} work
 * @property {import("./attempt.js").Attempt} attempt
 * @property {IncidentSession} session
 * @property {import("../widget/hints.js").Hints} hints
 * @property {import("../player/player.js").Player} player
 * @property {{ view(): Child }} runBar
 * @property {{ view(): Child }} evidence
 * @property {{ view(): Child }} goals
 * @property {() => string[]} effect what the last replay has changed in the run
 */

export class IncidentLayout {
  #parts;
  #panels;
  /** The reader has asked for a replay, and waits for it. */
  #isWaiting = false;
  /** The reader has asked for a replay without changing anything. */
  #lacksChange = false;

  /** @param {Parts} parts */
  constructor(parts) {
    const { update } = parts.context;
    this.#parts = parts;
    this.#panels = { scriptPanel: new Disclosure(update), embedPanel: new EmbedPanel(update) };
  }

  /** @returns {VNode} */
  render() {
    const parts = this.#parts;
    const { t, context, markup, player, runBar, evidence, goals } = parts;
    const { lastReplay, isSolved, timing, shown, original } = parts.session;
    const isStale = !isSolved && timing === "untested";
    const showEvidence = () => this.#reveal("[role=tab][aria-selected=true]", ".evidence");
    const hasResult = isSolved || lastReplay !== null;
    player.prepare({ empty: this.#emptyStage() });
    return h("div", { class: isSolved ? "incident is-solved" : "incident" },
      h("div", { class: "incident-columns" },
        h("div", { class: "incident-brief" },
          h("slot", { name: "heading" }),
          !isSolved && h("div", { class: "words incident-alert", part: "task" },
            asWritten(context, "alert", [markup.alert])),
          this.#resumingNote(),
          h("div", { "class": hasResult ? "card standing" : "standing", "data-stale": isStale },
            hasResult && resultView(parts),
            isSolved && this.#saveWarning(),
            (lastReplay || !isSolved) && goals.view(),
            isSolved && explanationView(parts, lastReplay)),
          !isSolved && button([t("incident.to-evidence"), icon("down", 14)], showEvidence,
            { class: "tool to-evidence", disabled: !player.recording })),
        h("div", { "class": "incident-scene", "data-fixed": isSolved && shown !== original },
          this.#runSwitch(),
          h("div", { class: "card" },
            h("div", { class: "player" }, player.surfaces.stage.view(),
              player.recording && runBar.view())),
          player.recording && h("div", { class: "card" }, evidence.view())),
        h("div", { class: "incident-actions", key: isSolved },
          isSolved ? this.#onwardView(lastReplay) : this.#actionsView())));
  }

  /** After a reload, the original shows until the saved fix's debrief is ready. */
  #resumingNote() {
    const { t, session, context: { controller } } = this.#parts;
    const isDue = session.unopenedFix && !this.#isWaiting;
    return isDue && controller.isBusy
      && h("p", { class: "resuming", role: "status" }, t("incident.resuming"));
  }

  /** Says why there is no picture yet. */
  #emptyStage() {
    const { t, session, context: { controller } } = this.#parts;
    if (controller.isBusy) return h("p", null, controller.status);
    const start = async () => {
      await session.open();
      this.#reveal(".run-bar > button", ".run-bar");
    };
    return button(t("play.start"), start);
  }

  /** Says which run the picture and the evidence show, and offers the other. */
  #runSwitch() {
    const { t, session } = this.#parts;
    const { original, lastReplay, shown } = session;
    if (!original || !lastReplay) return null;
    /** @type {(label: string, run: RecordedRun) => Child} */
    const option = (label, run) =>
      button(label, () => session.show(run), { "aria-pressed": run === shown });
    return h("div", { "class": "run-switch", "role": "group", "aria-label": t("incident.run") },
      option(t("incident.run.original"), original),
      option(t("incident.run.fix"), lastReplay.answer));
  }

  #actionsView() {
    const { t, attempt } = this.#parts;
    const fix = attempt.fixToResume;
    if (attempt.chosen.length > 0) this.#lacksChange = false;
    return [
      changesView(this.#parts),
      testBarView(this.#parts, {
        isWaiting: this.#isWaiting,
        lacksChange: this.#lacksChange,
        warning: this.#saveWarning(),
        test: () => this.#replay(),
        showChanges: () => this.#showChanges(),
      }),
      fix && this.#resumeButton(t("incident.resume"), fix),
      this.#otherSelectionsView(),
    ];
  }

  /** @type {(label: string, fix: Choice[]) => Child} */
  #resumeButton(label, fix) {
    const { session } = this.#parts;
    return button(label, () => this.#awaitResult(session.resume(fix)),
      { class: "tool", disabled: this.#isWaiting || session.percent !== null });
  }

  /**
   * Offers the reader's other fixes: earlier ones, and those from another tab or a file.
   * @param {Choice[]} chosen the fix that is shown
   */
  #otherFixesView(chosen) {
    const { t, attempt } = this.#parts;
    const others = attempt.fixes.filter((fix) => !areSameChoices(fix, chosen));
    return others.length > 0 && h("div", { class: "other-fixes" },
      h("b", null, t("incident.other-fixes")),
      others.map((fix) => this.#resumeButton(this.#nameOf(fix), fix)));
  }

  #otherSelectionsView() {
    const { t, context, attempt, attempt: { otherSelections } } = this.#parts;
    const select = (/** @type {Choice[]} */ chosen) => {
      attempt.select(chosen);
      context.update();
      this.#showChanges();
    };
    return otherSelections.length > 0 && h("div", { class: "other-fixes" },
      h("b", null, t("incident.other-choices")),
      otherSelections.map((chosen) =>
        button(this.#nameOf(chosen), () => select(chosen), { class: "tool" })));
  }

  /** @param {Choice[]} chosen */
  #nameOf(chosen) {
    return choiceNames(this.#parts.attempt, chosen).join("; ");
  }

  #saveWarning() {
    const { t, context, work } = this.#parts;
    return work.isUnsaved && notSavedView(t, { inCourse: context.course !== null });
  }

  /** @param {Replay | null} replay */
  #onwardView(replay) {
    const { t, session } = this.#parts;
    const tryAnother = () => {
      session.tryAnother();
      this.#showChanges();
    };
    return [
      h("slot", { name: "onward" }),
      button([icon("restart", 16), t("incident.try-another")], tryAnother,
        { class: "tool try-another" }),
      this.#otherFixesView(replay?.chosen ?? []),
      takeAwayView(this.#parts, replay, this.#panels),
    ];
  }

  #replay() {
    const { attempt, context } = this.#parts;
    this.#lacksChange = attempt.chosen.length === 0;
    context.update();
    if (this.#lacksChange) this.#showChanges();
    else if (attempt.isOverLimit) this.#reveal(".changes-note");
    else void this.#awaitResult(context.run());
  }

  #showChanges() {
    this.#reveal(".changes-head > b", ".changes", ".changes-head");
  }

  /**
   * Takes the reader to the result of a run. On a phone, that is far above the button.
   * @param {Promise<unknown>} run
   */
  async #awaitResult(run) {
    const { context } = this.#parts;
    this.#isWaiting = true;
    context.update();
    const result = await run;
    this.#isWaiting = false;
    context.update();
    if (result) this.#reveal(".replay-result", ".goals", ".to-evidence", ".replay-result");
  }

  /**
   * Moves the focus after the pending render, and scrolls as little as possible.
   * @param {string} focused a selector
   * @param {...string} scrolled selectors, of which the last wins if not all fit in the window
   */
  #reveal(focused, ...scrolled) {
    const root = this.#parts.context.host.shadowRoot;
    queueMicrotask(() => {
      /** @type {HTMLElement | null | undefined} */
      const target = root?.querySelector(focused);
      target?.focus({ preventScroll: true });
      for (const each of scrolled) root?.querySelector(each)?.scrollIntoView({ block: "nearest" });
    });
  }
}
