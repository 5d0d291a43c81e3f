// Reads the blocks of a Markdown page, line by line, as CommonMark specifies. It also knows the
// containers of MkDocs and Pandoc, and the directives of MyST. It reads no inline markup.

import { afterMarker, dedent, indentOf, isBlank, linesOf } from "./lines.js";
import { openContainer } from "./markdown-containers.js";
import { addFence, closesFence, openFence } from "./markdown-fences.js";
import { emptyStructure } from "./structure.js";

/** @import { Format } from "./formats.js" */
/** @import { Line, Span } from "./lines.js" */
/** @import { Container } from "./markdown-containers.js" */
/** @import { Fence } from "./markdown-fences.js" */
/** @import { Structure } from "./structure.js" */

/**
 * A block that holds no others. A block of HTML without `closer` ends at a blank line.
 * @typedef {{ kind: "paragraph", span: Span } | { kind: "html", span: Span, closer?: RegExp }
 *   | { kind: "indented", lines: Line[] } | { kind: "fence", fence: Fence }
 *   | { kind: "heading" | "rule", span: Span }} Leaf
 */

const FRONT_MATTER = /^---[ \t]*\n(?=[\w"'#-])[^]*?\n(?:---|\.\.\.)[ \t]*(?=\n|$)/;
const HEADING = /^#{1,6}([ \t]|$)/;
const RULE = /^([-*_])([ \t]*\1){2,}[ \t]*$/;
const UNDERLINE = /^(=+|-+)[ \t]*$/;
const LINK_DEFINITION = /^\[[^[\]^][^[\]]*\]:[ \t]*\S+([ \t]+("[^"]*"|'[^']*'|\(.*\)))?[ \t]*$/;

/** An opening tag that Markdown accepts. It shows any other as text. */
export const OPENING_TAG = String.raw`<[a-z][a-z\d-]*` +
  String.raw`(?:\s+[a-z_:][\w.:-]*(?:\s*=\s*(?:[^\s"'=<>\x60]+|'[^']*'|"[^"]*"))?)*\s*/?>`;
const LONE_TAG = new RegExp(String.raw`^(${OPENING_TAG}|</[a-z][a-z\d-]*\s*>)\s*$`, "i");
const BLOCK_TAG = new RegExp("^</?(address|article|aside|base|basefont|blockquote|body|caption|" +
  "center|col|colgroup|dd|details|dialog|dir|div|dl|dt|fieldset|figcaption|figure|footer|form|" +
  "frame|frameset|h[1-6]|head|header|hr|html|iframe|legend|li|link|main|menu|menuitem|nav|" +
  "noframes|ol|optgroup|option|p|param|search|section|summary|table|tbody|td|tfoot|th|thead|" +
  String.raw`title|tr|track|ul)(\s|/?>|$)`, "i");
/**
 * The HTML that continues after a blank line, and MDX's comment.
 * @type {[opener: RegExp, closer: RegExp][]}
 */
const VERBATIM = [
  [/^<(pre|script|style|textarea)(\s|>|$)/i, /<\/(pre|script|style|textarea)>/i], [/^<!--/, /-->/],
  [/^<\?/, /\?>/], [/^<![a-z]/i, />/], [/^<!\[CDATA\[/, /\]\]>/], [/^\{\/\*/, /\*\/\s*\}/],
];

/**
 * @param {string} text with \n at the end of each line
 * @param {Partial<Format>} format
 * @returns {Structure}
 */
export function readMarkdown(text, format) {
  const structure = emptyStructure();
  const start = FRONT_MATTER.exec(text)?.[0].length ?? 0;
  structure.frontMatter.end = start;
  new MarkdownReader(text, format, structure)
    .read(linesOf(text.slice(start).replace(/\n$/, ""), start));
  return structure;
}

export class MarkdownReader {
  /**
   * @param {string} text of the whole page
   * @param {Partial<Format>} format
   * @param {Structure} structure receives what is read
   */
  constructor(text, format, structure) {
    this.text = text;
    this.format = format;
    this.structure = structure;
    /** @private @type {Container[]} those that are open, outermost first */
    this.open = [];
    /** @private @type {Leaf | null} */
    this.leaf = null;
  }

  /** @param {Line[]} lines */
  read(lines) {
    for (const line of lines) {
      const rest = this.readLine(line);
      this.structure.syntax.push({ start: line.start, end: rest.start });
      for (const { span, series } of this.open) span.end = series.end = line.end;
    }
    this.closeLeaf();
  }

  /**
   * Reads the content of a directive, which is a document of its own.
   * @param {Line[]} lines
   */
  readNested(lines) {
    new MarkdownReader(this.text, this.format, this.structure).read(lines);
  }

  /**
   * @private
   * @param {Line} line
   * @returns {Line} the line without the margins of its containers
   */
  readLine(line) {
    let depth = 0;
    for (const container of this.open) {
      const rest = container.continueWith(line);
      if (!rest) break;
      line = rest;
      depth++;
    }
    if (depth === this.open.length && this.continueVerbatim(line)) return line;

    for (;;) {
      const interrupts = this.leaf?.kind === "paragraph" && depth === this.open.length;
      const { text } = dedent(line, 3);
      if (interrupts && UNDERLINE.test(text)) return this.endHeading(line);
      const opened = !RULE.test(text) && openContainer(line, this.format, interrupts);
      if (!opened) break;
      this.enter(opened.container, depth++);
      line = opened.rest;
    }
    this.readLeaf(line, depth);
    return line;
  }

  /**
   * Gives a line to the open block of code or HTML, and reports whether it took it.
   * @private
   * @param {Line} line
   */
  continueVerbatim(line) {
    const { leaf } = this;
    if (leaf?.kind === "fence") {
      leaf.fence.end = line.end;
      if (closesFence(leaf.fence, line, this.format)) this.closeLeaf();
      else leaf.fence.lines.push(dedent(line, leaf.fence.indent));
    } else if (leaf?.kind === "indented" && (isBlank(line) || indentOf(line) >= 4)) {
      leaf.lines.push(dedent(line, 4));
    } else if (leaf?.kind === "html" && (leaf.closer || !isBlank(line))) {
      const fence = !leaf.closer && openFence(line, this.format);
      if (fence) this.leaf = { kind: "fence", fence: { ...fence, isInHTML: true } };
      else leaf.span.end = line.end;
      if (leaf.closer?.test(line.text)) this.closeLeaf();
    } else {
      return false;
    }
    return true;
  }

  /**
   * Makes a heading of the open paragraph.
   * @private
   * @param {Line} underline
   */
  endHeading(underline) {
    if (this.leaf?.kind === "paragraph") {
      this.structure.containers.push({ start: this.leaf.span.start, end: underline.end });
    }
    this.closeLeaf();
    return underline;
  }

  /**
   * Opens a container. It joins the series of the one that it ends, if both are items of one list.
   * @private
   * @param {Container} container
   * @param {number} depth
   */
  enter(container, depth) {
    const previous = this.open[depth];
    this.closeFrom(depth);
    if (container.seriesKind && container.seriesKind === previous?.seriesKind) {
      container.series = previous.series;
    } else if (container.seriesKind) {
      this.structure.containers.push(container.series);
    }
    this.structure.containers.push(container.span);
    this.open.push(container);
  }

  /**
   * Reads a line that opens no further container.
   * @private
   * @param {Line} line
   * @param {number} depth how many of the open containers it continues
   */
  readLeaf(line, depth) {
    const paragraph = this.leaf?.kind === "paragraph" ? this.leaf.span : null;
    const leaf = isBlank(line) ? null : this.leafAt(line, paragraph !== null);
    if (paragraph && leaf?.kind === "paragraph") {
      paragraph.end = line.end; // even without the containers' margins
      return;
    }
    // An empty item ends at a blank line, but its list goes on.
    const keepsList = isBlank(line) && this.open[depth]?.seriesKind;
    this.closeFrom(keepsList ? depth + 1 : depth);
    if (leaf) this.openLeaf(leaf, line);
  }

  /**
   * @private
   * @param {Leaf} leaf
   * @param {Line} line its first
   */
  openLeaf(leaf, line) {
    const { paragraphs, htmlBlocks, containers, syntax } = this.structure;
    this.leaf = leaf;
    if (leaf.kind === "paragraph") {
      paragraphs.push(leaf.span);
      if (LINK_DEFINITION.test(line.text.trimStart())) syntax.push(line);
    } else if (leaf.kind === "heading") {
      paragraphs.push(leaf.span);
    } else if (leaf.kind === "html") {
      htmlBlocks.push(leaf.span);
      if (leaf.closer?.test(line.text)) this.closeLeaf();
    } else if (leaf.kind === "rule") { // an element without text
      containers.push(leaf.span);
      syntax.push(leaf.span);
    }
  }

  /**
   * Returns the block that a line begins.
   * @private
   * @param {Line} line
   * @param {boolean} isAfterParagraph
   * @returns {Leaf}
   */
  leafAt(line, isAfterParagraph) {
    const fence = openFence(line, this.format);
    if (fence) return { kind: "fence", fence };
    const { text, start, end } = afterMarker(line, "");
    const span = { start, end };
    if (indentOf(line) >= 4 && !this.format.isMDX) {
      return isAfterParagraph ? { kind: "paragraph", span }
        : { kind: "indented", lines: [dedent(line, 4)] };
    }
    if (HEADING.test(text)) return { kind: "heading", span };
    if (RULE.test(text)) return { kind: "rule", span };
    const closer = VERBATIM.find(([opener]) => opener.test(text))?.[1];
    if (closer) return { kind: "html", span, closer };
    const isHTML = BLOCK_TAG.test(text) || !isAfterParagraph && LONE_TAG.test(text);
    return isHTML ? { kind: "html", span } : { kind: "paragraph", span };
  }

  /**
   * @private
   * @param {number} depth how many containers stay open
   */
  closeFrom(depth) {
    this.closeLeaf();
    this.open.length = depth;
  }

  /** @private */
  closeLeaf() {
    const { leaf } = this;
    this.leaf = null;
    if (leaf?.kind === "fence") addFence(this, leaf.fence);
    if (leaf?.kind !== "indented") return;
    const lines = leaf.lines.slice(0, leaf.lines.findLastIndex((line) => !isBlank(line)) + 1);
    this.structure.codeBlocks.push({ start: lines[0]?.start ?? 0, end: lines.at(-1)?.end ?? 0,
      lines, kind: "indented", info: "", unread: "", isPlain: true, opening: null });
  }
}
