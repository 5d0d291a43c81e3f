// The view of <klog-demo>: its flags, and its output beside the golden text.

import { callDemo, callDraw } from "../../runtime/calls.js";
import { klogError, serializeError } from "../../runtime/error.js";
import { attributeOf, isOn } from "../attributes.js";
import { CODE, Disclosure, button, scroller, statusLine, toggle } from "../controls.js";
import { differenceText, differenceView } from "../difference.js";
import { h } from "../dom.js";
import { EmbedPanel } from "../export.js";
import { shorten, translator } from "../i18n.js";
import { hexDump, sectionsView } from "./output.js";
import { stepperView } from "./stepper.js";
import { compareOutput } from "./verdict.js";

/** @import { KlogDemoElement } from "../../embed/element.mjs" */
/** @import { DrawnPicture } from "../../runtime/internal.js" */
/** @import { Call, Context, DemoData, Flag, Lang, State, View } from "../types.js" */
/** @import { Output } from "./verdict.js" */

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
    /** @type {DrawnPicture[] | null} */
    this.pictures = null;
    /** the language of the visible tab */
    this.tab = context.lang;
    this.isExact = false;
    this.drawing = context.addController();
    this.bytesPanel = new Disclosure(context.update);
    this.picturePanel = new Disclosure(() => this.draw());
    this.embedPanel = new EmbedPanel(context.update);
    this.reset();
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
  }

  clear() {
    this.outputs = this.pictures = null;
    this.invalid = undefined;
    this.drawing.stop();
  }

  /**
   * Warms the engine up, because browsers compile each wasm function at its first call. The result
   * is discarded, and any error shows again on Run.
   */
  preloaded() {
    const { demo, options } = this.input();
    const { signal } = new AbortController();
    callDemo(this.context.engine, demo, options, { signal }).catch(() => {});
  }

  /** Refuses an unknown demo or section, so that the default is not mistaken for it. */
  checkNames() {
    const known = { demo: Object.keys(__KLOG_CONTENT__.demos),
      section: this.data.sections.map(({ id }) => id) };
    for (const [name, allowed] of Object.entries(known)) {
      const value = this.host.getAttribute(name) ?? "";
      if (!value || allowed.includes(name === "demo" ? value.toLowerCase() : value)) continue;
      throw klogError("usage", this.t("run.unknown", { name, value: shorten(value),
        allowed: allowed.join(", ") }), {}, name);
    }
  }

  /** @param {Call} call */
  async run(call) {
    const { t, context: { engine, lang }, host: { demo, section } } = this;
    this.clear();
    this.checkNames();
    const { options } = this.input();
    // The released result is the Thai output, whatever the page shows.
    const thai = await callDemo(engine, demo, options, call);
    const translated = lang === "th" ? thai
      : await callDemo(engine, demo, { ...options, lang }, call);
    const th = compareOutput(this.data, "th", section, thai);
    const shown = compareOutput(this.data, lang, section, translated);
    this.outputs = { th, [lang]: shown };
    this.runs++;
    if (!shown.difference && th.difference) this.tab = "th";
    this.draw();

    const difference = shown.difference ?? th.difference;
    /** @type {State} */
    const state = difference ? "differs" : thai.golden ? "same" : "own";
    const words = t(`demo.${state === "same" && lang !== "th" ? "same-both" : state}`, {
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

  /** Asks the engine for the pictures of the run, if their panel is open. */
  draw() {
    this.context.update();
    if (!this.picturePanel.isOpen || this.pictures || !this.outputs) return;
    void this.drawing.run(async (call) => {
      const { demo, options } = this.input();
      this.pictures = (await callDraw(this.context.engine, demo, options, call)).pictures;
      return { state: "idle", words: "" };
    });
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
    const { t, tab, host, context, data } = this;
    if (!this.outputs && !host.preview) return null;
    const output = this.outputs?.[tab] ?? compareOutput(data, tab, host.section);
    const change = (/** @type {Partial<Demo>} */ values) => {
      Object.assign(this, values);
      context.update();
    };
    const pictures = data.pictures.filter(({ sections }) =>
      !host.section || sections.includes(host.section)).map(({ name }) => name);
    return [
      h("div", { class: "tabs" },
        context.lang !== "th" && h("div", { role: "group", "aria-label": t("demo.language") },
          /** @type {Lang[]} */ ([context.lang, "th"]).map((lang) => button(t(`demo.tab.${lang}`),
            () => change({ tab: lang }), { "aria-pressed": lang === tab }))),
        toggle(t("demo.exact"), this.isExact, (isExact) => change({ isExact }))),
      output.difference && differenceView(t, output.difference),
      h("div", { part: "output", class: "output", role: "group", "aria-label": t("demo.output"),
        lang: tab, translate: "no", key: this.runs }, this.isExact
        ? scroller(t("demo.exact"), h("pre", null, new TextDecoder().decode(output.bytes)))
        : sectionsView(t, output, context.lang)),
      this.outputs && this.bytesPanel.render(t("demo.bytes"), () =>
        scroller(t("demo.bytes"), h("pre", CODE, hexDump(output.bytes))), { part: "bytes" }),
      this.outputs && pictures.length > 0 && this.picturePanel.render(t("demo.pictures"), () =>
        this.pictures?.filter(({ name }) => pictures.includes(name))
          .map((picture) => stepperView(t, picture)) ?? statusLine(this.drawing),
      { part: "picture" }),
      context.course?.embed && this.embedPanel.view(t, context, () => this.attributes()),
    ];
  }

  /** Returns the attributes that reproduce the reader's flags. */
  attributes() {
    const { demo, options } = this.input();
    const changed = this.data.flags.filter(({ json, golden }) => `${options[json]}` !== golden);
    return { demo, section: this.host.section ?? "",
      ...Object.fromEntries(changed.map(({ json }) => [attributeOf(json), `${options[json]}`])) };
  }
}
