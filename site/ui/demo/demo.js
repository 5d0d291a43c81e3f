// The view of <klog-demo>: it runs the demo, compares the output with the golden text, and fills
// the tabs of the element's card.

import { callDemo } from "../../runtime/calls.js";
import { findDemo, specOf } from "../../runtime/demos.js";
import { klogError, serializeError } from "../../runtime/error.js";
import { attributeOf } from "../base/attributes.js";
import { button } from "../base/controls.js";
import { differenceText } from "../base/difference.js";
import { h } from "../base/dom.js";
import { EmbedPanel } from "../embed-this/panel.js";
import { shorten, translator } from "../base/i18n.js";
import { slide } from "../present/slide.js";
import { NO_STEPS } from "../present/walks.js";
import { flagsOf } from "./command.js";
import { filesTabOf } from "./files.js";
import { flagView } from "./flags.js";
import { OutputPanel } from "./output-panel.js";
import { anchorView, linesView } from "./output.js";
import { compareOutput } from "./verdict.js";
import { Watch } from "./watch.js";

/** @import { DemoCard } from "../../embed/element/demo-card.js" */
/** @import { KlogDemoElement } from "../../embed/element.mjs" */
/** @import { CallOptions, DemoResult } from "../../embed/klog.mjs" */
/** @import { Call, Context, DemoData, Lang, View } from "../types.js" */
/** @import { Output } from "./verdict.js" */

/**
 * @typedef {object} Run
 * @property {"same" | "own" | "differs"} state
 * @property {Record<string, Output>} outputs in the page's language and in Thai
 * @property {boolean} isLeftOut the flags leave the element's section out
 * @property {ReturnType<typeof filesTabOf>} files
 */

/**
 * Scrolls to the section that the URL names. The browser could not, because a section's anchor has
 * no place until this view has loaded. After a reload or Back, the reader's own position wins.
 * @param {HTMLElement} host
 */
function showLinkedSection(host) {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (
    performance.getEntriesByType("navigation"));
  if (visit?.type !== "navigate") return;
  requestAnimationFrame(() => host.querySelector(":target")?.scrollIntoView());
}

/** @implements {View} */
export class Demo {
  /** @param {Context} context */
  constructor(context) {
    this.context = context;
    this.t = translator(context.lang);
    this.host = /** @type {KlogDemoElement} */ (context.host);
    this.card = /** @type {DemoCard} */ (context.card);
    this.data = /** @type {DemoData} */ (__KLOG_CONTENT__.demos[this.host.demo]);
    this.values = flagsOf(this.host);
    /** the reader has changed a flag */
    this.isEdited = false;
    /** @type {string | undefined} the flag that the engine refused */
    this.invalid = undefined;
    /** @type {Run | null} */
    this.shown = null;
    this.runs = 0;
    /** @type {Partial<Record<Lang, Output>>} the golden text, once it has been shown */
    this.previews = {};
    /** @type {{ result: DemoResult, options: string } | null} for a slide, before its first run */
    this.opening = null;
    this.outputPanel = new OutputPanel(this.t, context.lang, context.update);
    this.watch = new Watch(this.t, context, this.host.section ? [this.host.section] : null);
    this.embedPanel = new EmbedPanel(context.update);
    if (context.course) showLinkedSection(this.host);
  }

  input() {
    const options = Object.entries(this.values).map(([name, value]) =>
      [name, typeof value === "string" ? value.trim() : value]);
    return { demo: this.host.demo, options: Object.fromEntries(options) };
  }

  reset() {
    this.values = flagsOf(this.host);
    this.isEdited = false;
    this.watch.choose("");
    this.clear();
  }

  clear() {
    const { opening, host } = this;
    const isCurrent = opening?.options === JSON.stringify(this.input().options);
    this.shown = null;
    this.invalid = undefined;
    this.watch.load(host.present && isCurrent ? opening.result : null);
  }

  /**
   * Warms the engine up, because browsers compile each wasm function at its first call. A slide
   * gets its opening picture from that run. Any error shows again on Run.
   */
  preloaded() {
    const { options } = this.input();
    const { signal } = new AbortController();
    this.callShown(options, { signal }).then((result) => {
      if (!this.host.present) return;
      this.opening = { result, options: JSON.stringify(options) };
      if (!this.shown && !this.invalid) this.clear();
    }, () => {});
  }

