// Attribute names and values.

/**
 * Reports whether a switch is on. Any other text counts as on, as for HTML's own attributes.
 * Getters cannot wait for the engine, so this repeats its spellings of off.
 * @param {string | null} text
 */
export const isOn = (text) => !/^(false|no|off|[0\u0e50])$/i.test(text?.trim() ?? "");

/**
 * Returns the attribute of a property: "truncate-tail" for "truncateTail".
 * @param {string} property
 */
export const attributeOf = (property) => property.replace(/[A-Z]/g, "-$&").toLowerCase();

/**
 * Resolves a URL against the page. An invalid one stays as it is, and fails when it is fetched.
 * @param {string} href
 */
export const absolute = (href) => Object.assign(document.createElement("a"), { href }).href;
