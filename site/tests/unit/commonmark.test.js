// The check's Markdown reader, compared with CommonMark's reference parser on the specification's
// examples.

import assert from "node:assert/strict";

import { findLessons } from "../../cli/read/page.js";
import { QuoteBlocks } from "../../cli/check/quote/quote-blocks.js";
import { ciTest } from "../support/tier.js";

const MARKDOWN = { isMarkdown: true, isCommonMark: true };
const TAG = "<klog-quote></klog-quote>";

/** The fast tier does not install these packages, so only a test that runs may load them. */
async function loadReference() {
  const { HtmlRenderer, Parser } = await import("commonmark");
  const { default: spec } = await import("commonmark-spec");
  return {
    examples: spec.tests.flatMap(({ markdown }) => variantsOf(markdown)),
    parse: (markdown) => new Parser().parse(markdown),
    render: (tree) => new HtmlRenderer().render(tree),
  };
}

/** An example as it is, in a list's item, and in a quotation. The arrow stands for a tab. */
function variantsOf(markdown) {
  const text = markdown.replaceAll("→", "\t");
  const behind = (margin) => text.replace(/^(?=[^])/gm, margin);
  return [text, `1. An item\n\n${behind("   ")}`, behind("> ")];
}

const textOf = ({ lines }) => lines.map(({ text }) => `${text}\n`).join("");

function codeBlocksOf(tree) {
  const blocks = [];
  const walker = tree.walker();
  for (let step; (step = walker.next());) {
    if (step.node.type === "code_block") blocks.push(step.node.literal);
  }
  return blocks;
}

/** Returns what a page's last tag quotes: a block's text, "warning", or "no block". */
function quotedIn(text, format) {
  const lessons = findLessons(text, format);
  const tag = lessons.quotes.at(-1);
  if (!tag) return "no block";
  try {
    const block = new QuoteBlocks({ text, format }, lessons).blockOf((key) => key, tag);
    return !block || block.unread ? "warning" : textOf(block).trimEnd();
  } catch (error) {
    assert.match(error.message, /^quote\.error\./);
    return "no block";
  }
}

ciTest("each code block is the reference parser's, or is marked as not read", async (t) => {
  const { examples, parse } = await loadReference();
  let [agreed, unread] = [0, 0];
  for (const markdown of examples) {
    const blocks = findLessons(markdown, MARKDOWN).structure.codeBlocks;
    const read = blocks.filter((block) => !block.unread);
    assert.deepEqual(read.map(textOf), codeBlocksOf(parse(markdown)), JSON.stringify(markdown));
    agreed += read.length;
    unread += blocks.length - read.length;
  }
  t.diagnostic(`${agreed} blocks agree, and ${unread} are not read`);
  assert.ok(agreed > 50 * unread, "nearly all blocks are read");
});

ciTest("a tag after an example quotes the block that it has in the rendered page", async (t) => {
  const { examples, parse, render } = await loadReference();
  const counts = { agreed: 0, warned: 0 };
  for (const example of examples.filter((each) => codeBlocksOf(parse(each)).length > 0)) {
    for (const tag of [TAG, `\n${TAG}`, `\n   ${TAG}`, `>\n> ${TAG}`]) {
      const markdown = `${example}${tag}\n`;
      const html = render(parse(markdown));
      const quoted = quotedIn(markdown, MARKDOWN);
      counts[quoted === "warning" ? "warned" : "agreed"]++;
      if (quoted !== "warning") assert.equal(quoted, quotedIn(html, {}), JSON.stringify(markdown));
    }
  }
  t.diagnostic(`${counts.agreed} quotes agree, and ${counts.warned} get a warning`);
  assert.ok(counts.agreed > 50 * counts.warned, "nearly all blocks are read");
});
