// Boolean attributes. Their getters cannot wait for the engine, so this repeats its words for off.

/**
 * Reports whether a switch is on. Any other text counts as on, as for HTML's own attributes.
 * @param {string | null} text
 */
export const isOn = (text) => !/^(false|no|off|[0\u0e50])$/i.test(text?.trim() ?? "");
