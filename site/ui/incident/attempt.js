// What the reader has done in an incident. It is kept in local storage, and reported to the page.

import { Results } from "../playground/results.js";
import { read, tryWrite } from "../saved/storage.js";
import { editOf, excludes, hasEdit, labelText } from "./markup.js";

/** @import { Incident } from "./incident.js" */
/** @import { Change, Choice } from "./markup.js" */

/**
 * Returns an empty object if nothing is stored, or if it is damaged.
 * @param {string} key
 * @returns {Record<string, unknown>}
 */
function readStored(key) {
  try {
    return JSON.parse(read(key) ?? "") ?? {};
  } catch {
    return {};
  }
}

/** @type {(value: unknown) => unknown[]} */
const asList = (value) => Array.isArray(value) ? value : [];
/** @type {(value: unknown) => number} */
const asCount = (value) => Number.isInteger(value) ? Math.max(0, Number(value)) : 0;

/**
 * A choice is stored as its edit. An author can therefore reorder, add and translate choices, and
 * one whose edit has changed is forgotten.
 */
export class Attempt {
  /**
   * @param {string} key in local storage
   * @param {Change[]} changes
   */
  constructor(key, changes) {
    this.key = key;
    this.changes = changes;
    const stored = readStored(key);
    /** The selected choices that have an edit, in the order of their changes. */
    this.chosen = this.find(asList(stored.chosen));
    const fix = this.find(asList(stored.fix));
    /** The choices that last solved the incident, unless one of them no longer exists. */
    this.fix = fix.length === asList(stored.fix).length ? fix : [];
    this.replays = asCount(stored.replays);
    this.hintsShown = asCount(stored.hintsShown);
    /** @type {Choice[]} those that the last choice has put back, because they conflict with it */
    this.displaced = [];
  }

  /**
   * Returns the choices that have these edits, at most one for each change.
   * @private
   * @param {unknown[]} edits
   */
  find(edits) {
    return this.changes.flatMap(({ choices }) =>
      choices.filter(hasEdit).find((choice) => edits.includes(editOf(choice))) ?? []);
  }

  /**
   * @param {Change} change
   * @param {Choice} choice
   */
  choose(change, choice) {
    const others = this.chosen.filter((each) => !change.choices.includes(each));
    this.displaced = others.filter((each) => excludes(each, choice) || excludes(choice, each));
    const kept = others.filter((each) => !this.displaced.includes(each));
    this.chosen = this.find([...kept, choice].map(editOf));
    this.save();
  }

  /**
   * Reports whether exactly these choices are selected.
   * @param {Choice[]} choices
   */
  hasChosen(choices) {
    const { chosen } = this;
    return choices.length === chosen.length && choices.every((each) => chosen.includes(each));
  }

  putAllBack() {
    this.chosen = [];
    this.displaced = [];
    this.save();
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

  /** The number of replays stays, because a teacher's page counts them. */
  reset() {
    this.fix = [];
    this.hintsShown = 0;
    this.putAllBack();
  }

  save() {
    const { key, chosen, fix, replays, hintsShown } = this;
    const stored = { chosen: chosen.map(editOf), fix: fix.map(editOf), replays, hintsShown };
    tryWrite(key, JSON.stringify(stored));
  }
}

/** Adds the replays and their changes to an exercise's results. */
export class IncidentResults extends Results {
  /** @override */
  recordHelp() {
    const { attempt, exercise } = /** @type {Incident} */ (this.playground);
    super.recordHelp();
    attempt.hintsShown = exercise.hintsShown;
    attempt.save();
  }

  /** @override */
  current() {
    const { attempt, lastReplay } = /** @type {Incident} */ (this.playground);
    const changes = attempt.changesMadeBy(lastReplay?.chosen ?? []).map(({ change, from, to }) =>
      ({ label: labelText(change.label), from: from.label.text, to: to.label.text }));
    return { ...super.current(), replays: attempt.replays, changes };
  }
}
