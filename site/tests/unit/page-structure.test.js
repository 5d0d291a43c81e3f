// The code blocks that the check reads in the dialects of Markdown, and in reStructuredText.

import assert from "node:assert/strict";
import { test } from "node:test";

import { readMarkdown } from "../../cli/read/markdown.js";
import { findLessons } from "../../cli/read/page.js";
import { QuoteBlocks } from "../../cli/check/quote/quote-blocks.js";
import { readRST } from "../../cli/read/rst.js";

const textsOf = ({ codeBlocks }) =>
  codeBlocks.map(({ lines }) => lines.map(({ text }) => text).join("\n"));

test("an indented block has CommonMark's margins", () => {
  for (const [markdown, blocks] of [
    ["# Title\n    a\n      b\n", ["a\n  b"]],
    ["Text\n    continues\n", []],
    ["- item\n\n    text\n\n       a\n", [" a"]],
    [">\t\ta\n", ["  a"]],
    ["1. ```\n   a\n\nText\n", ["a\n"]],
    ["---\nkey:\n\n    value\n---\n    a\n", ["a"]],
  ]) assert.deepEqual(textsOf(readMarkdown(markdown, {})), blocks, markdown);
});

test("prose that looks like the start of markup hides no quote", () => {
  const format = { isMarkdown: true, isCommonMark: true };
  const quoteBetween = (before, after) =>
    `${before}\n\n~~~\na\n~~~\n\n<klog-quote></klog-quote>\n\n${after}\n`;
  for (const text of [
    quoteBetween("Write <!-- to begin a comment,", "and --> to end it."),
    quoteBetween("## The <!-- syntax", "Text."),
    quoteBetween("While offset <hw, it waits.", "Text."),
    quoteBetween('- If a <b c="d', 'It is "e".'),
    quoteBetween("---", "---"),
    quoteBetween('---\ntitle: "<klog-quote>"\n...', "---"),
  ]) {
    const lessons = findLessons(text, format);
    const blocks = new QuoteBlocks({ text, format }, lessons);
    const codeBlocks = lessons.quotes.map((tag) => blocks.blockOf(String, tag));
    assert.deepEqual(textsOf({ codeBlocks }), ["a"], text);
  }
  for (const comment of [quoteBetween("<!--", "-->"), "A <!-- <klog-quote>\n--> comment."]) {
    assert.deepEqual(findLessons(comment, format).quotes, [], comment);
  }
});

test("MDX and MkDocs have their own rules for indentation", () => {
  const mdx = "    text\n\n     ```\n      a\n     ```";
  assert.deepEqual(textsOf(readMarkdown(mdx, { isMDX: true })), [" a"]);
  assert.deepEqual(textsOf(readMarkdown("- item\n\n        a", { isMkDocs: true })), ["a"]);
  assert.deepEqual(textsOf(readMarkdown("!!! note\n\n    text\n\n        a", {})), ["a"]);
});

test("a highlighter's markers are no part of a fence", () => {
  const lines = ["a // [!code highlight]", "# [!code word:b]", "b <!-- [!code ++] -->",
    "// highlight-start", "c /* [!code focus] [!code --] */", "d [!code x]"];
  assert.deepEqual(textsOf(readMarkdown(`~~~\n${lines.join("\n")}\n~~~`, {})),
    ["a\nb\nc\nd [!code x]"]);
});

test("MyST's options are no part of a block, and dedent applies", () => {
  for (const [options, block] of [
    ["", "  a\n   b"], [":linenos:\n", "  a\n   b"], [":dedent:\n\n", "a\n b"],
    [":dedent: 1\n", " a\n  b"], ["---\ncaption: x\ndedent: 2\n---\n", "a\n b"],
  ]) {
    for (const marks of ["```", ":::"]) {
      const markdown = `${marks}{code-block} text\n${options}  a\n   b\n${marks}\n`;
      assert.deepEqual(textsOf(readMarkdown(markdown, {})), [block], markdown);
    }
  }
});

test("in reStructuredText, an option marks where a block's own indentation begins", () => {
  for (const [options, block] of [
    ["", "a\n b"], ["   :dedent: 0\n", "  a\n   b"], ["   :caption: x\n      y\n", "  a\n   b"],
    ["   :dedent: 1\n", " a\n  b"], ["   :dedent:\n", "a\n b"],
  ]) {
    const rst = `.. code-block:: text\n${options}\n     a\n      b\n\nText.\n`;
    assert.deepEqual(textsOf(readRST(rst)), [block], rst);
  }
  const nested = "- It prints::\n\n    a\n\n  Text.\n\n.. note::\n\n   b";
  assert.deepEqual(textsOf(readRST(nested)), ["a"]);
});
