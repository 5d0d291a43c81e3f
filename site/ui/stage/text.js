// Measures text, so that a drawing can fit its labels before they are in the page.

const MAX_CACHED = 5000;
const ELLIPSIS = "…";

let family = 'system-ui, "Leelawadee UI", Thonburi, "Noto Sans Thai", sans-serif';
/** @type {CanvasRenderingContext2D | null | undefined} */
let canvas;
/** @type {Map<string, number>} */
const widths = new Map();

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
    width = canvas?.measureText(text).width ?? text.replace(/\p{M}/gu, "").length * size * 0.58;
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