  /**
   * Runs the demo in the page's language, with all that the tabs show.
   * @private
   * @param {object} options
   * @param {CallOptions} call
   */
  callShown(options, call) {
    const { engine, lang } = this.context;
    return callDemo(engine, this.host.demo, { ...options, lang, story: true, files: true }, call);
  }

  async open() {
    await this.context.run();
    this.watch.choose("");
  }

  walk() {
    if (!this.card.tabs.includes("watch")) return NO_STEPS;
    return this.watch.walk(() => this.card.show("watch"));
  }

  /** The reader has opened another tab, or a run has arrived. */
  onTab() {
    if (this.card.tab !== "watch") this.watch.player.pause();
    else if (!this.host.present) this.watch.play();
  }

  /** @private Refuses an unknown demo or section, so that the default is not mistaken for it. */
  checkNames() {
    /** @type {(name: string, value: string, allowed: string[]) => Error} */
    const unknown = (name, value, allowed) => klogError("usage", this.t("run.unknown",
      { name, value: shorten(value), allowed: allowed.join(", ") }), {}, name);
    const demo = this.host.getAttribute("demo");
    if (demo && !findDemo(demo)) {
      throw unknown("demo", demo, __KLOG_DEMOS__.map(({ name }) => name));
    }
    const { section } = this.host;
    const sections = this.data.sections.map(({ id }) => id);
    if (section && !sections.includes(section)) throw unknown("section", section, sections);
  }

  /** @param {Call} call */
  async run(call) {
    const { t, data, context: { engine, lang, update }, host: { demo, section } } = this;
    this.checkNames();
    const { options } = this.input();
    const translated = await this.callShown(options, call);
    // The element's `result` is documented as the Thai output, whatever the page shows.
    const thai = lang === "th" ? { ...translated } : await callDemo(engine, demo, options, call);
    call.signal.throwIfAborted();
    delete thai.story;
    delete thai.files;
    const th = compareOutput(data, "th", section, thai);
    const own = compareOutput(data, lang, section, translated);
    if (!own.difference && th.difference) this.outputPanel.showLanguage("th");

    /** @type {Run} */
    const run = this.shown = {
      state: own.difference || th.difference ? "differs" : thai.golden ? "same" : "own",
      outputs: { th, [lang]: own },
      isLeftOut: Boolean(section) && !thai.sections.some(({ id }) => id === section),
      files: filesTabOf({ t, engine, update }, translated),
    };
    this.invalid = undefined;
    this.runs++;
    this.watch.load(translated);
    this.onTab();
    const words = this.verdictOf(run, own).join(" ");
    return { ...thai, bytes: thai.bytes.slice(), state: run.state, words };
  }

  /** @param {unknown} error */
  explain(error) {
    const { code, field } = serializeError(error);
    const flag = this.data.flags.find(({ json }) => json === field);
    this.clear();
    if (code !== "invalid-option" || !flag) return null;
    this.invalid = flag.json;
    this.card.showFlags(true);
    return this.t("demo.invalid", { flag: `--${flag.name}` });
  }

  /** @private What the run printed, or else the golden text; null if the author's content shows. */
  get output() {
    const { host, data, outputPanel: { lang } } = this;
    if (this.shown) return this.shown.outputs[lang] ?? null;
    return host.preview ? this.previews[lang] ??= compareOutput(data, lang, host.section) : null;
  }

  /**
   * Returns the verdict's headline and its detail.
   * @private
   * @param {Run} run
   * @param {Output} output the one whose size is given
   */
  verdictOf({ state, outputs, isLeftOut }, output) {
    const { t } = this;
    const difference = output.difference
      ?? Object.values(outputs).find((each) => each.difference)?.difference;
    const values = { bytes: output.bytes.length, lines: output.changed,
      position: difference && differenceText(t, difference) };
    const detail = isLeftOut && state === "own" ? "left-out" : state;
    return [t(`demo.${state}`), t(`demo.detail.${detail}`, values)];
  }

