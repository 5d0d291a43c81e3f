// A demo's flags as an element's attributes set them, and as a command line.

import { specOf } from "../../runtime/demos.js";
import { attributeOf, isOn } from "../base/attributes.js";

/** @import { KlogDemoElement } from "../../embed/element.mjs" */
/** @import { Lang } from "../types.js" */

/** @typedef {Record<string, string | boolean>} Values flags, by their JSON names */

/**
 * Returns the flags that the attributes set. The others have their golden values.
 * @param {KlogDemoElement} host
 * @returns {Values}
 */
export function flagsOf(host) {
  return Object.fromEntries(specOf(host.demo).flags.map(({ json, isBool, golden }) => {
    const text = host.getAttribute(attributeOf(json)) ?? golden;
    return [json, isBool ? isOn(text) : text];
  }));
}

/**
 * Keeps whatever the reader has typed one word of a shell command.
 * @param {string} text
 */
const shellWord = (text) => /^[\w.+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

/**
 * Returns the command that prints the same output in a terminal, as a list of the command and its
 * flags. It leaves out the switches that are off, and the clock unless that was changed.
 * @param {string} demo
 * @param {Values} values
 * @param {Lang} lang
 */
export function commandParts(demo, values, lang) {
  const { commands, flags } = specOf(demo);
  const written = flags.flatMap(({ json, golden }) => {
    const value = values[json];
    if (value === false || json === "nowMs" && value === golden) return [];
    const flag = `--${attributeOf(json)}`;
    return value === true ? flag : `${flag} ${shellWord(`${value}`)}`;
  });
  return [`klog ${commands[0]}`, ...written, ...lang === "th" ? [] : [`--lang ${lang}`]];
}
