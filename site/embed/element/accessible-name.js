// What a screen reader calls an element, so that several on one page can be told apart.

const HEADINGS = "h1, h2, h3, h4, h5, h6";

/**
 * Returns the text of the last heading before an element; "" if there is none.
 * @param {HTMLElement} host
 */
export function headingBefore(host) {
  const root = /** @type {Document | ShadowRoot} */ (host.getRootNode());
  const heading = [...root.querySelectorAll(HEADINGS)].findLast((each) =>
    host.compareDocumentPosition(each) === host.DOCUMENT_POSITION_PRECEDING);
  return heading?.textContent?.trim() ?? "";
}

/**
 * An incident may have its heading inside it.
 * @param {HTMLElement} host
 */
export function incidentName(host) {
  const slot = host.querySelector("[slot=heading]");
  const heading = slot?.querySelector(HEADINGS) ?? slot;
  return heading?.textContent?.trim() || headingBefore(host) || "Incident";
}
