// Presents one of the course's players on the whole screen.

import { lazySlide } from "../../ui/present/slide.js";

/** @import { KlogElement } from "../../embed/element.mjs" */

/** @param {KlogElement} host */
export async function toggleFullScreen(host) {
  if (document.fullscreenElement) return document.exitFullscreen();
  const [{ layout }, { scrollY }] = [host.dataset, window];
  const focus = (/** @type {string} */ selector) => /** @type {HTMLElement | null | undefined} */ (
    host.shadowRoot?.querySelector(selector))?.focus({ preventScroll: true });
  const slideLoaded = lazySlide.load().catch(() => {}); // the element shows the error
  host.onfullscreenchange = async () => {
    await slideLoaded;
    const isOn = document.fullscreenElement === host;
    if (isOn) delete host.dataset.layout;
    else if (layout) host.dataset.layout = layout;
    host.toggleAttribute("present", isOn);
    focus(isOn ? ".next-step" : ".full-screen");
    if (!isOn) requestAnimationFrame(() => window.scrollTo({ top: scrollY, behavior: "instant" }));
  };
  await host.requestFullscreen();
}
