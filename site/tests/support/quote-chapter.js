// A chapter in Markdown that quotes every section of two golden files, as an author would write it.

import { readFileSync } from "node:fs";

const PRODUCE = "klog produce-demo --dir data/orders-0 --acks 1 --batches 3 "
  + "--now-ms 1700000000000 --truncate-tail";
const IDEM = "klog idem-demo --pid 1000 --seq 7..9 --resend --now-ms 1700000000000";

/**
 * @typedef {object} Quote
 * @property {string[]} lines the lines of the code block
 * @property {string} [run] the tag's attribute
 * @property {string} [language] the fence's language; default: text
 * @property {string} [title] the block's title, if the generator has titles
 */

/**
 * How a generator's Markdown is written.
 * @typedef {object} Dialect
 * @property {(language: string, title?: string) => string} info returns a fence's info string
 * @property {(attributes: string) => string} [tag] returns what stands for the tag in the source
 */

/**
 * Returns the lines of each section of a golden file. Blank lines separate the sections.
 * @param {string} name
 */
function sectionsOf(name) {
  const file = new URL(`../../../engine/demo/golden/${name}`, import.meta.url);
  return readFileSync(file, "utf8").trimEnd().split("\n\n").map((section) => section.split("\n"));
}

const [frame, header, length, offsets, ...restOfProduce] = sectionsOf("03-produce.txt");
const [meanings, dedupWindow, resend, ...restOfIdem] = sectionsOf("07-idem.txt");

/** @type {Quote} */
const twoSections = { lines: [...length, "", ...offsets], title: "Lengths and offsets" };

/** @type {Quote[]} */
const produceQuotes = [
  { lines: frame, run: PRODUCE },
  // Every line of this half is indented, so it fails if a generator removes common indentation.
  { lines: frame.slice(Math.floor(frame.length / 2)) },
  { lines: header },
  twoSections,
  ...restOfProduce.map((lines) => ({ lines })),
];

/** @type {Quote[]} */
const idemQuotes = [
  { lines: [`$ ${IDEM}`, ...meanings], language: "console" },
  { lines: dedupWindow },
  { lines: [...dedupWindow.slice(0, 2), "…", ...dedupWindow.slice(-2)] },
  { lines: resend, run: IDEM },
  ...restOfIdem.map((lines) => ({ lines })),
];

export const quotes = [...produceQuotes, ...idemQuotes];

/** The index of each command's first quote. */
export const firstOfEachCommand = [0, produceQuotes.length];

const CORRECT_LINE = "log end offset สุดท้าย 9";

/**
 * The stale page's only change. It comes after a blank line, which a line number must count.
 * `quote` is an index into `quotes`, and `line` counts from 1 within that quote.
 */
export const change = {
  quote: quotes.indexOf(twoSections),
  line: twoSections.lines.indexOf(CORRECT_LINE) + 1,
  text: CORRECT_LINE.replace("9", "8"),
};

/** @param {string} attributes */
const htmlTag = (attributes) => `<klog-quote${attributes}></klog-quote>`;

/**
 * Returns the Markdown of the good page and of the stale one, by the page's name.
 * @param {Dialect} dialect
 */
export function chapters({ info, tag = htmlTag }) {
  const body = quotes.flatMap(({ lines, run, language = "text", title }, i) => [
    `This paragraph introduces quote ${i + 1}, and has \`inline code\` in it.`,
    [`\`\`\`${info(language, title)}`, ...lines, "```"].join("\n"),
    tag(run ? ` run="${run}"` : ""),
  ]).join("\n\n");
  const page = (/** @type {string} */ title) =>
    `---\ntitle: ${title}\n---\n\n${body}\n\nThis paragraph ends the chapter.\n`;
  return {
    good: page("Good chapter"),
    stale: page("Stale chapter").replace(CORRECT_LINE, change.text),
  };
}
