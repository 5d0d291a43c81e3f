// What a reader without a network gets for a file that was left out of the saved course.

import { UNSAVED_HEADER } from "../../runtime/fetch-file.js";
import { addressOf, course } from "./course.js";

/** Gateway Timeout, which is also what a cache answers for a file that it does not have. */
const STATUS = 504;

export const unsavedFile = () =>
  new Response(null, { status: STATUS, headers: { [UNSAVED_HEADER]: "1" } });

/** @param {string} text */
const escaped = (text) => text.replace(/[&<"]/g, (each) => `&#${each.charCodeAt(0)};`);

/**
 * Returns the page to offer in place of one that is not saved, and the key of its link's text.
 * @param {string} path
 * @param {"th" | "en" | "manual"} part that the page belongs to
 * @param {"th" | "en"} language of the text around the link
 */
function substitute(path, part, language) {
  if (part === "manual") return { to: language === "en" ? "en/" : "./", key: "read.course" };
  if (part === "en") return { to: path.slice("en/".length), key: "read.th" };
  return { to: `en/${path}`, key: "read.en" };
}

/**
 * Says in both languages that a page is not saved. It links to the page's translation, which is,
 * or from the manual to the course.
 * @param {string} path
 * @param {"th" | "en" | "manual"} part that the page belongs to
 */
export function unsavedPage(path, part) {
  const [lang, other] = /** @type {["th" | "en", "th" | "en"]} */ (
    part === "th" ? ["th", "en"] : ["en", "th"]);
  /** @type {(language: "th" | "en", key: string) => string} */
  const t = (language, key) => escaped(__KLOG_MESSAGES__[language][`page.unsaved.${key}`] ?? "");
  /** @type {(language: "th" | "en", tag: string) => string} */
  const section = (language, tag) => {
    const { to, key } = substitute(path, part, language);
    return `<section lang="${language}">
<${tag}>${t(language, "title")}</${tag}><p>${t(language, `missing.${part}`)}</p>
<p class="turn"><a href="${escaped(addressOf(to))}">${t(language, key)}</a></p>
</section>`;
  };
  const style = course.files.find(([name]) => /^assets\/page\..*css$/.test(name))?.[0] ?? "";
  return new Response(`<!DOCTYPE html><html lang="${lang}">
<meta name="viewport" content="width=device-width,initial-scale=1">
<meta name="color-scheme" content="light dark"><title>${t(lang, "title")} · kaen-log</title>
<link rel="stylesheet" href="${escaped(addressOf(style))}">
<body class="is-prose"><main><div class="part"><div class="words">
${section(lang, "h1")}${section(other, "h2")}</div></div></main>`,
  { status: STATUS, headers: { "content-type": "text/html; charset=utf-8" } });
}
