// <klog-workshop>, on a level's page. The page has its text, and the starting program's runs.

import { postHeight } from "../../embed/iframe/frame-messages.js";
import { adoptStyles } from "../../embed/element/host-page.js";
import shellStyles from "../../ui/css/shell.css";
import { render } from "../../ui/base/dom.js";
import { languageOf } from "../../ui/base/i18n.js";
import { addressOf } from "../../ui/saved/address.js";
import { useFontOf } from "../../ui/stage/text.js";
import { views } from "../../ui/views.js";
import { Judge } from "../../ui/workshop/judge.js";
import styles from "../../ui/workshop/workshop.css";
import { Workshop } from "../../ui/workshop/workshop.js";
import { all, find } from "../dom.js";

/** @import { Level } from "../../ui/workshop/types.js" */
/** @import { Page } from "../course.js" */

/** In one column, the open lists would stand between the program and its verdict. */
const TWO_COLUMNS = "(width >= 62.5rem)";

/** @param {HTMLElement} host */
function lendToSlots(host) {
  for (const part of all("[data-slot]", host)) {
    part.slot = part.dataset.slot ?? "";
    host.append(part);
  }
  const hasRoom = window.matchMedia(TWO_COLUMNS).matches && window.parent === window;
  for (const list of all("[slot=reference] > details", host)) list.toggleAttribute("open", hasRoom);
  find(host, ".level-plain").remove();
}

/**
 * @param {Element} element
 * @param {() => void} callback
 */
function onceInView(element, callback) {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    observer.disconnect();
    callback();
  }, { threshold: 0.5 });
  observer.observe(element);
}

/**
 * A reader who follows a link of the debrief and comes back finds it open there again.
 * @param {HTMLElement} host
 * @param {(link: HTMLElement) => void} reveal
 */
function keepPlaceInDebrief(host, reveal) {
  const links = all("[slot=debrief] a:not([download])", host);
  for (const [debriefLink, link] of links.entries()) {
    link.addEventListener("click", () => {
      try {
        history.replaceState({ ...history.state, debriefLink }, "");
      } catch { /* some browsers forbid this for files */ }
    });
  }
  const followed = links[history.state?.debriefLink];
  if (!followed) return;
  followed.closest("details")?.setAttribute("open", "");
  reveal(followed);
}

/**
 * @param {HTMLElement} host
 * @param {Page} page
 */
export function enableWorkshop(host, { name, root: site, session, progress, downloadHint }) {
  /** @type {Level} */
  const level = JSON.parse(find(host, "script").textContent);
  const lang = languageOf(host);
  const root = host.attachShadow({ mode: "open" });
  const judge = new Judge({ level: level.name, lang }, session.loadEngine,
    navigator.hardwareConcurrency || 1);
  let isUpdateDue = false;

  function update() {
    if (isUpdateDue) return;
    isUpdateDue = true;
    queueMicrotask(() => {
      isUpdateDue = false;
      render(root, workshop.render());
    });
  }

  const create = () => new Workshop({
    host, lang, downloadHint, update,
    address: addressOf(host, { scope: site.pathname + name }),
    emit: (type, detail) => host.dispatchEvent(new CustomEvent(type, { detail, bubbles: true })),
  }, level, judge);

  function followLink() {
    workshop.openLink();
    const id = location.hash.replace(/^.*#/, ""); // in the single file, the page comes before it
    const target = document.getElementById(id);
    if (target?.closest("[slot=debrief]")) workshop.revealInDebrief(target);
  }

  lendToSlots(host);
  adoptStyles(root, [shellStyles, views.styles, styles]);
  useFontOf(host);
  let workshop = create();
  followLink();
  keepPlaceInDebrief(host, (link) => workshop.revealInDebrief(link));
  render(root, workshop.render());
  const opening = root.querySelector(".player-stage");
  if (opening) onceInView(opening, () => workshop.playOpening());
  if (!downloadHint()) void workshop.preload();

  host.addEventListener("klog-result", (/** @type {any} */ { detail }) => {
    if (detail.state === "solved") progress.keepSolved(name);
  });
  progress.onClear(() => {
    workshop.stop();
    workshop = create();
    update();
  });
  window.addEventListener("hashchange", followLink);
  // The single file shows another page by replacing the body.
  const leaving = new MutationObserver(() => {
    if (host.isConnected) return;
    leaving.disconnect();
    workshop.stop();
    judge.stop();
  });
  leaving.observe(document.documentElement, { childList: true });
  if (window.parent !== window) {
    postHeight();
    workshop.reportIfSolved();
  }
}
