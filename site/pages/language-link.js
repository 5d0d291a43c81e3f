// The link to the other language leads to the same place, since both have the same ids.

const PLACES = "main :is(h2, h3, klog-playground)[id]:not(.fold:not([open]) > .part *)";

/** A reader who rests this long at a place is reading it. */
const READ_MS = 1000;
/** A reader who rests this much longer at the top did not scroll there just for the link. */
const TOP_MS = 9000;

/**
 * Makes the link follow where the reader is, or has just been: on a phone, the link is at the top
 * of the page.
 * @param {HTMLAnchorElement} link
 */
export function enableLanguageLink(link) {
  const page = link.getAttribute("href") ?? "";
  let read = location.hash;
  /** @type {ReturnType<typeof setTimeout>} */
  let resting;
  const rested = () => {
    const place = placeInView();
    if (place) read = place;
    else resting = setTimeout(() => void (read = ""), TOP_MS);
  };
  window.addEventListener("scroll", () => {
    clearTimeout(resting);
    resting = setTimeout(rested, READ_MS);
  }, { passive: true });
  const aim = () => link.setAttribute("href", page + (placeInView() || read));
  for (const type of ["pointerenter", "pointerdown", "focus", "keydown"]) {
    link.addEventListener(type, aim);
  }
}

/** Returns the fragment of the last place that starts in or above the window's top third, or "". */
function placeInView() {
  const last = [...document.querySelectorAll(PLACES)]
    .filter((place) => place.getBoundingClientRect().top <= window.innerHeight / 3).at(-1);
  return last && window.scrollY > 0 ? `#${last.id}` : "";
}
