// The view of <klog-demo>: its flags, its story in a player, and its output beside the golden text.

import { callDemo } from "../../runtime/calls.js";
import { findDemo } from "../../runtime/demos.js";
import { klogError, serializeError } from "../../runtime/error.js";
import { attributeOf, isOn } from "../attributes.js";
import { CODE, Disclosure, button, scroller, statusLine, toggle } from "../controls.js";
import { differenceText, differenceView } from "../difference.js";
import { h } from "../dom.js";
import { EmbedPanel } from "../embed-this/panel.js";
import { frame } from "../frame.js";
import { shorten, translator } from "../i18n.js";
import { chooseLayout, placementOf } from "../layouts.js";
import { fullScreenButton } from "../present/full-screen-button.js";
import { slide } from "../present/slide.js";
import { hexDump, sectionsView } from "./output.js";
import { DemoStory } from "./story.js";
import { compareOutput } from "./verdict.js";

/** @import { KlogDemoElement } from "../../embed/element.mjs" */
/** @import { CallOptions } from "../../embed/klog.mjs" */
/** @import { Call, Context, DemoData, Flag, Lang, State, View } from "../types.js" */
/** @import { Output } from "./verdict.js" */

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
    this.data = /** @type {DemoData} */ (__KLOG_CONTENT__.demos[this.host.demo]);
    /** @type {Record<string, string | boolean>} the flags, by their JSON names */
    this.values = {};
    /** @type {string | undefined} the flag that the engine refused */
    this.invalid = undefined;
    /** @type {Partial<Record<Lang, Output>> | null} the run, in each language shown */
    this.outputs = null;
    this.runs = 0;
    /** @type {Partial<Record<Lang, Output>>} the golden text, once it has been shown */
    this.previews = {};
    const hasEvents = this.data.sections.some(({ id, hasEvents: has }) =>
      has && (!this.host.section || id === this.host.section));
    /** on the front page, which has one Run button for all its demos */
    this.isOutputOnly = placementOf(this.host) === "output";
    const hasStory = hasEvents && !this.isOutputOnly;
    const sections = this.host.section ? [this.host.section] : [];
    this.story = hasStory ? new DemoStory(this.t, sections, context.update) : null;
    /** the language of the visible tab */
    this.tab = context.lang;
    this.isExact = false;
    this.bytesPanel = new Disclosure(context.update);
    this.embedPanel = new EmbedPanel(context.update);
    this.reset();
    if (context.course) showLinkedSection(this.host);
  }

  input() {
    const options = Object.entries(this.values).map(([name, value]) =>
      [name, typeof value === "string" ? value.trim() : value]);
    return { demo: this.host.demo, options: Object.fromEntries(options) };
  }

  reset() {
    this.values = Object.fromEntries(this.data.flags.map(({ json, kind, golden }) => {
      const text = this.host.getAttribute(attributeOf(json)) ?? golden;
      return [json, kind === "bool" ? isOn(text) : text];
    }));
    this.story?.rewind(this.input().options);
  }

  clear() {
    this.outputs = null;
    this.invalid = undefined;
    this.story?.rewind(this.input().options);
  }

  /**
   * Gets the opening state for the stage. This also warms the engine up, because browsers compile
   * each wasm function at its first call. Any error shows again on Run.
   */
  preloaded() {
    const { options } = this.input();
    const { signal } = new AbortController();
    this.callShown(options, { signal })
      .then((result) => this.story?.open(result, options, this.input().options), () => {});
  }

  /**
   * Runs the demo in the page's language, with its story if there is a player.
   * @param {object} options
   * @param {CallOptions} call
   */
  callShown(options, call) {
    const { engine, lang } = this.context;
    return callDemo(engine, this.host.demo, { ...options, lang, story: !!this.story }, call);
  }

  async open() {
    await this.context.run();
    this.story?.rewind(this.input().options);
  }

  walk() {
    return this.story?.walk() ?? null;
  }

  /** A section without events has nothing to present. */
  get layout() {
    return chooseLayout(this.host, { hasStage: this.story !== null || !this.host.present });
  }

  /** In the course, Run and the flags are in the heading of the golden output. A slide has none. */
  get placesControls() {
    return this.layout.frame !== "embed";
  }

  /** Refuses an unknown demo or section, so that the default is not mistaken for it. */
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
    const { t, context: { engine, lang }, host: { demo, section } } = this;
    this.clear();
    this.checkNames();
    const { options } = this.input();
    // The element's `result` is documented as the Thai output, whatever the page shows.
    const translated = await this.callShown(options, call);
    const thai = lang === "th" ? { ...translated } : await callDemo(engine, demo, options, call);
    delete thai.story;
    const th = compareOutput(this.data, "th", section, thai);
    const shown = compareOutput(this.data, lang, section, translated);
    this.outputs = { th, [lang]: shown };
    this.runs++;
    if (!shown.difference && th.difference) this.tab = "th";
    this.story?.play(translated, options);

    const difference = shown.difference ?? th.difference;
    /** @type {State} */
    const state = difference ? "differs" : thai.golden ? "same" : "own";
    const isLeftOut = state === "own" && section && !thai.sections.some(({ id }) => id === section);
    const verdict = state === "same" && lang !== "th" ? "same-both" : state;
    const words = t(isLeftOut ? "demo.no-section" : `demo.${verdict}`, {
      bytes: shown.bytes.length, thai: th.bytes.length, lines: shown.changed,
      position: difference && differenceText(t, difference) });
    return { ...thai, bytes: thai.bytes.slice(), state, words };
  }

  /** @param {unknown} error */
  explain(error) {
    const { code, field } = serializeError(error);
    const flag = this.data.flags.find(({ json }) => json === field);
    if (code !== "invalid-option" || !flag) return null;
    this.invalid = flag.json;
    return this.t("demo.invalid", { flag: `--${flag.name}` });
  }

  flags() {
    return this.data.flags.map((flag) => this.field(flag));
  }

  /** @param {Flag} flag */
  field({ name, json, kind, digits, min, max }) {
    const { t } = this;
    const value = this.values[json];
    const isInvalid = this.invalid === json;
    const oninput = (/** @type {any} */ { target }) => {
      this.values[json] = kind === "bool" ? target.checked : target.value;
      this.context.invalidate();
    };
    const onkeydown = (/** @type {KeyboardEvent} */ { key, isComposing }) =>
      void (key === "Enter" && !isComposing && this.context.run());
    return h("div", { class: "flag" },
      h("label", { class: kind === "bool" ? "toggle" : "field" }, h("code", CODE, `--${name}`),
        h("input", { name: json, oninput, onkeydown, "aria-invalid": isInvalid,
          "aria-describedby": `${name}-hint`, ...kind === "bool"
            ? { type: "checkbox", checked: value }
            : { type: "text", value, spellcheck: "false", autocapitalize: "off",
              autocomplete: "off", inputmode: digits && "numeric" } })),
      h("p", { id: `${name}-hint`, class: "note" }, t(`flag.${name}`), isInvalid && h("strong",
        null, t(`demo.invalid.${kind}`, { value: shorten(String(value)), min, max }))));
  }

  render() {
    const { t, tab, host, context, data, layout } = this;
    this.story?.player.setLayout(layout);
    if (layout.frame === "slide") {
      const [{ controller }, poster] = [context, context.poster()];
      const player = [this.story?.view({ empty: controller.status, poster }),
        !poster && !this.story?.isLoaded && h("p", { class: "paper note" }, t("run.unprinted")),
        h("div", { class: "feedback" }, statusLine(controller))];
      return slide(t, context, { player, walk: this.walk() });
    }
    if (!this.outputs && !host.preview) return null;
    const output = this.outputs?.[tab]
      ?? (this.previews[tab] ??= compareOutput(data, tab, host.section));
    if (this.isOutputOnly) {
      return h("div", { class: "lesson printed" }, this.tabsView(), this.outputView(output));
    }
    return this.placesControls ? this.lessonView(output) : this.embeddedView(output);
  }

  /**
   * The course's layout. The stage has its place before it has a story, so that Run never moves.
   * @private
   * @param {Output} output
   */
  lessonView(output) {
    const { t, context } = this;
    const tools = () => this.toolsView(output);
    const boxes = this.story?.lessonView(context, tools);
    const golden = h("div", { class: "card printed" },
      h("div", { class: "printed-head" }, h("b", null, t("lesson.golden")), context.controls()),
      this.outputView(output), this.tabsView());
    return frame({ player: boxes?.scene, lanes: boxes?.transport,
      details: [golden, !boxes && tools()], state: `demo ${boxes?.state ?? "lesson"}` });
  }

  /**
   * @private
   * @param {Output} output
   */
  embeddedView(output) {
    const story = this.story?.isLoaded ? this.story : null;
    const printed = h("div", { class: "card printed" }, this.tabsView(), this.outputView(output));
    return frame({ player: story?.view({ extra: fullScreenButton(this.t, this.context) }),
      lanes: story?.lanesView(), details: [printed, this.toolsView(output)], state: "demo" });
  }

  /** @private Chooses the output's language, and whether it is shown as exact text. */
  tabsView() {
    const { t, tab, context } = this;
    const change = (/** @type {Partial<Demo>} */ values) => {
      Object.assign(this, values);
      context.update();
    };
    return h("div", { class: "tabs" },
      context.lang !== "th" && h("div", { role: "group", "aria-label": t("demo.language") },
        /** @type {Lang[]} */ ([context.lang, "th"]).map((lang) => button(t(`demo.tab.${lang}`),
          () => change({ tab: lang }), { "aria-pressed": lang === tab }))),
      toggle(t("demo.exact"), this.isExact, (isExact) => change({ isExact })));
  }

  /**
   * @private
   * @param {Output} output
   */
  outputView(output) {
    const { t, tab, context } = this;
    const text = this.isExact
      ? scroller(t("demo.exact"), h("pre", null, new TextDecoder().decode(output.bytes)))
      : sectionsView(t, output, context.lang);
    return [output.difference && differenceView(t, output.difference), this.previewLabelView(),
      h("div", { part: "output", class: "output", role: "group", "aria-label": t("demo.output"),
        lang: tab, translate: "no", key: this.runs,
        tabindex: this.host.hasAttribute("data-scrolls") && 0 }, text)];
  }

  /**
   * @private
   * @param {Output} output
   */
  toolsView(output) {
    const { t, context, story } = this;
    return h("div", { class: "extras" }, story?.isLoaded && story.toolsView(),
      this.outputs && this.bytesPanel.render(t("demo.bytes"), () =>
        scroller(t("demo.bytes"), h("pre", CODE, hexDump(output.bytes))), { part: "bytes" }),
      context.course?.embed && this.embedPanel.view(t, context,
        () => ({ attributes: { ...this.attributes(), preview: "true" } })));
  }

  /** @private A preview is the golden output, whatever the flags are. */
  previewLabelView() {
    const flags = this.changedFlags().map(({ name, golden }) => `--${name}=${golden}`).join(" ");
    return !this.outputs && flags !== ""
      && h("p", { class: "note preview-label" }, this.t("demo.preview-of-others", { flags }));
  }

  /** @private Returns the flags whose values are not those of the golden output. */
  changedFlags() {
    const { options } = this.input();
    return this.data.flags.filter(({ json, golden }) => `${options[json]}` !== golden);
  }

  /** Returns the attributes that reproduce the reader's flags. */
  attributes() {
    const { demo, options } = this.input();
    const changed = this.changedFlags();
    return { demo, section: this.host.section ?? "",
      ...Object.fromEntries(changed.map(({ json }) => [attributeOf(json), `${options[json]}`])) };
  }
}
