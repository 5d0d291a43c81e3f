// What a screen reader calls an element, so that several on one page can be told apart.

/**
 * Returns the text of the last heading before an element; "" if there is none.
 * @param {HTMLElement} host
 */
export function headingBefore(host) {
  const root = /** @type {Document | ShadowRoot} */ (host.getRootNode());
  const heading = [...root.querySelectorAll("h1, h2, h3, h4, h5, h6")].findLast((each) =>
    host.compareDocumentPosition(each) === host.DOCUMENT_POSITION_PRECEDING);
  return heading?.textContent?.trim() ?? "";
}
