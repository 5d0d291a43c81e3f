// A page is laid out part by part: what fills the window first, then one more part in each frame.
// A whole chapter at once is one long task, in which a phone shows nothing and answers nothing.
//
// This script runs before the body is read, and needs no other: where it does not come, nothing
// is held back. Not content-visibility: its guessed heights move what is under a finger, and
// Chromium lays out every part with a field in it all the same.

const { dataset } = document.documentElement;
const unfolding = new AbortController();

/** Shows all that is left. */
function finish() {
  dataset.layout = "whole";
  unfolding.abort();
}

/** Shows the next part, and more while the window has room. */
function step() {
  if (unfolding.signal.aborted) return;
  const isFull = [...document.querySelectorAll(".part:not([data-shown])")].some((part) => {
    part.toggleAttribute("data-shown");
    return part.getBoundingClientRect().bottom > window.innerHeight;
  });
  if (isFull || document.readyState === "loading") window.requestAnimationFrame(step);
  else finish();
}

/**
 * Says whether somebody looks at the page from its top. To go to a fragment, or to where the reader
 * was before, a browser needs all of it; so does a page that measures its iframe at `load`.
 * A tab in the background is not drawn, and would never get further.
 */
function beginsAtTop() {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (
    performance.getEntriesByType("navigation"));
  // A fragment that names words to find (#:~:text=) is in the entry alone.
  return visit?.type === "navigate" && !(visit.name + location.hash).includes("#")
    && window.parent === window && !document.hidden;
}

if (beginsAtTop()) {
  dataset.layout = "partial";
  window.requestAnimationFrame(step);
  const first = { capture: true, signal: unfolding.signal };
  // A key or a link may lead anywhere.
  for (const moment of ["keydown", "click", "visibilitychange"]) {
    window.addEventListener(moment, finish, first);
  }
  window.addEventListener("hashchange", () => {
    finish();
    document.querySelector(":target")?.scrollIntoView();
  }, first);
} else finish();
