// Maps a line of a lesson's scripts back to the author's file.

import { normalizeLineEndings } from "../read/files.js";
import { descendants } from "../read/html.js";
import { lineAt } from "../read/page.js";

/** @import { Source } from "../../ui/source/source.js" */
/** @import { Page } from "./check.js" */
/** @import { Node } from "../read/html.js" */
/** @import { Place } from "./report.js" */

export class Places {
  /**
   * @param {Omit<Page, "format">} page
   * @param {Node} element
   * @param {Source} source
   * @param {string | undefined} scriptFile what src names
   */
  constructor(page, element, source, scriptFile) {
    this.page = page;
    this.element = element;
    this.source = source;
    this.scriptFile = scriptFile;
  }

  /**
   * Finds a line of an attribute or a slot.
   * @type {(name: string, text: string, line: number) => Place}
   */
  of(name, text, line) {
    const { page, element } = this;
    const child = descendants(element).find(({ tag, props }) =>
      name === "script" ? !props.slot && /^(pre|script)$/.test(tag) : props.slot === name);
    if (name in element.places || !child && "preset" in element.places) {
      const from = element.places[name] ?? element.places.preset ?? 0;
      return find(page, from, element.inside, text, line);
    }
    const { inside, end } = child ?? element;
    return find(page, inside, end, text, line);
  }

  /**
   * Finds a line of an attribute of a step, or of one of its choices.
   * @type {(index: number, attribute: string, text: string, line: number,
   *   choice?: number) => Place}
   */
  ofStep(index, attribute, text, line, choice = -1) {
    /** @type {(parent: Node, slot: string, nth: number) => Node} */
    const child = (parent, slot, nth) =>
      descendants(parent).filter(({ props }) => props.slot === slot)[nth] ?? parent;
    const node = child(child(this.element, "step", index), "choice", choice);
    return this.inAttribute(node, attribute, text, line);
  }

  /**
   * Finds a line of a child's attribute.
   * @type {(node: Node, attribute: string, text: string, line: number) => Place}
   */
  inAttribute({ places, start, inside }, attribute, text, line) {
    return find(this.page, places[attribute] ?? start, inside, text, line);
  }

  /**
   * Finds a line of the whole script: the setup, the starting script and the steps.
   * @param {number} line
   * @returns {Place}
   */
  inScript(line) {
    const { setup, script, start, steps } = this.source;
    let end = script.length;
    for (const [index, { run }] of [...steps.entries()].reverse()) {
      const first = lineAt(script, end -= run.length);
      if (line >= first) return this.ofStep(index, "data-run", run, line - first + 1);
    }
    const own = line - lineAt(script, setup.length) + 1;
    if (own < 1) return this.of("setup", setup, line);
    if (!this.scriptFile || "script" in this.element.props) return this.of("script", start, own);
    const text = normalizeLineEndings(this.source.fileText ?? "");
    return find({ file: this.scriptFile, text }, 0, text.length, start, own);
  }
}

/**
 * Looks for a script's lines in turn, between two offsets of a file. A line that is written with an
 * entity is not found, and gets the place of the one before it.
 * @param {Pick<Page, "file" | "text">} page
 * @param {number} from
 * @param {number} to
 * @param {string} script
 * @param {number} line
 */
function find({ file, text }, from, to, script, line) {
  const within = text.slice(0, to);
  let found = from;
  for (const each of script.split("\n").slice(0, line).map((one) => one.trim()).filter(Boolean)) {
    const index = within.indexOf(each, from);
    if (index >= 0) [found, from] = [index, index + each.length];
  }
  return { file, line: lineAt(text, found) };
}
