// Messages from site/content/LANG/messages.

/** @import { Lang, Translate } from "../types.js" */

/** {name} groups a number's digits; {name,id} prints it as it is. */
const PLACEHOLDER = /\{(\w+)(,id)?\}/g;

/**
 * Groups digits in threes. Intl's first formatter would block the page for 20 ms.
 * @param {number | string} n
 */
export const commas = (n) => String(n).replace(/\B(?=(\d{3})+$)/g, ",");

/**
 * Returns the function that looks messages up. It returns "" for an unknown key.
 * @param {Lang} lang
 * @returns {Translate}
 */
export const translator = (lang) => (key, values = {}) =>
  (__KLOG_MESSAGES__[lang][key] ?? "").replace(PLACEHOLDER, (_, name, id) => {
    const value = Reflect.get(values, name) ?? "";
    return typeof value === "number" && !id ? commas(value) : String(value);
  });

/**
 * Adds the messages that another script has brought.
 * @param {typeof __KLOG_MESSAGES__} messages
 */
export function addMessages(messages) {
  for (const lang of /** @type {Lang[]} */ (Object.keys(messages))) {
    Object.assign(__KLOG_MESSAGES__[lang], messages[lang]);
  }
}

/**
 * Shortens the reader's input for quoting in a message.
 * @param {string} text
 */
export function shorten(text, limit = 60) {
  const characters = [...text.slice(0, 4 * limit)];
  return characters.length > limit ? `${characters.slice(0, limit).join("")}…` : text;
}

/**
 * Returns the language tag of an element, looking through shadow roots; "" if it has none.
 * @param {Element | undefined} element
 * @returns {string}
 */
export const languageTagOf = (element) => !element ? ""
  : element.closest("[lang]")?.getAttribute("lang")
    ?? languageTagOf(/** @type {ShadowRoot} */ (element.getRootNode()).host);

/** @type {(element: Element | undefined) => Lang} */
export const languageOf = (element) => /^th\b/i.test(languageTagOf(element)) ? "th" : "en";
