// The single file opens in Thai. This offers English to a reader whose browser is not in Thai.

import { preference } from "../../ui/saved/preferences.js";
import { find } from "../dom.js";

/** The language that the reader chose last, with the offer or with the header's link. */
const choice = preference("reading-language", location.pathname);

export const hasChosenEnglish = () => choice.get() === "en";

/**
 * Notes a choice on the page that is shown, and makes the offer if there has been none.
 * @param {HTMLTemplateElement} template of the offer
 */
export function offerEnglish(template) {
  /** @type {HTMLAnchorElement} */
  const link = find(document, "a.lang-switch");
  link.addEventListener("click", () => choice.set(link.hreflang));
  const isThaiBrowser = /^th\b/i.test(navigator.language);
  if (link.hreflang !== "en" || isThaiBrowser || choice.get() !== null) return;

  const offer = find(document.importNode(template.content, true), "aside");
  const main = find(document, "main");
  find(offer, "button[lang=en]").addEventListener("click", () => link.click());
  find(offer, "button[lang=th]").addEventListener("click", () => {
    choice.set("th");
    offer.remove();
    main.focus({ preventScroll: true });
  });
  main.prepend(offer);
}
