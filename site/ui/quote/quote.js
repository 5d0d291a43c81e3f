// The view of <klog-quote>: it judges the quote, and draws the verdict and the panels under it.

import { findDemo } from "../../runtime/demos.js";
import { button, statusLine } from "../controls.js";
import { h } from "../dom.js";
import { translator } from "../i18n.js";
import { panelProps, tabsView } from "../tabs.js";
import { canonicalCommand, commandOf, runCommand } from "./command.js";
import { quotesAround, readQuote } from "./page.js";
import { mismatchView, outputView } from "./panels.js";
import { judge, judgeOwn, sectionsOf } from "./verdict.js";

/** @import { KlogQuoteResult } from "../../embed/element.mjs" */
/** @import { Caller } from "../../runtime/calls.js" */
/** @import { QuoteContext, QuotePanel, Tab } from "../types.js" */
/** @import { Run } from "./command.js" */
/** @import { Source } from "./source.js" */
/** @import { Verdict } from "./verdict.js" */

/**
 * A run that other quotes of the page can be judged by.
 * @typedef {object} SharedRun
 * @property {Run} run
 * @property {string[]} spellings the ways in which the page writes its command
 */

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
    this.observer = new MutationObserver(() => this.checkPage());
  }

  /** Forgets the run, the reader's command and the open panel. */
  reset() {
    this.closePanel();
    this.observer.disconnect();
    Object.assign(this, { source: null, verdict: null, ownCommand: null, tab: null });
  }

  /**
   * Reads the block and the command for a run.
   *
   * Errors: a KlogError for a mistake of the author's.
   */
  read() {
    const { host } = this.context;
    const source = this.source = readQuote(this.t, host);
    this.closePanel();
    this.observer.observe(host.getRootNode(),
      { subtree: true, childList: true, characterData: true, attributeFilter: ["run"] });
    if (source.error) throw source.error;
    return source;
  }

  /**
   * A framework may keep the element and rewrite the page around it. The verdict must then go.
   * @private
   */
  checkPage() {
    const describe = (/** @type {Source | null} */ source) =>
      JSON.stringify([source?.commands, source?.pieces, source?.error?.message]);
    const current = readQuote(this.t, this.context.host);
    if (describe(current) !== describe(this.source)) this.context.reset();
  }

  /**
   * Runs the author's command, or the reader's, and judges the quote.
   * @param {Source} source
   * @param {Caller} engine
   * @returns {Promise<{ verdict: Verdict, shared: SharedRun | null }>}
   */
  async judge({ commands, pieces }, engine) {
    const { t, ownCommand } = this;
    const command = await commandOf(t, engine, commands);
    const run = await runCommand(engine, commands[0] ?? "");
    if (ownCommand !== null && await canonicalCommand(engine, ownCommand) !== command) {
      const own = await runCommand(engine, ownCommand);
      return { verdict: judgeOwn(t, pieces, run, own), shared: null };
    }
    const spellings = await this.spellingsOf(command, engine);
    return { verdict: judge(t, pieces, run), shared: { run, spellings } };
  }

  /**
   * @private
   * @param {string} command in its canonical form
   * @param {Caller} engine
   */
  async spellingsOf(command, engine) {
    const quotes = quotesAround(this.context.host);
    const spellings = [];
    for (const line of new Set(quotes.flatMap((quote) => readQuote(this.t, quote).commands))) {
      // An invalid command is reported when its own quote is run.
      const canonical = await canonicalCommand(engine, line).catch(() => null);
      if (canonical === command) spellings.push(line);
    }
    return spellings;
  }

  /**
   * Reports whether the quote still needs a verdict, and another quote's run is of its command.
   * @param {SharedRun} shared
   */
  awaits({ spellings }) {
    if (this.verdict || this.ownCommand !== null) return false;
    const { commands } = readQuote(this.t, this.context.host);
    return commands.length > 0 && commands.every((line) => spellings.includes(line));
  }

  /**
   * Judges the quote by another quote's run.
   *
   * Errors: as for read.
   * @param {SharedRun} shared
   */
  judgeShared({ run }) {
    return judge(this.t, this.read().pieces, run);
  }

  /**
   * Shows a verdict, and returns it as the element's result.
   * @param {Verdict} verdict
   * @returns {KlogQuoteResult}
   */
  show(verdict) {
    const { state, headline, detail, run: { text, bytes } } = verdict;
    this.verdict = verdict;
    this.isEdited = false;
    return { state, words: `${headline} ${detail}`, command: this.command, text,
      bytes: bytes.slice() };
  }

  /** The command that the next run uses, on one line. */
  get command() {
    const { commands } = this.source ?? readQuote(this.t, this.context.host);
    return this.ownCommand ?? commands[0]?.replace(/\s*\\\n\s*/g, " ") ?? "";
  }

  /** @private The verdict, unless the reader has changed the command since. */
  get currentVerdict() {
    return this.isEdited ? null : this.verdict;
  }

  /** @private The sections of the quoted lines in which something happens on the stage. */
  get picturedSections() {
    const verdict = this.currentVerdict;
    const demo = findDemo(verdict?.run.shape?.demo ?? "");
    return verdict && demo ? sectionsOf(verdict).filter((id) => demo.pictures.includes(id)) : [];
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
    const { context, picturedSections: sections } = this;
    const run = this.verdict?.run.shape;
    const panel = run && await context.loadPanel({ tab, run, sections });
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

  /** The tabs at the end of the bar. A command that prints only its help has no files. */
  tabsView() {
    /** @type {Tab[]} */
    const tabs = [];
    if (this.verdict !== null || this.ownCommand !== null) tabs.push("output");
    if (this.picturedSections.length > 0) tabs.push("watch");
    if (this.currentVerdict?.run.shape) tabs.push("files");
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
    const oninput = (/** @type {any} */ { target }) => {
      this.ownCommand = target.value;
      this.isEdited = true;
      context.invalidate(t("quote.edited"));
    };
    const onkeydown = (/** @type {KeyboardEvent} */ { key, isComposing }) => {
      if (key === "Enter" && !isComposing) void context.run();
    };
    const restore = () => {
      this.ownCommand = null;
      context.invalidate("");
      void context.run();
    };
    return h("div", { class: "quote-command" },
      h("input", { "type": "text", "part": "command", "value": this.command, oninput, onkeydown,
        "aria-label": t("quote.command"), "translate": "no", "spellcheck": "false",
        "autocapitalize": "off", "autocomplete": "off", "enterkeyhint": "go" }),
      button(t("run.reset"), restore,
        { part: "reset", class: "tool", disabled: this.ownCommand === null }));
  }

  /** Removes the last verdict, after a run that has failed or was stopped. */
  clear() {
    this.verdict = null;
    if (this.ownCommand === null) this.tab = null;
  }
}
