// What the reader has chosen and achieved in an incident.

import { fixFields, isEqual, selectionFields } from "../saved/records.js";
import { editOf, excludes, hasEdit } from "./markup.js";

/** @import { ElementWork } from "../saved/element-work.js" */
/** @import { Change, Choice } from "./markup.js" */

/**
 * A choice is stored as its edit, so an author can reorder, add and translate choices. Each tab has
 * its own selection. Everything else is read from the saved work, which all tabs add to.
 */
export class Attempt {
  #work;
  #chosen;
  /** @type {Choice[]} */
  #displaced = [];

  /**
   * @param {Pick<ElementWork, "attempt" | "updateAttempt">} work
   * @param {Change[]} changes
   */
  constructor(work, changes) {
    /** @readonly */
    this.changes = changes;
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

  /** What has solved the incident, the latest first, unless one of its choices no longer exists. */
  get fixes() {
    const { fix, otherFixes } = this.#work.attempt;
    return this.#findWhole([fix, ...otherFixes]);
  }

  /** The selections of other tabs and of merged files, apart from the fixes among them. */
  get otherSelections() {
    const known = [this.#chosen, ...this.fixes];
    return this.#findWhole(this.#work.attempt.otherChosen)
      .filter((other) => !known.some((choices) => areSameChoices(choices, other)));
  }

  get replays() {
    return this.#work.attempt.replays;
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
   * Keeps choices that have met the goal as a fix, and drops a fix that no longer meets it.
   * @type {(chosen: Choice[], isSolved: boolean) => void}
   */
  keepVerdict(chosen, isSolved) {
    const edits = chosen.map(editOf);
    this.#work.updateAttempt(({ fix, otherFixes }) => {
      const others = [fix, ...otherFixes]
        .filter((other) => !isEqual([...other].sort(), [...edits].sort()));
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

/** @type {(a: Choice[], b: Choice[]) => boolean} */
export const areSameChoices = (a, b) =>
  a.length === b.length && a.every((choice) => b.includes(choice));
