// Shows what a progress file holds, and merges it if the reader asks for that.

import { CODE, Disclosure, button, scroller } from "../../ui/base/controls.js";
import { h, render } from "../../ui/base/dom.js";
import { languageOf, shorten } from "../../ui/base/i18n.js";
import { changedPages, readCourseWork, writeCourseWork } from "../../ui/saved/course-work.js";
import { MAX_FILE_MB, readFile } from "../../ui/saved/file.js";
import { plainName } from "../../ui/saved/learner.js";
import { announceLoad } from "../../ui/saved/loads.js";
import { mergeWork } from "../../ui/saved/merge.js";
import { find } from "../dom.js";
import { summarize } from "./summary.js";

/** @import { Child } from "../../ui/base/dom.js" */
/** @import { ProgressFile } from "../../ui/saved/file.js" */
/** @import { Translate } from "../../ui/types.js" */
/** @import { Page } from "../course.js" */
/** @import { PageSummary } from "./summary.js" */

/** Laying out more of a page's scripts would freeze the page. A merge takes them whole. */
const MAX_SHOWN_TEXTS = 20;
const MAX_SHOWN_CHARACTERS = 20_000;
/** Enough for the name of any file that the course saves. */
const MAX_SHOWN_FILE_NAME = 100;

/** @type {Record<string, string>} by the kind of page */
const TEXT_LABELS = { incident: "progress.file.fixes", level: "progress.file.programs" };

/** @type {(t: Translate, summary: PageSummary) => string} */
function factsOf(t, { page, isSolved, answers, otherAnswers, hints, sawSolution, replays }) {
  return [
    isSolved ? `✓ ${t("progress.file.solved")}` : page.kind && t("progress.file.unsolved"),
    answers.count > 0 && t("progress.file.answers", answers),
    otherAnswers.count > 0 && t("progress.file.other-answers", otherAnswers),
    replays > 0 && t("progress.file.replays", { replays }),
    hints > 0 && t("progress.file.hints", { hints }),
    sawSolution && t("progress.file.solution"),
  ].filter(Boolean).join(" · ");
}

export class ProgressFilePanel {
  #container;
  #page;
  #hooks;
  /** @type {() => Child} */
  #content = () => null;
  /** @type {File | null} the one that was chosen last */
  #chosen = null;

  /**
   * @param {HTMLElement} container
   * @param {Pick<Page, "t" | "root" | "build">} page
   * @param {{ onMerge(learner?: string): void, onClose(): void }} hooks
   */
  constructor(container, page, hooks) {
    this.#container = container;
    this.#page = page;
    this.#hooks = hooks;
  }

  close() {
    render(this.#container, null);
  }

  /**
   * Shows what a file holds. This changes nothing.
   * @param {File} chosen
   */
  async open(chosen) {
    const { t } = this.#page;
    const name = plainName(chosen.name, MAX_SHOWN_FILE_NAME);
    this.#chosen = chosen;
    const file = await readFile(chosen);
    if (chosen !== this.#chosen) return;
    if ("problem" in file) {
      this.#fail(t(`progress.file.error.${file.problem}`, { name, mb: MAX_FILE_MB }));
    } else {
      this.#preview(name, file);
    }
  }

  /** @type {(name: string, file: ProgressFile) => void} */
  #preview(name, file) {
    const { t } = this.#page;
    const syllabus = JSON.parse(__KLOG_SYLLABUS__);
    const { lessons, levels, incidents, answers, pages, unknownPages } =
      summarize(syllabus, file.work);
    const time = file.savedAt
      .toLocaleString(languageOf(this.#container), { dateStyle: "medium", timeStyle: "short" });
    const items = pages.map((summary) => ({ summary, fold: new Disclosure(() => this.#draw()) }));
    this.#show(() => [
      h("h2", { tabindex: -1, translate: "no" }, file.learner || name),
      h("p", null, file.learner && [h("bdi", { translate: "no" }, name), " · "],
        t("progress.file.saved-at", { time })),
      h("p", null, h("b", null,
        t("progress.file.lessons", lessons), " · ", t("progress.file.levels", levels), " · ",
        t("progress.file.incidents", incidents),
        answers.count > 0 && ` · ${t("progress.file.answers", answers)}`)),
      h("ul", null, items.map(({ summary, fold }) => this.#pageView(summary, fold))),
      unknownPages > 0 && h("p", null, t("progress.file.unknown", { count: unknownPages })),
      h("p", null, t("progress.file.about-merge"),
        file.learner && ` ${t("progress.file.about-name")}`),
      h("p", { class: "row" },
        button(t("progress.file.merge"), () => this.#merge(file), { class: "primary" }),
        this.#closeButton()),
    ]);
  }

  /** @type {(summary: PageSummary, fold: Disclosure) => Child} */
  #pageView(summary, fold) {
    const { t } = this.#page;
    const { page, guesses, texts } = summary;
    const label = t(TEXT_LABELS[page.kind] ?? "progress.file.scripts", { count: texts.length });
    const content = () => texts.slice(0, MAX_SHOWN_TEXTS)
      .map((text) => scroller(label, h("pre", CODE, shorten(text, MAX_SHOWN_CHARACTERS))));
    return h("li", null,
      h("b", null, page.title[languageOf(this.#container)]),
      h("div", null, factsOf(t, summary)),
      guesses.count > 0 && h("div", { class: "guesses" }, t("progress.file.guesses", guesses)),
      texts.length > 0 && fold.render(label, content));
  }

  /** @param {ProgressFile} file */
  #merge({ work, learner }) {
    const { t, root: { pathname: root }, build } = this.#page;
    const ours = readCourseWork(root);
    const merged = mergeWork(ours, work, build);
    const isStored = writeCourseWork(root, merged);
    if (!isStored) return this.#fail(t("progress.file.error.storage"));
    announceLoad(changedPages(ours, merged).map((page) => root + page));
    this.#hooks.onMerge(learner);
    this.#show(() => [
      h("p", { tabindex: -1 }, t("progress.file.merged")),
      h("p", { class: "row" },
        button(t("run.reload"), () => location.reload(), { class: "primary", isSingle: true })),
    ]);
  }

  /** @param {string} message */
  #fail(message) {
    this.#show(() => [h("p", { class: "alert", role: "alert", tabindex: -1 }, message),
      h("p", { class: "row" }, this.#closeButton())]);
  }

  #closeButton() {
    return button(this.#page.t("progress.file.close"), () => {
      this.close();
      this.#hooks.onClose();
    });
  }

  /** @param {() => Child} content whose first element takes the focus */
  #show(content) {
    this.#content = content;
    this.#draw();
    find(this.#container, "[tabindex]").focus({ preventScroll: true });
    this.#container.scrollIntoView({ block: "nearest" });
  }

  #draw() {
    render(this.#container, h("section", { "class": "progress-file card", "key": this.#content,
      "aria-label": this.#page.t("progress.file.title") }, this.#content()));
  }
}
