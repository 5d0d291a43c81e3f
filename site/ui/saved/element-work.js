// What the reader has done in one element: a script, guesses, hints, or an attempt at an incident.

import { checksum } from "../base/checksum.js";
import {
  attemptKey, elementKey, guessKey, heldKey, helpKey, lastModeKey, modeKey, placeKey,
} from "./keys.js";
import { adoptUnnamed, formerScript, gatherElement, gatherPlace, moveWork } from "./migrations.js";
import { addHelp, fixFields, parseAttempt, parseHelp } from "./records.js";
import { SavedScript } from "./script.js";
import { browserStore } from "./storage.js";

/** @import { Address } from "./address.js" */
/** @import { Identity } from "./migrations.js" */
/** @import { AttemptRecord, HelpRecord } from "./records.js" */
/** @import { Store } from "./storage.js" */

/**
 * @typedef {object} Lesson
 * @property {string} script
 * @property {string} goal
 * @property {string[]} controls
 * @property {string[]} views
 * @property {string[]} [published] the scripts that the page offers, such as a solution
 */

/** @type {(address: Address, lesson: Lesson) => string} */
const nameOf = ({ id }, { script, goal, controls, views }) =>
  id || checksum(JSON.stringify({ script, goal, expected: null, controls, views }));

/** @type {(address: Address, lesson: Lesson) => Identity} */
function identityOf(address, lesson) {
  const { script, goal } = lesson;
  return { key: elementKey(address.path, nameOf(address, lesson)),
    version: checksum(address.isCourse ? script : script + goal) };
}

/**
 * A goal's comments are its labels and its feedback, and rewording them makes no new lesson. This
 * may also cut a quoted "#", which is harmless: saved work is always judged again.
 * @param {string} goal
 */
const withoutComments = (goal) => goal.replace(/(^|[ \t]+)#.*/gm, "");

/** @type {(address: Address, lesson: Lesson) => Identity} */
const currentIdentity = (address, lesson) =>
  identityOf(address, { ...lesson, goal: withoutComments(lesson.goal) });

/**
 * Brings together what was saved on a lesson under another spelling of the path, or without an id.
 * @type {(store: Store, address: Address, lesson: Lesson) => void}
 */
function gatherWork(store, address, lesson) {
  if (address.isCourse) return;
  const { path, id, adoptsUnnamed } = address;
  gatherElement(store, path, nameOf(address, lesson));
  if (!adoptsUnnamed) return;
  const unnamed = nameOf({ ...address, id: "" }, lesson);
  gatherElement(store, path, unnamed);
  adoptUnnamed(store, elementKey(path, unnamed), elementKey(path, id));
}

/**
 * Gives a lesson the work that was saved on it under other keys, or while it had another script.
 * @param {Address} address
 * @param {Lesson} lesson
 * @param {string} formerText its script at that time
 */
export function adoptWork(address, lesson, formerText, store = browserStore) {
  const identity = currentIdentity(address, lesson);
  // Up to format version 5, an identity included the goal's comments.
  const goals = new Set([withoutComments(lesson.goal), lesson.goal]);
  for (const script of new Set([lesson.script, formerText])) {
    for (const goal of goals) {
      const former = { ...lesson, script, goal };
      gatherWork(store, address, former);
      moveWork(store, identityOf(address, former), identity);
    }
  }
}

export class ElementWork {
  #store;
  #key;
  #version;

  /**
   * @param {Address} address
   * @param {Lesson} lesson
   */
  constructor(address, lesson, store = browserStore) {
    adoptWork(address, lesson, formerScript(lesson.script), store);
    const identity = currentIdentity(address, lesson);
    const { path, route, place } = address;
    if (place) gatherPlace(store, path, place);
    this.#store = store;
    this.#key = identity.key;
    this.#version = identity.version;
    /** @readonly */
    this.isCourse = address.isCourse;
    /** @readonly */
    this.script = new SavedScript(store,
      { ...identity, route, placeKey: place ? placeKey(path, place) : "" }, lesson.published ?? []);
  }

  /** A save has failed, so a reload would lose some of this work. */
  get isUnsaved() {
    return this.#store.hasUnsaved(this.#key);
  }

  /** A solved script outlives a reload, and so must the help that led to it. */
  get help() {
    return parseHelp(this.#store.read(helpKey(this.#key, this.#version)));
  }

  /** @param {HelpRecord} help */
  addHelp(help) {
    this.#store.update(helpKey(this.#key, this.#version), (text) => addHelp(text, help));
  }

  /** In a level of the workshop: the last program that held, or null. */
  get held() {
    return this.#store.read(heldKey(this.#key));
  }

  /** @param {string} program */
  keepHeld(program) {
    this.#store.write(heldKey(this.#key), program);
  }

  /** On the playground page: the mode of the saved script, or null. */
  get lastMode() {
    return this.#store.read(lastModeKey(this.#key));
  }

  /** @param {string | null} mode */
  keepLastMode(mode) {
    this.#store.write(lastModeKey(this.#key), mode);
  }

  /**
   * On the playground page: the script that a mode opens with, or null.
   * @param {string} mode
   */
  scriptOf(mode) {
    return this.#store.read(modeKey(this.#key, mode));
  }

  /** @type {(mode: string, script: string | null) => void} */
  keepScriptOf(mode, script) {
    this.#store.write(modeKey(this.#key, mode), script);
  }

  get attempt() {
    return parseAttempt(this.#store.read(attemptKey(this.#key, this.#version)));
  }

  /** @param {(stored: AttemptRecord) => Partial<AttemptRecord>} change */
  updateAttempt(change) {
    this.#store.update(attemptKey(this.#key, this.#version), (text) => {
      const stored = parseAttempt(text);
      const changed = JSON.stringify({ ...stored, ...change(stored) });
      return changed === JSON.stringify(stored) ? text : changed;
    });
  }

  /** The attempts at the course's other scripts. An author's edit starts an incident afresh. */
  get earlierAttempts() {
    return this.#earlierAttemptKeys.map((key) => parseAttempt(this.#store.read(key)));
  }

  forgetEarlierFixes() {
    for (const key of this.#earlierAttemptKeys) {
      this.#store.update(key,
        (text) => JSON.stringify({ ...parseAttempt(text), ...fixFields([]) }));
    }
  }

  get #earlierAttemptKeys() {
    if (!this.isCourse) return [];
    const current = attemptKey(this.#key, this.#version);
    return this.#store.keys(attemptKey(this.#key, "")).filter((key) => key !== current);
  }

  /** @param {string} id of a question */
  guess(id) {
    const text = this.#store.read(guessKey(this.#key, id));
    return text === null ? null : Number(text);
  }

  /** @type {(id: string, choice: number) => void} */
  keepGuess(id, choice) {
    this.#store.write(guessKey(this.#key, id), String(choice));
  }
}
