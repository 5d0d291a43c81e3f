// What a page in an iframe tells the page around it.

/** @import { KlogFrameMessage } from "../element.mjs" */

/**
 * Any page may frame this one, so a message has nothing that the reader has typed.
 * @param {KlogFrameMessage} message
 */
const tellParent = (message) => window.parent.postMessage(message, "*");

/** Posts the page's height, now and whenever it changes. */
export function postHeight() {
  const page = document.documentElement;
  const post = () =>
    tellParent({ type: "klog-height", height: Math.ceil(page.getBoundingClientRect().height) });
  new ResizeObserver(post).observe(page);
}

/**
 * Posts each result of the page's elements.
 * @param {(element: Element) => { page?: string, id?: string }} sourceOf tells them apart
 */
export function postResults(sourceOf = () => ({})) {
  document.addEventListener("klog-result", (/** @type {any} */ { target, detail }) => {
    const { state, lesson } = detail;
    tellParent({ type: "klog-result", state, ...lesson && { lesson }, ...sourceOf(target) });
  });
  document.addEventListener("klog-lesson", (/** @type {any} */ { target, detail }) =>
    tellParent({ type: "klog-lesson", lesson: detail, ...sourceOf(target) }));
}
