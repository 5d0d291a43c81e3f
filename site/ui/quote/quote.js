// The view of <klog-quote>: it judges the quote, and draws the verdict and the panels under it.

import { findDemo } from "../../runtime/demos.js";
import { button, statusLine } from "../base/controls.js";
import { h } from "../base/dom.js";
import { translator } from "../base/i18n.js";
import { panelProps, tabsView } from "../base/tabs.js";
import { commandLineView, scriptView } from "./editor.js";
import { QuotePage } from "./page.js";
import { mismatchView, outputView } from "./panels.js";
import { countEarlier, runQuote } from "./runs.js";
import { isOfScenario, splitLines } from "./source.js";
import { scriptOf } from "./transcript.js";
import { sectionsOf } from "./verdict.js";

/** @import { KlogQuoteResult } from "../../embed/element.mjs" */
/** @import { Caller } from "../../runtime/calls.js" */
/** @import { PanelRequest, QuoteContext, QuotePanel, Tab } from "../types.js" */
/** @import { PageRun } from "./runs.js" */
/** @import { Source } from "./source.js" */
/** @import { Verdict } from "./verdict.js" */

export class Quote {
  /** @param {QuoteContext} context */
  constructor(context) {
    this.context = context;
    this.t = translator(context.lang);
    /** @type {Source | null} as it was read for the last run */
    this.source = null;
    /** @type {Verdict | null} */
    this.verdict = null;
    /** @type {string | null} the text in the command's field, once the reader has changed it */
    this.ownCommand = null;
    /** the command was edited after the last run, whose output is still shown */
    this.isEdited = false;
    /** @type {Tab | null} */
    this.tab = null;
    /** @type {QuotePanel | null} what Watch or Files has loaded */
    this.panel = null;
    /** @private */
    this.unwatch = () => {};
  }

  get page() {
    return QuotePage.around(this.context.host);
  }

  /** @private The quote as the page has it now. */
  get written() {
    return this.page.read(this.context.host, this.context.lang);
  }

  /** Forgets the run, the reader's command and the open panel. */
  reset() {
    this.closePanel();
    this.unwatch();
    Object.assign(this, { source: null, verdict: null, ownCommand: null, tab: null });
  }

  /**
   * Reads the block and the command for a run.
   *
   * Errors: a KlogError for a mistake of the author's.
   */
  read() {
    const source = this.source = this.written;
    this.closePanel();
    this.unwatch();
    this.unwatch = this.page.watch(() => this.checkPage());
    if (source.error) throw source.error;
    return source;
  }

  /**
   * A framework may keep the element and rewrite the page around it. The verdict must then go.
   * @private
   */
  checkPage() {
    const describe = (/** @type {Source | null} */ source) =>
      JSON.stringify([source?.commands, source?.pieces, source?.part, source?.error?.message]);
    if (describe(this.written) !== describe(this.source)) this.context.reset();
  }

  /** Only a scenario needs the whole engine. */
  get isOfScenario() {
    return isOfScenario(this.written);
  }

  /**
   * Runs the author's commands, or the reader's.
   * @param {Source} source
   * @param {Caller} engine
   */
  run(source, engine) {
    const { t, page, context: { host, lang } } = this;
    const quotes = new Map(page.hosts.map((each) => [each, page.read(each, lang)]));
    return runQuote({ t, quotes, host, source, own: this.ownCommand, engine });
  }

  /**
   * Reports whether the quote still needs a verdict, and another quote's run can give it one.
   * @param {PageRun} run
   */
  awaits(run) {
    const { host } = this.context;
    return !this.verdict && this.ownCommand === null && run.covers(host, this.written);
  }

  /**
   * Judges the quote, shows the verdict, and returns it as the element's result.
   *
   * Errors: as for PageRun.judge.
   * @param {PageRun} run
   * @param {Source} source
   * @returns {KlogQuoteResult}
   */
  judge(run, source) {
    const verdict = run.judge(this.t, source);
    const { state, headline, detail, run: { text, bytes } } = verdict;
    this.verdict = verdict;
    this.isEdited = false;
    return { state, words: `${headline} ${detail}`.trimEnd(), command: this.command, text,
      bytes: bytes.slice() };
  }

