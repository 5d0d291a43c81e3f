// Reads the JSX in an MDX file as far as is needed to find what MDX 3 refuses in one element.
//
// MDX has two kinds of tag. On a line that has nothing but tags and expressions, a tag is a block.
// On any other line it is part of a paragraph, and has to be closed within that paragraph.
//
// It does not judge the rest of the page, whose syntax depends on the site's plugins, a lesson in a
// block quote, or what follows an expression with JSX. It does not know which names are defined.

import { Script } from "node:vm";

import { VOID } from "./html.js";

/** @import { Pitfall } from "../check/pitfalls.js" */
/** @typedef {{ name: string, start: number, end: number, kind: "open" | "close" | "empty" }} Tag */

const NAME = /[\p{ID_Start}$_][\p{ID_Continue}$-]*(?:[.:][\p{ID_Start}$_][\p{ID_Continue}$-]*)*/uy;
const QUOTED = /"[^"]*"|'[^']*'/y;
const SPACE = /\s*/y;
const INDENT = /[ \t]*/y;
const END_OF_LINE = /\n|$/y;
const FENCE = /`{3,}(?=[^`\n]*\n)|~{3,}/y;
const HEADING = /#{1,6}(?=\s)/y;
const LIST_MARK = /(?:[-*+]|\d{1,9}[.)])[ \t]+/y;
/** A number other than 1 cannot end a paragraph. */
const FIRST_LIST_MARK = /(?:[-*+]|1[.)])[ \t]+(?=\S)/y;
/** A blank line or a heading, which ends a paragraph even in the middle of a tag. */
const INTERRUPTION = /(?<=\n)[ \t]*(?:\n|#{1,6}[ \t])/;
/** The parts of a paragraph in which < and { mean nothing. */
const WORDS = new RegExp([
  /(`+)(?!`)(?:(?!\n[ \t]*(?:\n|```))[^])*?(?<!`)\1(?!`)|`+/, // a code span
  /\]\((?:<[^>\n]*>|[^\s)]*)(?: +"[^"\n]*")?\)|\]: *<[^>\n]*>(?=\n)/, // a link's destination
  /\$[^$<\n]+\$/, // a formula, if the site has a plugin for those
  /\\[^\n]?|<(?=\s)|[^\\`<{$\]\n]+|[$\]]/,
].map(({ source }) => source).join("|"), "y");
/** What MDX allows in an expression, but a plain script does not. */
const BEYOND_SCRIPTS = /<[\p{L}>]|\bawait\b|\bimport\.meta\b/u;

/** Ends the reading. It has no pitfall if this reader cannot tell what MDX would do. */
class Stop extends Error {
  /** @param {Pitfall} [pitfall] */
  constructor(pitfall) {
    super();
    this.pitfall = pitfall;
  }
}

/** @type {(offset: number, reason: string) => Stop} */
const refusal = (offset, reason) => new Stop({ offset, message: `MDX refuses ${reason}` });

/**
 * Returns the first thing that MDX refuses in the element at an offset, if there is one.
 * @param {string} text
 * @param {number} start
 * @param {{ allowsComments?: boolean }} [options] allowsComments: the site removes HTML's comments
 * @returns {Pitfall | undefined}
 */
export function mdxRefusal(text, start, { allowsComments = false } = {}) {
  try {
    new Reader(text, start, allowsComments).readElement();
    return undefined;
  } catch (error) {
    if (error instanceof Stop) return error.pitfall;
    throw error;
  }
}

/**
 * Reports whether a text is an expression, or only comments. It is compiled, and never run.
 * @param {string} code
 */
function isExpression(code) {
  try {
    new Script(`[${code}\n]`); // an array also accepts a spread, and nothing at all
    return true;
  } catch {
    return false;
  }
}

class Reader {
  /**
   * @param {string} text
   * @param {number} start
   * @param {boolean} allowsComments
   */
  constructor(text, start, allowsComments) {
    this.text = text;
    this.start = start;
    this.allowsComments = allowsComments;
    this.at = text.lastIndexOf("\n", start) + 1;
    /** @type {(Tag & { isInline: boolean })[]} the tags that are not closed yet */
    this.open = [];
    this.isDone = false;
  }

  /**
   * Moves past what a sticky pattern matches here, and returns that; or returns null.
   * @param {RegExp} pattern
   */
  take(pattern) {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text);
    if (found) this.at = pattern.lastIndex;
    return found && found[0];
  }

  readElement() {
    // Every line of a block quote begins with a mark, which this reader would take for text.
    if (/^\s*>/.test(this.text.slice(this.at, this.start))) return;
    while (!this.isDone && this.at < this.text.length) this.readLine();
    this.endParagraph();
  }

  readLine() {
    this.take(INDENT);
    if (!this.open.at(-1)?.isInline) this.take(LIST_MARK);
    else if (this.take(FIRST_LIST_MARK)) this.endParagraph();
    const fence = this.take(FENCE);
    const tags = fence ? [] : this.readBlockTags();
    if (tags) {
      this.endParagraph();
      if (fence) this.take(new RegExp(`[^]*?(?:\\n[ \\t]*${fence}+[ \\t]*(?=\\n)|$)`, "y"));
      for (const tag of tags) this.nest(tag, false);
    } else if (this.take(HEADING)) {
      this.endParagraph();
      this.readText();
      this.endParagraph();
    } else {
      if (this.text[this.at] === ">") this.endParagraph();
      this.readText();
    }
  }

  /** Reads a line that is blank or has only tags and expressions. For any other it returns null. */
  readBlockTags() {
    const from = this.at;
    /** @type {Tag[]} */
    const tags = [];
    while (this.take(END_OF_LINE) === null) {
      if (!/^(\{|<\S)/.test(this.text.slice(this.at, this.at + 2))) {
        this.at = from;
        return null;
      }
      tags.push(...this.readJSX());
      this.take(INDENT);
    }
    return tags;
  }

  readText() {
    while (!this.isDone && this.take(END_OF_LINE) === null) {
      if (this.take(WORDS) !== null) continue;
      const start = this.at;
      const tags = this.readJSX();
      const source = this.text.slice(start, this.at);
      const index = source.startsWith("<!--") ? -1 : source.search(INTERRUPTION);
      if (index >= 0) {
        throw refusal(start + index, "this line of a tag or an expression, because it ends the " +
          "paragraph: join it to the line above, or delete it");
      }
      for (const tag of tags) this.nest(tag, true);
    }
  }

  /** Reads an expression, a comment or a tag, and returns the tag. */
  readJSX() {
    const start = this.at;
    if (this.text[start] === "{") {
      this.readExpression();
      return [];
    }
    if (this.take(/<!--[^]*?-->/y)) {
      if (this.allowsComments) return [];
      throw refusal(start, "a comment of HTML: write {/* ... */}");
    }
    return [this.readTag()];
  }

  /** As in MDX, an expression ends at the first brace before which it is complete. */
  readExpression() {
    const { text, at: start } = this;
    for (let end = text.indexOf("}", start); end >= 0; end = text.indexOf("}", end + 1)) {
      if (!isExpression(text.slice(start + 1, end))) continue;
      this.at = end + 1;
      return;
    }
    const isClosed = text.includes("}", start);
    const code = text.slice(start, this.balancedEnd(start));
    if (isClosed && BEYOND_SCRIPTS.test(code)) throw new Stop();
    throw refusal(start, "a { that begins no JavaScript expression: write &#123;");
  }

  /**
   * Returns the offset of the brace that closes the one at an offset, or else the end of the text.
   * @param {number} start
   */
  balancedEnd(start) {
    let depth = 0;
    for (const { 0: brace, index } of this.text.slice(start).matchAll(/[{}]/g)) {
      depth += brace === "{" ? 1 : -1;
      if (depth === 0) return start + index;
    }
    return this.text.length;
  }

  /** @returns {Tag} */
  readTag() {
    const start = this.at;
    const isClosing = this.take(/<\/?\s*/y)?.includes("/");
    const name = this.take(NAME) ?? "";
    if (!name && this.text[this.at] !== ">") {
      throw refusal(start, "a < that begins no tag: write &lt;");
    }
    for (;;) {
      this.take(SPACE);
      const ending = this.take(/(?:\/\s*)?>/y);
      if (ending) {
        const kind = isClosing ? "close" : ending === ">" ? "open" : "empty";
        return { name, start, end: this.at, kind };
      }
      this.readAttribute(name);
    }
  }

  /** @param {string} tag */
  readAttribute(tag) {
    const start = this.at;
    if (this.text[start] === "{") return this.readExpression();
    const name = this.take(NAME);
    if (!name) {
      throw refusal(start, `${JSON.stringify(this.text[start] ?? "")} in the tag <${tag}>: ` +
        "correct the tag, or write &lt; if it is none");
    }
    if (!this.take(/\s*=\s*/y)) return undefined;
    if (this.text[this.at] === "{") return this.readExpression();
    if (this.take(QUOTED)) return undefined;
    throw refusal(start, `a value without quotes: write ${name}="..."`);
  }

  /**
   * Opens or closes an element. Tags before and after the one being read do not count.
   * @param {Tag} tag
   * @param {boolean} isInline it is part of a paragraph
   */
  nest(tag, isInline) {
    if (this.isDone || tag.start < this.start) return;
    if (tag.kind === "open") this.open.push({ ...tag, isInline });
    if (tag.kind === "close") this.close(tag, isInline);
    this.isDone = this.open.length === 0;
  }

  /**
   * @param {Tag} tag
   * @param {boolean} isInline
   */
  close({ name, start }, isInline) {
    const last = this.open.pop();
    if (last && last.name !== name) {
      if (!this.open.some((each) => each.name === name)) {
        throw refusal(start, `</${name}>, which closes nothing: delete it`);
      }
      throw unclosed(last);
    }
    if (isInline && !last?.isInline) {
      throw refusal(start, `</${name}> beside text, because its opening tag has none beside it: ` +
        "begin the text directly after the opening tag");
    }
  }

  endParagraph() {
    const last = this.open.at(-1);
    if (!last?.isInline) return;
    const isClosedLater = this.text.includes(`</${last.name}`, last.end);
    if (!isClosedLater) throw unclosed(last);
    throw refusal(last.start, `<${last.name}> beside text, because it is not closed in the same ` +
      "paragraph: put both its tags on one line, or each alone on a line");
  }
}

/** @param {Tag} tag */
const unclosed = ({ name, start }) => refusal(start, `<${name}> without a closing tag: ` +
  (VOID.has(name) ? `write <${name} />` : `add </${name}>`));
