// The answer: a headline, the groups of problems, and the bounds of the search.

import { CODE, Disclosure, button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { shorten } from "../../ui/base/i18n.js";
import { playgroundPage } from "../../ui/player/kafka-notes.js";
import { icon } from "../../ui/stage/marks.js";
import { find } from "../dom.js";
import { findingView } from "./finding.js";
import { progressView } from "./progress.js";
import { remedyView } from "./remedy.js";
import { warningsView } from "./warnings.js";

/** @import { Child } from "../../ui/base/dom.js" */
/** @import { Problem, Question, Report } from "./answer.js" */
/** @import { PasteView } from "./paste.js" */
/** @import { Audit, Step } from "./state.js" */

const MAX_QUOTE_LENGTH = 120;

/** @param {Audit} audit */
function headlineOf({ t, report, error, isStale, isEmpty, controller: { state } }) {
  if (state === "failed" || error && !isStale) return t("audit.error");
  if (isEmpty) return t("audit.idle");
  if (report?.headline && !isStale) return report.headline;
  return t(state === "stopped" ? "audit.stopped" : "audit.checking");
}

/**
 * The lessons are beside the playground, also in the single file.
 * @param {string} lesson
 */
const lessonURL = (lesson) => playgroundPage.url.replace(/[^/]+$/, `${lesson}.html`);

/** @type {(id: string, heading: Child, ...content: Child[]) => Child} */
const groupView = (id, heading, ...content) =>
  h("div", { class: "group", role: "group", "aria-labelledby": id },
    h("h3", { id }, heading), content);

export class ResultsView {
  /**
   * @param {Audit} audit
   * @param {PasteView} paste
   * @param {ShadowRoot} root
   */
  constructor(audit, paste, root) {
    this.audit = audit;
    this.paste = paste;
    this.root = root;
    this.careful = new Disclosure(audit.page.onChange);
    /** the key of the question whose help is shown */
    this.unsure = "";
  }

  /** @param {string} hint warns of the engine's download */
  view(hint) {
    const { audit, audit: { t, report, isStale, controller } } = this;
    const alert = controller.alert || !isStale && audit.error;
    const advice = audit.isEmpty ? t("audit.about") : !isStale && report?.advice;
    // A reader who turns to the answer has finished typing.
    const onclick = () => this.paste.fold();
    return h("section", { class: "verdicts", tabindex: -1, "aria-labelledby": "answer", onclick,
      "data-state": isStale ? "stale" : controller.state },
    h("div", { class: "card" },
      h("div", { class: "headline" },
        h("h2", { id: "answer", "aria-live": "polite" }, headlineOf(audit)),
        advice && h("p", null, advice),
        hint && h("p", null, hint),
        h("div", { class: "alert", role: "alert", hidden: !alert }, alert)),
      !isStale && report && report.caveats.length > 0 && warningsView(this.paste, report.caveats),
      this.changesView(),
      report && h("div", { class: "groups" },
        this.fixGroup(report), this.undecidedGroup(report), this.asWrittenGroup(report),
        this.carefulGroup(report)),
      progressView(audit)),
    !isStale && report?.bounds && h("p", { class: "bounds" }, icon("search", 16), report.bounds));
  }

  changesView() {
    const { audit, audit: { t, activeSteps, changes } } = this;
    const inEffect = activeSteps.filter(({ request }) =>
      Object.entries(request).some(([name, value]) => changes[name] === value));
    const summaries = new Set(inEffect.map(({ summary }) => summary));
    return summaries.size > 0 && h("div", { class: "overrides" },
      h("p", null, t("audit.changes"), " ",
        h("b", { translate: "no" }, [...summaries].join("; "))),
      button([icon("undo"), t("play.undo")], () => audit.undo(), { class: "tool" }));
  }

  /** @param {Report} report */
  fixGroup({ fix, remedy }) {
    const { t } = this.audit;
    const chipsOf = (/** @type {Problem} */ { lines }) =>
      lines.map((line) => [this.paste.chip(line), " "]);
    return fix.length > 0 && groupView("fix", [icon("error"), t("audit.fix")],
      h("ul", null, fix.map((problem) =>
        this.problemView(problem, "h4", [chipsOf(problem), problem.detail]))),
      remedy && remedyView(t, remedy,
        this.changeButton(t("audit.try"), { ...remedy, kind: "remedy" }, "primary")));
  }

  /** @param {Report} report */
  undecidedGroup({ undecided, questions }) {
    const { t } = this.audit;
    if (undecided.length === 0 && questions.length === 0) return null;
    return groupView("undecided", [icon("ask"), t("audit.undecided")],
      h("ul", null, questions.map((question, index) => this.questionView(question, index)),
        undecided.map(({ id, doubt }) => doubt && h("li", { key: id, class: "problem" }, doubt))),
      undecided.length > 0 && h("small", null, t("audit.depends"), " ",
        undecided.map(({ title }) => title).join(" · ")));
  }

  /** @param {Report} report */
  asWrittenGroup({ asWritten }) {
    const { t } = this.audit;
    return asWritten && groupView("as-written", [icon("search"), t("audit.as-written")],
      h("ul", null, asWritten.advice.map((text) => h("li", { class: "problem" }, text))),
      h("small", null, t("audit.not-found"), " ", asWritten.problems.join(" · ")));
  }

  /** @param {Report} report */
  carefulGroup({ careful }) {
    const { t } = this.audit;
    // In this tab, the way back would find the editor empty.
    const linkOf = (/** @type {Problem} */ { id, lesson }) => lesson && h("a",
      { href: lessonURL(lesson), target: "_blank", "aria-describedby": id }, t("audit.lesson"));
    return careful.length > 0 && this.careful.render(t("audit.careful"),
      () => h("ul", null, careful.map((problem) =>
        this.problemView(problem, "h3", [problem.detail, " ", linkOf(problem)]))),
      { class: "careful" });
  }

  /**
   * @param {Problem} problem
   * @param {"h3" | "h4"} heading
   * @param {Child} explanation
   */
  problemView({ id, title, finding }, heading, explanation) {
    const { audit, audit: { t } } = this;
    const isOpen = audit.watched === id;
    const label = isOpen ? [icon("cross"), t("audit.close")] : [icon("play"), t("audit.watch")];
    return h("li", { key: id, class: "problem" },
      h(heading, { id }, title),
      h("p", null, explanation),
      finding && button(label, () => audit.watch(isOpen ? "" : id),
        { class: "tool", "aria-expanded": isOpen, "aria-describedby": id }),
      finding && isOpen && findingView(t, finding));
  }

  /**
   * @param {Question} question
   * @param {number} index
   */
  questionView({ setting, title, detail, line, answers, help }, index) {
    const { t, page, text, marks } = this.audit;
    // An edit clears the marks, because it may move the lines.
    const quote = marks.length > 0 && text.split("\n", line)[line - 1]?.trim();
    const id = `question-${index}`;
    const key = `${setting} ${line}`;
    const isUnsure = this.unsure === key;
    const toggleHelp = () => {
      this.unsure = isUnsure ? "" : key;
      page.onChange();
    };
    // A question may quote the paste, which a translation service must not get.
    return h("li", { key, class: "problem", translate: "no" },
      h("h4", { id }, title),
      h("p", null, this.paste.chip(line), " ",
        quote && [h("code", CODE, shorten(quote, MAX_QUOTE_LENGTH)), h("br", null)], detail),
      h("div", { class: "answers", role: "group", "aria-labelledby": id },
        answers.map((answer) => this.changeButton(answer.label, answer)),
        button(t("audit.unsure"), toggleHelp, { "aria-expanded": isUnsure })),
      isUnsure && h("div", { class: "how" }, help));
  }

  /**
   * A button that checks again with a change, and brings the new headline into view.
   * @param {string} label
   * @param {Step} change
   * @param {string} [className]
   */
  changeButton(label, change, className) {
    const apply = () => {
      void this.audit.change(change);
      find(this.root, ".headline").scrollIntoView({ block: "nearest" });
    };
    return button(label, apply, { class: className, isSingle: true, disabled: this.audit.isStale });
  }
}
