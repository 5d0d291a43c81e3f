// An element's properties, each of which reflects an attribute. A getter never throws: a wrong
// value is reported when the element runs.

import { attributeOf } from "../../ui/base/attributes.js";
import { setup } from "../load/session.js";

/** @typedef {(text: string | null, host: HTMLElement) => unknown} Parser */

/** A run takes hundredths of a second; one that takes this long will never end. */
const TIMEOUT_MS = 30_000;

/** @type {Parser} */
export const text = (value) => value;
/** @type {Parser} */
export const boolean = (value) => value !== null && value !== "false";
/** @type {(...names: string[]) => Parser} the first name is the default */
export const oneOf = (...names) => (value) =>
  names.find((name) => name === value?.toLowerCase()) ?? names[0];
/** @type {(suffix: string, fallback: () => string | null) => Parser} */
const url = (suffix, fallback) => (value, { baseURI }) => {
  try {
    const { href } = new URL(`${value}${value?.endsWith(suffix) ? "" : suffix}`, baseURI);
    if (value && /^(https?|file):/.test(href)) return href;
  } catch { /* not a URL */ }
  return fallback();
};

/**
 * The properties that all elements have.
 * @satisfies {Record<string, Parser>}
 */
export const SHARED_PARSERS = {
  loading: oneOf("click", "lazy", "eager"),
  timeout: (value) => /^\d+$/.test(value ?? "") ? Number(value) : TIMEOUT_MS,
  theme: oneOf("auto", "light", "dark"),
  base: url("/", () => setup.home),
  workerUrl: url("", () => null),
};

/**
 * Defines a property for each parser.
 * @param {object} prototype
 * @param {Record<string, Parser>} parsers
 */
export function reflect(prototype, parsers) {
  for (const [name, parse] of Object.entries(parsers)) {
    const attribute = attributeOf(name);
    // React sets a property if the element has one, and otherwise drops an attribute that is
    // {false}. So "truncate-tail" is a property too.
    for (const property of new Set([name, attribute])) {
      Object.defineProperty(prototype, property, {
        configurable: true,
        enumerable: property === name,
        get() {
          return parse(this.getAttribute(attribute), this);
        },
        set(value) {
          if (value === null || value === undefined) this.removeAttribute(attribute);
          else this.setAttribute(attribute, `${value}`);
        },
      });
    }
  }
}

/**
 * Sets the properties again that a page has set before the element's class was defined.
 * @param {object} host
 */
export function upgradeProperties(host) {
  for (const [name, value] of Object.entries(host)) {
    Reflect.deleteProperty(host, name);
    // A router's `node.src = node.src` assigns undefined, and must not remove the attribute.
    if (value !== undefined) Reflect.set(host, name, value);
  }
}
