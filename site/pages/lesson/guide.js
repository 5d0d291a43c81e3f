// Turns a guide's numbered list into buttons that drive the playground beside it.

import { render } from "../../ui/base/dom.js";
import { Guide, guides } from "../../ui/guide/guide.js";
import { sliderItem } from "../../ui/guide/slider-item.js";
import { stepItems } from "../../ui/guide/step-list.js";
import { whatIfsOf } from "../../ui/guide/what-ifs.js";
import { markupOf } from "../../ui/source/markup.js";
import { all, find } from "../dom.js";
import { gunzip } from "./gunzip.js";

/** @import { KlogPlaygroundElement } from "../../embed/element.mjs" */
/** @import { StepWords } from "../../ui/guide/guide.js" */
/** @import { SliderWords } from "../../ui/guide/slider.js" */
/** @import { Page } from "../course.js" */

/**
 * @param {HTMLElement} item
 * @returns {StepWords}
 */
function wordsOf(item) {
  const contents = (/** @type {string} */ selector) =>
    all(selector, item).map((element) => markupOf(element).children);
  return { label: contents(".guide-label").flat(), intro: [], note: contents(".guide-note").flat(),
    question: contents(".guess-question").flat(), choices: contents(".guess li") };
}

/**
 * @param {HTMLElement} item
 * @returns {SliderWords}
 */
function sliderWordsOf(item) {
  return {
    label: markupOf(find(item, ".guide-label")).children,
    unit: find(item, ".slider-unit").textContent ?? "",
    notes: all("[data-values]", item).map((note) => ({
      values: JSON.parse(note.dataset.values ?? ""),
      words: [...markupOf(note).children, " "],
    })),
  };
}

/**
 * @param {HTMLElement} list
 * @param {Page} page
 */
export function enableGuide(list, { t, progress }) {
  const { player } = list.dataset;
  /** @type {KlogPlaygroundElement} */
  const host = find(document, `#${player}`);
  /** @type {HTMLDetailsElement | null} */
  const answer = document.querySelector(`.answer[data-player="${player}"]`);
  const words = all(":scope > li:not(.guide-slider)", list).map(wordsOf);
  const [slider] = all(".guide-slider", list);
  const guide = new Guide(JSON.parse(host.dataset.guide ?? ""), words, {
    load: (id) => progress.answer(`guess#${id}`),
    save: (id, choice) => progress.keepAnswer(`guess#${id}`, choice),
    isUnsaved: (id) => progress.isUnsaved(`guess#${id}`),
  }, update, slider && { words: sliderWordsOf(slider) });
  if (host.dataset.whatIfs) {
    const packed = Uint8Array.from(atob(host.dataset.whatIfs), (byte) => byte.charCodeAt(0));
    guide.addWhatIfs(gunzip(packed).then((transcripts) => whatIfsOf(guide, transcripts)));
  }
  let downloaded = "";

  function update() {
    render(list, [stepItems(t, guide, downloaded), sliderItem(t, guide, downloaded)]);
    list.toggleAttribute("data-unstarted", guide.isUnstarted);
    if (answer && guide.isAnswered) answer.open = true;
  }

  function restart() {
    guide.recall();
    if (answer) answer.open = answer.querySelector(":target") !== null;
    update();
  }

  host.addEventListener("klog-progress", ({ detail: { loaded, total } }) => {
    downloaded = total > 0 && loaded < total ? `${Math.floor(100 * loaded / total)}%` : "";
    update();
  });
  progress.onClear(() => queueMicrotask(restart)); // once the playground has been reset
  guides.set(host, guide);
  restart();
}
