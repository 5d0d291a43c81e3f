// Measures text, so that a drawing can fit its labels before they are in the page.

const MAX_CACHED = 5000;
const ELLIPSIS = "…";
/** A text that is too wide by up to this factor is condensed, and not cut. Fonts differ as much. */
export const SQUEEZE = 1.15;

let family = 'system-ui, "Leelawadee UI", Thonburi, "Noto Sans Thai", sans-serif';
/** @type {CanvasRenderingContext2D | null | undefined} */
let canvas;
/** @type {Map<string, number>} */
const widths = new Map();
/** @type {(text: string, weight: number) => number} in ems */
let estimate = (text) => text.replace(/\p{M}/gu, "").length * 0.58;

/**
 * Replaces the estimate that stands in for a canvas with one for a known font.
 * @param {typeof estimate} widthOf
 */
export function useEstimate(widthOf) {
  estimate = widthOf;
  widths.clear();
}

/**
 * Measures in the font of an element from now on, and reports whether that is another font.
 * @param {Element} element
 */
export function useFontOf(element) {
  const { fontFamily } = getComputedStyle(element);
  if (!fontFamily || fontFamily === family) return false;
  family = fontFamily;
  widths.clear();
  return true;
}

/**
 * Returns the width of a text in pixels. Without a canvas it is an estimate.
 * @param {string} text
 */
export function measure(text, size = 12, weight = 600) {
  const key = `${weight} ${size} ${text}`;
  let width = widths.get(key);
  if (width === undefined) {
    canvas ??= globalThis.document?.createElement("canvas").getContext("2d");
    if (canvas) canvas.font = `${weight} ${size}px ${family}`;
    width = canvas?.measureText(text).width ?? estimate(text, weight) * size;
    if (widths.size >= MAX_CACHED) widths.clear();
    widths.set(key, width);
  }
  return width;
}

/**
 * Shortens a text to a width, with an ellipsis. Combining marks stay with their letter.
 * @param {string} text
 * @param {number} max
 */
export function fit(text, max, size = 12, weight = 600) {
  if (measure(text, size, weight) <= max) return text;
  const letters = text.slice(0, 200).match(/\P{M}\p{M}*/gu) ?? [];
  const cut = (/** @type {number} */ n) => letters.slice(0, n).join("").trimEnd() + ELLIPSIS;
  let [fits, fails] = [-1, letters.length];
  while (fails - fits > 1) {
    const middle = (fits + fails) >> 1;
    if (measure(cut(middle), size, weight) <= max) fits = middle;
    else fails = middle;
  }
  return fits < 0 ? "" : cut(fits);
}

/**
 * Shortens a name, and keeps the part in which it differs from the most similar of some others.
 * @param {string} name
 * @param {string[]} others
 * @param {number} max
 */
export function fitAmong(name, others, max, size = 12, weight = 600) {
  const cut = fit(name, max, size, weight);
  if (cut === name) return name;
  const shared = Math.max(0, ...others.map((other) =>
    name.split("").findIndex((letter, i) => letter !== other[i])));
  if (shared === 0 || shared < cut.length - 1) return cut;
  const head = name.slice(0, shared).replace(/[-_.]?\d{0,3}$/, "");
  const tail = fit(name.slice(head.length), max * 0.6, size, weight);
  return fit(head + ELLIPSIS, max - measure(tail, size, weight), size, weight) + tail;
}