  /** What the next run uses: a demo's command on one line, or a scenario's commands. */
  get command() {
    const { commands, part } = this.source ?? this.written;
    if (this.ownCommand !== null) return this.ownCommand;
    return part ? scriptOf(part).join("\n") : commands[0]?.replace(/\s*\\\n\s*/g, " ") ?? "";
  }

  /** @private The verdict, unless the reader has changed the command since. */
  get currentVerdict() {
    return this.isEdited ? null : this.verdict;
  }

  /**
   * Returns what Watch or Files would show, or null if there is nothing. A demo that prints only
   * its help has no files, and some of its sections have no picture.
   * @private
   * @param {PanelRequest["tab"]} tab
   * @returns {PanelRequest | null}
   */
  requestFor(tab) {
    const verdict = this.currentVerdict;
    const { shape, scenario } = verdict?.run ?? {};
    if (scenario) return tab === "files" || scenario.from < scenario.to ? { tab, scenario } : null;
    if (!verdict || !shape) return null;
    const pictures = findDemo(shape.demo)?.pictures ?? [];
    const sections = sectionsOf(verdict).filter((id) => pictures.includes(id));
    return tab === "files" || sections.length > 0 ? { tab, run: shape, sections } : null;
  }

  /**
   * @private
   * @param {Tab} tab
   */
  toggle(tab) {
    const wasOpen = this.tab === tab;
    this.closePanel();
    this.tab = wasOpen ? null : tab;
    this.context.update();
    if (this.tab === "output") this.context.reveal();
    else if (this.tab) void this.openPanel(this.tab);
  }

  /**
   * @private
   * @param {"watch" | "files"} tab
   */
  async openPanel(tab) {
    const { context } = this;
    const request = this.requestFor(tab);
    const panel = request && await context.loadPanel(request);
    if (!panel || this.tab !== tab) return;
    this.panel = panel;
    panel.play?.();
    context.reveal();
  }

  /** @private Closes Watch or Files, which show one run. */
  closePanel() {
    this.context.panelController.stop();
    this.panel?.pause?.();
    this.panel = null;
    if (this.tab !== "output") this.tab = null;
  }

  /** The verdict in the bar. */
  statusView() {
    const { verdict } = this;
    return verdict && [h("b", null, verdict.headline), ` ${verdict.detail}`];
  }

  /** The tabs at the end of the bar. */
  tabsView() {
    /** @type {Tab[]} */
    const tabs = [];
    if (this.verdict !== null || this.ownCommand !== null) tabs.push("output");
    if (this.requestFor("watch")) tabs.push("watch");
    if (this.requestFor("files")) tabs.push("files");
    const press = (/** @type {Tab} */ tab) => this.toggle(tab);
    return tabsView(this.t, { tabs, open: this.tab, press, canClose: true });
  }

  /** What is under the bar. */
  panelsView() {
    const { t, tab } = this;
    const mismatch = this.currentVerdict?.mismatch;
    return [mismatch && mismatchView(t, mismatch),
      tab && h("div", { class: "quote-panel", ...panelProps(t, tab) }, this.panelView())];
  }

  /** @private */
  panelView() {
    const { t, verdict, context } = this;
    if (this.tab === "output") {
      return [this.commandView(), verdict && outputView(t, verdict, !this.isEdited)];
    }
    return this.panel?.view()
      ?? h("div", { class: "quote-waiting" }, statusLine(context.panelController));
  }

  /** @private */
  commandView() {
    const { t, context } = this;
    const part = this.source?.part;
    const edit = (/** @type {string} */ value) => {
      this.ownCommand = value;
      this.isEdited = true;
      context.invalidate(t(part ? "quote.edited-commands" : "quote.edited"));
    };
    const field = { value: this.command, edit, run: context.run };
    const restore = () => {
      this.ownCommand = null;
      context.invalidate("");
      void context.run();
    };
    return h("div", { class: "quote-command" },
      part ? scriptView(t, field, countEarlier(part, splitLines(field.value)))
        : commandLineView(t, field),
      button(t("run.reset"), restore,
        { part: "reset", class: "tool", disabled: this.ownCommand === null }));
  }

  /** Removes the last verdict, after a run that has failed or was stopped. */
  clear() {
    this.verdict = null;
    if (this.ownCommand === null) this.tab = null;
  }
}
