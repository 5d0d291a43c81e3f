// The open menu "Your progress": the learner's name, and the buttons that save, load and clear.

import { Confirmation } from "../../ui/base/confirmation.js";
import { button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { download } from "../../ui/base/export.js";
import { readCourseWork } from "../../ui/saved/course-work.js";
import { formatFile } from "../../ui/saved/file.js";
import { MAX_NAME_LENGTH, fileNameOf, plainName } from "../../ui/saved/learner.js";
import { preference } from "../../ui/saved/preferences.js";
import { find } from "../dom.js";
import { ProgressFilePanel } from "./progress-file.js";

/** @import { Page } from "../course.js" */

export class ProgressMenu {
  #footer;
  #page;
  #hooks;
  #learner;
  #confirmation;
  /** @type {ProgressFilePanel | undefined} */
  #filePanel;
  #status = "";

  /**
   * @param {HTMLElement} footer
   * @param {Page} page
   * @param {{ update(): void, onMerge(): void }} hooks
   */
  constructor(footer, page, hooks) {
    this.#footer = footer;
    this.#page = page;
    this.#hooks = hooks;
    this.#learner = preference("learner", page.root.pathname);
    this.#confirmation = new Confirmation(page.t, hooks.update);
    queueMicrotask(() => footer.scrollIntoView({ block: "nearest" })); // once it has been drawn
  }

  view() {
    const { t, progress } = this.#page;
    const choose = () => find(this.#footer, "#progress-file").click();
    return h("div", { key: this },
      h("div", { class: "card" },
        progress.isStored && h("p", null, t("progress.stored")),
        h("p", null, this.#nameField()),
        h("p", { class: "row" },
          button(t("progress.save"), () => this.#save()),
          button(t("progress.load"), choose, { id: "load-progress" }),
          this.#confirmation.trigger("all", t("progress.clear"))),
        this.#confirmation.view("all", {
          question: t("progress.clear.question"),
          offer: button(t("progress.clear.save"), () => this.#save(), { class: "primary" }),
          answer: t("progress.clear.confirm"),
          action: () => this.#clear(),
        }),
        h("p", { role: "status" }, this.#status)),
      h("input", { id: "progress-file", type: "file", hidden: true,
        onchange: (/** @type {{ target: HTMLInputElement }} */ { target }) => this.#load(target) }),
      h("div", { mount: (/** @type {HTMLElement} */ container) => this.#addFilePanel(container) }));
  }

  #nameField() {
    const oninput = (/** @type {{ target: HTMLInputElement }} */ { target }) =>
      this.#learner.set(target.value);
    return h("label", { class: "field" }, this.#page.t("progress.name"),
      h("input", { type: "text", value: this.#learner.get() ?? "", maxlength: MAX_NAME_LENGTH,
        autocomplete: "name", spellcheck: "false", oninput }));
  }

  /** @param {HTMLElement} container */
  #addFilePanel(container) {
    const onClose = () => find(this.#footer, "#load-progress").focus();
    const onMerge = (learner = "") => {
      if (learner && !plainName(this.#learner.get() ?? "")) this.#learner.set(learner);
      this.#hooks.onMerge();
    };
    this.#filePanel = new ProgressFilePanel(container, this.#page, { onMerge, onClose });
  }

  #save() {
    const work = readCourseWork(this.#page.root.pathname);
    const learner = this.#learner.get() ?? "";
    download(fileNameOf(learner), formatFile({ work, learner, savedAt: new Date() }));
  }

  /** @param {HTMLInputElement} input */
  async #load(input) {
    const [file] = input.files ?? [];
    input.value = ""; // so that the same file can be chosen again
    this.#status = "";
    this.#hooks.update();
    if (file) await this.#filePanel?.open(file);
  }

  #clear() {
    this.#status = this.#page.t("progress.cleared");
    this.#filePanel?.close();
    this.#page.progress.clear();
  }
}
