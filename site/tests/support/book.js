// The course's scenarios as an author would quote them: each transcript, cut into three blocks.

import { examples } from "./scenarios.js";

/**
 * Cuts a transcript between commands, into at most three blocks.
 * @param {string} transcript
 */
function blocksOf(transcript) {
  const steps = transcript.trimEnd().split(/\n\n(?=> )/);
  const cut = (/** @type {number} */ third) => Math.ceil(steps.length * third / 3);
  return [0, 1, 2].map((third) => steps.slice(cut(third), cut(third + 1)).join("\n\n"))
    .filter(Boolean);
}

export const chapters = examples.map(({ file, lang, script, golden }) => ({
  name: file.replace(/klog$/, lang),
  run: lang === "en" ? "klog play" : `klog play --lang ${lang}`,
  isKafkaMode: script.includes("mode=kafka"),
  blocks: blocksOf(String(golden)),
}));

/**
 * Changes the last digit that a command of a block has printed. It returns the block as it is if
 * there is none.
 * @param {string} block
 */
export function withChangedDigit(block) {
  const lines = block.split("\n");
  const at = lines.findLastIndex((line) => /^ .*\d/.test(line));
  const change = (/** @type {string} */ digit) => String((Number(digit) + 1) % 10);
  return at < 0 ? block : lines.with(at, lines[at].replace(/\d(?=\D*$)/, change)).join("\n");
}

/**
 * Returns the quotes of one scenario, as HTML.
 * @param {{ run: string, blocks: string[] }} chapter
 */
export const htmlOf = ({ run, blocks }) => blocks.map((block, i) =>
  `<pre><code>${block.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</code></pre>\n` +
  `<klog-quote${i === 0 ? ` run="${run}"` : ""}></klog-quote>\n`).join("");

/**
 * The same, as Markdown.
 * @param {{ run: string, blocks: string[] }} chapter
 */
export const markdownOf = ({ run, blocks }) => blocks.map((block, i) =>
  `\`\`\`text\n${block}\n\`\`\`\n\n<klog-quote${i === 0 ? ` run="${run}"` : ""}></klog-quote>\n`)
  .join("\n");
