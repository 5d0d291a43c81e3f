// What a check has found.

import { onOneLine } from "../terminal.js";

/** @typedef {{ file: string, line: number }} Place */

/** @type {(count: number, noun: string) => string} */
export const counted = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;

export class Report {
  /** @param {(line: string) => void} print */
  constructor(print) {
    this.print = print;
    /** @type {Set<string>} a script may be checked as a file and as the src of a lesson */
    this.printed = new Set();
    /** @type {Set<string>} the subjects of noteOnce */
    this.noted = new Set();
    this.errors = 0;
    this.warnings = 0;
    this.checked = { "script": 0, "golden file": 0, "playground": 0, "incident": 0, "demo": 0,
      "quote": 0 };
  }

  /** @type {(place: Place, message: string) => void} */
  error(place, message) {
    if (this.add(place, message)) this.errors++;
  }

  /** @type {(place: Place, message: string) => void} */
  warn(place, message) {
    if (this.add(place, `warning: ${message}`)) this.warnings++;
  }

  /**
   * Prints what is no fault of the lesson, and so is not counted.
   * @type {(place: Place, message: string) => void}
   */
  note(place, message) {
    this.add(place, `note: ${message}`);
  }

  /**
   * Prints a note that would be the same for many files, at the first of them.
   * @type {(subject: string, place: Place, message: string) => void}
   */
  noteOnce(subject, place, message) {
    if (!this.noted.has(subject)) this.note(place, message);
    this.noted.add(subject);
  }

  /** @private @type {(place: Place, message: string) => boolean} */
  add({ file, line }, message) {
    const text = `${onOneLine(file)}:${line}: ${message}`;
    if (this.printed.has(text)) return false;
    this.printed.add(text);
    this.print(text);
    return true;
  }

  /** Returns the last line, or "" if nothing was checked. */
  summary() {
    const what = Object.entries(this.checked).filter(([, count]) => count > 0)
      .map(([noun, count]) => counted(count, noun)).join(", ");
    return what
      && `checked ${what}: ${counted(this.errors, "error")}, ${counted(this.warnings, "warning")}`;
  }
}
