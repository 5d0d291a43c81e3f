// What the reader has chosen and achieved in an incident.

import { distinct, fixFields, isEqual, selectionFields } from "../saved/records.js";
import { editOf, excludes, hasEdit } from "./markup.js";

/** @import { ElementWork } from "../saved/element-work.js" */
/** @import { Change, Choice, IncidentSource } from "./markup.js" */

/**
 * A choice is stored as its edit, so an author can reorder, add and translate choices. Each tab has
 * its own selection. Everything else is read from the saved work, which all tabs add to.
 */
export class Attempt {
  #work;
  #chosen;
  /** @type {Choice[]} */
  #displaced = [];
  /** @type {string[][]} the edits of each replay that has failed on this visit */
  #failed = [];

  /**
   * @param {ElementWork} work
   * @param {Pick<IncidentSource, "changes" | "maxChanges">} incident
   */
  constructor(work, { changes, maxChanges }) {
    /** @readonly */
    this.changes = changes;
    /** @readonly */
    this.maxChanges = maxChanges;
    this.#work = work;
    this.#chosen = this.#find(work.attempt.chosen);
  }

  /** The selected choices that have an edit, in the order of their changes. */
  get chosen() {
    return this.#chosen;
  }

  /** Those that the last choice has put back, because they conflict with it. */
  get displaced() {
    return this.#displaced;
  }

  /** The selection may exceed the limit, so that no choice is lost, but cannot be replayed then. */
  get isOverLimit() {
    return this.#chosen.length > this.maxChanges;
  }

  /** What has solved the incident and can still be replayed, the latest first. */
  get fixes() {
    return this.#findWhole(fixesIn(this.#work.attempt).filter((edits) => !this.#isOutdated(edits)));
  }

  /** The edits of each fix for another script, goal, limit or list of choices. They still count. */
  get earlierFixes() {
    const { attempt, earlierAttempts } = this.#work;
    const outdated = fixesIn(attempt).filter((edits) => this.#isOutdated(edits));
    return distinct([...outdated, ...earlierAttempts.flatMap(fixesIn)]);
  }

  /** The fix that leads back to the debrief. It is empty if there are only earlier fixes. */
  get fixToResume() {
    return this.fixes[0] ?? (this.earlierFixes.length > 0 ? [] : undefined);
  }

  get hasChosenFix() {
    return fixesIn(this.#work.attempt).some((fix) => areSameChoices(this.#find(fix), this.#chosen));
  }

  /** The selections of other tabs and of merged files, apart from the fixes among them. */
  get otherSelections() {
    const known = [this.#chosen, ...this.fixes];
    return this.#findWhole(this.#work.attempt.otherChosen)
      .filter((other) => !known.some((choices) => areSameChoices(choices, other)));
  }

  get replays() {
    const { attempt, earlierAttempts } = this.#work;
    return earlierAttempts.reduce((sum, { replays }) => sum + replays, attempt.replays);
  }

  /** The most hints that were open for another of the course's scripts. */
  get earlierHints() {
    return Math.max(0, ...this.#work.earlierAttempts.map(({ hintsShown }) => hintsShown));
  }

  get hintsShown() {
    return this.#work.attempt.hintsShown;
  }

  /** @type {(change: Change, choice: Choice) => void} */
  choose(change, choice) {
    const others = this.#chosen.filter((each) => !change.choices.includes(each));
    const displaced = others.filter((each) => excludes(each, choice) || excludes(choice, each));
    const kept = others.filter((each) => !displaced.includes(each));
    this.select(this.#find([...kept, choice].map(editOf)), displaced);
  }

  putAllBack() {
    this.select([]);
  }

  /**
   * Returns the changes that some choices make.
   * @param {Choice[]} chosen
   */
  changesMadeBy(chosen) {
    return this.changes.flatMap((change) => {
      const from = change.choices.find((choice) => !hasEdit(choice));
      const to = change.choices.find((choice) => chosen.includes(choice));
      return from && to ? [{ change, from, to }] : [];
    });
  }

  countReplay() {
    this.#work.updateAttempt(({ replays }) => ({ replays: replays + 1 }));
  }

  /**
   * Keeps choices that have met the goal as a fix. A fix that no longer meets it is dropped, but in
   * the course it becomes one of the earlier fixes.
   * @type {(chosen: Choice[], isSolved: boolean) => void}
   */
  keepVerdict(chosen, isSolved) {
    const edits = chosen.map(editOf);
    if (!isSolved && this.#work.isCourse) {
      this.#failed.push(edits);
      return;
    }
    this.#work.updateAttempt(({ fix, otherFixes }) => {
      const others = [fix, ...otherFixes].filter((other) => !areSameEdits(other, edits));
      return fixFields(isSolved ? [edits, ...others] : others);
    });
  }

  /** @param {number} count */
  keepHintsShown(count) {
    this.#work.updateAttempt(({ hintsShown }) => ({ hintsShown: Math.max(hintsShown, count) }));
  }

  /** The number of replays stays, because a teacher's page counts them. */
  reset() {
    this.putAllBack();
    this.#work.updateAttempt(() => ({ ...fixFields([]), otherChosen: [], hintsShown: 0 }));
    this.#work.forgetEarlierFixes();
  }

  /**
   * Replaces this tab's selection. One that another tab has saved meanwhile is kept beside it.
   * @type {(chosen: Choice[], displaced?: Choice[]) => void}
   */
  select(chosen, displaced = []) {
    const previous = this.#chosen;
    this.#chosen = chosen;
    this.#displaced = displaced;
    this.#work.updateAttempt((stored) => {
      const others = [stored.chosen, ...stored.otherChosen]
        .filter((edits) => !areSameChoices(this.#find(edits), previous));
      return selectionFields(chosen.map(editOf), others);
    });
  }

  /** @param {string[]} edits of a fix for this script */
  #isOutdated(edits) {
    const hasLostChoice = this.#find(edits).length < edits.length;
    return edits.length > this.maxChanges || hasLostChoice && this.#work.isCourse
      || this.#failed.some((failed) => areSameEdits(failed, edits));
  }

  /**
   * Returns the choices for each list of edits that all still exist.
   * @param {string[][]} lists
   */
  #findWhole(lists) {
    return lists.filter((edits) => edits.length > 0 && this.#find(edits).length === edits.length)
      .map((edits) => this.#find(edits));
  }

  /**
   * Returns the choices that have these edits, at most one for each change.
   * @param {string[]} edits
   */
  #find(edits) {
    return this.changes.flatMap(({ choices }) =>
      choices.filter(hasEdit).find((choice) => edits.includes(editOf(choice))) ?? []);
  }
}

/** @param {ElementWork["attempt"]} record */
const fixesIn = ({ fix, otherFixes }) => [fix, ...otherFixes].filter(({ length }) => length > 0);

/** @type {(a: string[], b: string[]) => boolean} */
const areSameEdits = (a, b) => isEqual([...a].sort(), [...b].sort());

/** @type {(a: Choice[], b: Choice[]) => boolean} */
export const areSameChoices = (a, b) =>
  a.length === b.length && a.every((choice) => b.includes(choice));