  /** The verdict in the card's first row; null without one. */
  verdictView() {
    const { shown, output } = this;
    if (!shown || !output) return null;
    const [headline, detail] = this.verdictOf(shown, output);
    return [h("b", null, headline), ` ${detail}`];
  }

  /** What the card's first row says of the golden text, before a run. */
  previewSize() {
    const { output } = this;
    return output && this.t("demo.preview", { bytes: output.bytes.length });
  }

  flagsView() {
    const { t, context } = this;
    return this.data.flags.map((flag) => flagView(t, flag, {
      value: this.values[flag.json],
      isInvalid: this.invalid === flag.json,
      set: (value) => {
        this.values[flag.json] = value;
        this.isEdited = true;
        context.invalidate();
      },
      submit: context.run,
    }));
  }

  /** Draws the open tab. */
  render() {
    const { t, host, shown, output, card: { tab } } = this;
    if (tab === "output") return output && this.outputView(output);
    if (tab === "watch" && host.present) return this.slideView();
    if (!shown || !output) return h("p", { class: "note demo-note" }, t(`demo.awaits.${tab}`));
    return [output.sections.map(anchorView),
      tab === "watch" ? this.watchView(output) : shown.files.view(),
      h("pre", { class: "paper", translate: "no" }, new TextDecoder().decode(output.bytes))];
  }

  /**
   * @private
   * @param {Output} output
   */
  outputView(output) {
    const { t, context } = this;
    const changed = this.changedFlags();
    const flags = changed.map(({ json, golden }) => `--${attributeOf(json)}=${golden}`).join(" ");
    return this.outputPanel.view(output, {
      runs: this.runs,
      sectionTool: (id, title) => this.watchButton(id, title),
      // A preview is the golden output, whatever the flags are.
      note: !this.shown && flags !== ""
        && h("p", { class: "note demo-note" }, t("demo.preview-of-others", { flags })),
      extra: context.course?.embed && this.embedPanel.view(t, context,
        () => ({ attributes: { ...this.attributes(), preview: "true" } })),
    });
  }

  /**
   * Its label comes from the style sheet, so that a copy of the output does not have it.
   * @private
   * @param {string} id of a section
   * @param {string} title
   */
  watchButton(id, title) {
    const { t, host, card } = this;
    if (host.section || card.isBare || !specOf(host.demo).pictures.includes(id)) return null;
    const open = () => {
      this.watch.choose(id);
      card.jumpTo("watch");
    };
    return button("", open, { "class": "tool", "lang": this.context.lang,
      "data-label": t("tab.watch"), "aria-label": t("demo.watch-section", { title }) });
  }

  /**
   * @private
   * @param {Output} output
   */
  watchView({ sections }) {
    const { t, context, outputPanel: { lang } } = this;
    return this.watch.view((id) => h("div", { class: "output", lang, translate: "no", key: id },
      sections.map((section) => section.id === id && linesView(t, section, context.lang))));
  }

  /** @private */
  slideView() {
    const { t, context, watch } = this;
    const poster = context.poster();
    if (watch.scenes?.length === 0) return watch.view(() => null);
    const waiting = t("demo.awaits.watch");
    // The player keeps its last story, which may be that of other flags.
    const isStale = !watch.scenes && watch.player.recording;
    const player = isStale ? h("p", { class: "note" }, waiting)
      : watch.slideView({ empty: waiting, poster });
    const unprinted = !poster && !watch.scenes
      && h("p", { class: "paper note" }, t("run.unprinted"));
    return slide(t, context, { player: [player, unprinted], walk: this.walk() });
  }

  /** @private Returns the flags whose values are not those of the golden output. */
  changedFlags() {
    const { demo, options } = this.input();
    return specOf(demo).flags.filter(({ json, golden }) => `${options[json]}` !== golden);
  }

  /** @private Returns the attributes that reproduce the reader's flags. */
  attributes() {
    const { demo, options } = this.input();
    const changed = this.changedFlags();
    return { demo, section: this.host.section ?? "",
      ...Object.fromEntries(changed.map(({ json }) => [attributeOf(json), `${options[json]}`])) };
  }
}
