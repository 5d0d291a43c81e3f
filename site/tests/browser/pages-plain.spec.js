// Scripts are off: everything but the running is in the HTML, to be read. The page is looked at
// once, by one function called in it: what waits for something waits for ever in a Firefox whose
// scripts are off.

import { expect } from "@playwright/test";

import { golden } from "../support/dist.js";
import { pages } from "../support/pages.js";
import { test } from "../support/seen.js";
import { isExhaustive } from "../support/tier.js";

const printed = ["03-produce.txt", "07-idem.txt", "recovery.txt"]
  .map((name) => golden(name).toString()).join("\n").split("\n");

/**
 * Called in the page: what is missing there.
 * @param {string[]} goldenLines
 */
function missing(goldenLines) {
  /** @type {string[]} */
  const faults = [];
  const all = (/** @type {string} */ selector, /** @type {ParentNode} */ below = document) =>
    [...below.querySelectorAll(selector)];
  const isSeen = (/** @type {Element} */ element) => {
    const range = document.createRange(); // a row of a table may have no box of its own
    range.selectNodeContents(element);
    return range.getClientRects().length > 0
      && getComputedStyle(element).visibility === "visible";
  };
  const near = (/** @type {Element} */ element) =>
    `<${element.tagName.toLowerCase()} class="${element.getAttribute("class") ?? ""}"> `
    + `“${(element.textContent ?? "").trim().slice(0, 60)}”`;
  /** @type {(elements: Element[], least: number, what: string) => void} */
  const want = (elements, least, what) => {
    if (elements.length < least) faults.push(`${elements.length} of ${least}: ${what}`);
    for (const element of elements) {
      const isEmpty = (element.textContent ?? "").trim() === "";
      if (isEmpty || !isSeen(element)) faults.push(`not to be read: ${what}: ${near(element)}`);
    }
  };
  for (const details of all("details")) {
    if (details.querySelector("summary") === null) faults.push(`no summary: ${near(details)}`);
    details.setAttribute("open", ""); // as pressing it does, without any script of the page's
  }
  const outputs = all("klog-demo pre");
  want(outputs, all("klog-demo").length, "golden output");
  if (document.documentElement.lang === "th") {
    for (const line of outputs.flatMap(({ textContent }) => textContent.split("\n"))) {
      if (!goldenLines.includes(line)) faults.push(`no golden line: ${line}`);
    }
  }
  // These slots are read in .exercise-help and .incident-plain, which repeat them.
  const repeated = "[slot=hint], [slot=explanation], [slot=goal], [slot=change], [slot=onward]";
  const notHelp = `:not(${repeated}, :is(${repeated}) *)`;
  for (const playground of all("klog-playground")) {
    want(all(`:is(p, pre)${notHelp}`, playground), 1, "a playground's fallback");
  }
  const answers = all("[slot=hint], klog-playground:has([slot=explanation])");
  want(all(".exercise-help details, .spoiler"), answers.length, "the help");
  want(all(".incident-plain pre"), 3 * all("[slot=alert]").length, "an incident's evidence");
  for (const guide of all("ol.guide")) {
    want(all(".guide-label", guide), guide.children.length, "a guide's steps");
    if (getComputedStyle(guide).listStyleType !== "decimal") faults.push("steps without numbers");
  }
  if (outputs.length > 0) want(all("noscript .no-script").slice(0, 1), 1, "that scripts are off");
  if (all(".script-notice").some(isSeen)) faults.push("the host is blamed for it");
  if (all(".when-finished").some(isSeen)) faults.push("a part is called finished");
  const prose = `main :is(h1, h2, h3), main p:not(.script-notice, [data-tab] *)${notHelp}`;
  want(all(`:is(${prose}):not(.when-finished *)`), 2, "headings and prose");
  for (const tab of all(".program-tabs input")) {
    tab.click();
    want(all(`[data-tab=${tab.value}] :is(p, pre)`, tab.closest(".program")), 2, "a tab of code");
  }
  for (const picture of all("figure.picture")) {
    const steps = all(".picture-steps li", picture);
    want(steps, 3, "a picture's steps");
    want(all("figcaption", picture), 1, "a picture's question");
    want(all("svg text", picture), 3, "a picture's texts");
    const said = picture.querySelector(".picture-said")?.textContent ?? "";
    if (said !== steps.at(-1)?.textContent) faults.push(`not its last step: ${near(picture)}`);
  }
  for (const quiz of all("section.quiz")) {
    const { length } = all(".quiz-answer", quiz);
    for (const part of [".quiz-text", ".quiz-mark", ".quiz-feedback"]) {
      want(all(part, quiz), Math.max(2, length), `a quiz's ${part}`);
    }
  }
  for (const predict of all("section.predict")) {
    want(all(".predict-value strong", predict), 1, "the answer to be guessed");
    want(all(".predict-answer p", predict), 2, "why it is that");
  }
  for (const http of all("section.http")) {
    want(all("details tbody :is(th, td)", http), 24, "the answers' table");
  }
  for (const field of all("main button, main input:not(.program-tabs *)")) {
    const { width } = field.getBoundingClientRect();
    if (width > 0) faults.push(`does nothing: ${near(field)}`);
  }
  return faults;
}

test("every page is all there without scripts", async ({ look, site }) => {
  const page = await look({ noScripts: true });
  for (const { path } of pages.filter(({ lang }) => isExhaustive || lang === "th")) {
    await page.goto(site.url + path);
    expect.soft(await page.evaluate(missing, printed), `/${path}`).toEqual([]);
  }
});
