// A diagram that the reader steps through. The page has its markup, in which each shape says in
// which steps it is visible.

/** @import { Translate } from "../../ui/types.js" */

/** The key that matches each button. */
const KEYS = ["Home", "ArrowLeft", "ArrowRight", "End"];

/**
 * Makes a picture's buttons work, and shows its first step.
 * @param {Translate} t
 * @param {Element} figure
 * @returns {(isPrinting: boolean) => void} shows the last step for printing, or goes back
 */
export function enableStepper(t, figure) {
  const one = (/** @type {string} */ selector) =>
    /** @type {HTMLElement} */ (figure.querySelector(selector));
  const sentences = figure.querySelectorAll(".picture-steps li");
  const buttons = figure.querySelectorAll("button");
  const steps = sentences.length;
  let current = 1;

  /** @param {number} step */
  function show(step) {
    for (const shape of one("svg").children) {
      const from = Number(shape.getAttribute("data-from") ?? 1);
      const to = Number(shape.getAttribute("data-to") ?? steps);
      shape.classList.toggle("off", step < from || step > to);
      shape.classList.toggle("came", step === from && from > 1);
    }
    one(".picture-place").textContent = t("picture.ui.step", { step, steps });
    one(".picture-said").textContent = sentences[step - 1]?.textContent ?? "";
    buttons.forEach((button, i) =>
      button.setAttribute("aria-disabled", `${step === (i < 2 ? 1 : steps)}`));
  }

  /** @param {number} index of the button */
  function go(index) {
    const step = [1, current - 1, current + 1, steps][index] ?? 0;
    if (step < 1 || step > steps || step === current) return;
    const isForward = step === current + 1; // only then do shapes move
    figure.removeAttribute("data-forward");
    show(current = step);
    reveal([...figure.querySelectorAll(`.came, [data-to="${step}"]`)], one("svg"),
      one(".picture-bar"));
    figure.toggleAttribute("data-forward", isForward);
  }

  buttons.forEach((button, i) => Object.assign(button, { disabled: false, onclick: () => go(i) }));
  one(".picture-buttons").onkeydown = (event) => {
    const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
    if (!KEYS.includes(key) || altKey || ctrlKey || metaKey || shiftKey) return;
    event.preventDefault();
    go(KEYS.indexOf(key));
  };
  show(current);
  return (isPrinting) => show(isPrinting ? steps : current);
}

/**
 * Scrolls a step's shapes into view, because a phone shows only part of a tall picture. If they do
 * not all fit, their top wins.
 * @param {Element[]} shapes
 * @param {HTMLElement} svg
 * @param {HTMLElement} bar covers the bottom of the window, unless it is beside the picture
 */
function reveal(shapes, svg, bar) {
  const box = (/** @type {Element} */ shape) => shape.getBoundingClientRect();
  const [lowest] = shapes.sort((a, b) => box(b).bottom - box(a).bottom);
  const [highest] = shapes.sort((a, b) => box(a).top - box(b).top);
  if (!lowest || !highest) return;
  const covered = box(bar).left < box(lowest).right
    ? bar.offsetHeight + parseFloat(getComputedStyle(bar).bottom) : 0;
  // A label's box is its font's whole line, which can reach beyond the picture. That part is empty.
  const above = Math.max(0, box(svg).top - box(highest).top);
  const below = Math.max(0, box(lowest).bottom - box(svg).bottom);
  // eslint-disable-next-line no-restricted-properties -- a strict CSP allows the CSSOM
  bar.closest("figure")?.style.setProperty("--reveal-margin", `${-above}px ${covered - below}px`);
  lowest.scrollIntoView({ block: "nearest" });
  highest.scrollIntoView({ block: box(highest).top < 0 ? "start" : "nearest" });
}
