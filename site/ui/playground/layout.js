// Arranges the playground's views, and draws its toolbar and panels.

import { callFiles } from "../../runtime/calls.js";
import { bytesView, dumpView } from "../batch-view.js";
import { CODE, Disclosure, button, scroller, select, statusLine, stopButton } from "../controls.js";
import { differenceView } from "../difference.js";
import { h } from "../dom.js";
import { EmbedPanel, copyBox, download } from "../export.js";
import { SWEEPS } from "../sweeps/sweeps.js";
import { actionsView, settingsView } from "./actions.js";
import { editorView } from "./editor.js";
import { shareLink } from "./persistence.js";
import { pictureView } from "./picture.js";
import { lookupView } from "./readers.js";
import { append } from "./script.js";
import { captionView, expectedView } from "./transcript.js";

/** @import { Child } from "../dom.js" */
/** @import { Playground } from "./playground.js" */
/** @import { Source } from "./source.js" */

/** The transcript shows only the end of a long run. */
const MAX_TRANSCRIPT = 50_000;

export class Layout {
  /** @param {Playground} playground */
  constructor(playground) {
    const { context, t } = playground;
    this.playground = playground;
    this.t = t;
    this.transcriptPanel = new Disclosure(context.update);
    this.sharePanel = new Disclosure(context.update);
    this.downloadPanel = new Disclosure(context.update);
    this.embedPanel = new EmbedPanel(context.update);
    this.exporter = context.addController();
    /** @type {{ script: string, list: Awaited<ReturnType<typeof callFiles>> } | null} */
    this.files = null;
    /** @type {number | null} the position of the selected byte */
    this.byte = null;
    /** @type {Record<string, () => Child>} */
    this.sweeps = {};
  }

  /** @param {Source} source */
  render({ controls, views, goal, expected }) {
    const { t, playground } = this;
    const { context, model, difference, warning, steps, cursor, partitions } = playground;
    const shows = playground.shows.bind(playground);
    const has = (/** @type {string} */ name) => controls.includes(name);
    const selection = { selected: playground.selected, select: playground.select.bind(playground) };
    const transcript = () => scroller(t("play.transcript"), h("pre", { translate: "no" },
      steps?.slice(0, cursor).map(({ text }) => text).join("\n").slice(-MAX_TRANSCRIPT)));
    const isLive = ["picture", "log", "script", "transcript", "expected", "batch"].some(shows);
    const picture = (shows("picture") || shows("log")) && [
      pictureView(t, model, shows("bytes") ? selection : null, shows("picture")),
      partitions > 1 && h("p", { class: "note" }, t("live.first-partition", { count: partitions })),
    ];
    const lookup = picture && lookupView(t, model);
    // Beside expected output, the picture comes with the first run, and must not move the buttons.
    const isGolden = shows("expected");
    return [
      h("div", { class: "alert", role: "alert", hidden: !warning }, warning),
      isLive && h("div", { class: isGolden ? "playground golden" : "playground" },
        h("div", { class: "task" },
          goal && h("div", { part: "goal", class: "goal" }, h("b", null, t("play.goal")),
            h("pre", { translate: "no" }, goal)),
          !isGolden && picture,
          h("div", { part: "controls" }, actionsView(playground),
            h("div", { class: "row" }, settingsView(playground), this.toolbar(has))),
          h("div", { class: "feedback" }, statusLine(context.controller, context.hint()),
            stopButton(context.controller)),
          shows("batch") && this.newestBatch(),
          isGolden && steps && picture,
          lookup && h("div", { class: "live" }, lookup), // below its button, which must not move
          picture && (!isGolden || playground.isStepping) && captionView(playground),
          difference && differenceView(t, difference)),
        h("div", { class: "side" },
          isGolden && expected && expectedView(playground, expected),
          shows("bytes") && this.bytes(),
          has("examples") && this.gallery(),
          shows("script") && editorView(playground),
          has("examples") && this.confirmation(), // below the editor, which must not move
          shows("transcript") && (picture
            ? this.transcriptPanel.render(t("play.transcript"), transcript, { part: "output" })
            : h("div", { part: "output" }, transcript())),
          has("share") && this.sharePanel.render(t("play.share"), () =>
            copyBox(t, t("play.link"), shareLink(location.href, playground.script), 3)),
          has("download") && this.downloadPanel.render(t("play.download"), () => this.downloads()),
        )),
      Object.entries(SWEEPS).map(([name, create]) =>
        shows(name) && (this.sweeps[name] ??= create(t, context))()),
      has("embed") && context.course?.embed !== null && this.embedPanel.view(t, context, () => ({
        script: playground.script, goal, views: views.join(" "), controls: controls.filter((name) =>
          name !== "embed" && name !== "share").join(" ") || "none" })),
    ];
  }

  /** @param {(control: string) => boolean} has */
  toolbar(has) {
    const { t, playground } = this;
    const { script, steps, cursor, playTimer, source } = playground;
    const isEmpty = script.trim() === "";
    return h("span", { class: "action toolbar" },
      playground.shows("expected")
        ? button(t("run.run"), () => playground.replay(), { part: "run", class: "primary" })
        // Until the engine has started, nothing else may show the author's script running.
        : !steps && !isEmpty && !has("play") && button(t("run.run"), () => {
          this.focusPicture();
          playground.replay();
        }, { part: "run" }),
      has("play") && [
        button(t(playTimer ? "play.pause" : "play.play"),
          () => playTimer ? playground.pause() : playground.play(),
          { part: "run", disabled: isEmpty }),
        button(t("play.step"), () => {
          playground.pause();
          playground.step();
        }, { disabled: isEmpty }),
      ],
      has("undo") && button(t("play.undo"), () => playground.undo(),
        { disabled: !playground.canUndo }),
      has("reset") && button(t("play.reset"), () => playground.reset(),
        { part: "reset", disabled: script === source?.script }),
      playground.isStepping
        && h("small", null, t("picture.ui.step", { step: cursor, steps: steps?.length })));
  }

  /** Takes the focus from a button that is about to disappear. */
  focusPicture() {
    const { shadowRoot } = this.playground.context.host;
    /** @type {HTMLElement | null | undefined} */ (shadowRoot?.querySelector(".live"))?.focus();
  }

  /** Returns the name of the example that the script is, or "". */
  example() {
    const { examples } = __KLOG_CONTENT__;
    return Object.keys(examples).find((name) => examples[name] === this.playground.script) ?? "";
  }

  gallery() {
    const { t, playground } = this;
    const { examples } = __KLOG_CONTENT__;
    const names = Object.keys(examples);
    return select(t("play.examples"), this.example(),
      [["", t("play.choose")], ...names.map((name) => [name, t(`example.${name}`) || name])],
      (name) => {
        if (!name) return;
        playground.edit(examples[name] ?? "");
        playground.play();
      });
  }

  confirmation() {
    const { t } = this;
    const mark = __KLOG_CONTENT__.confirmed[this.example()];
    return mark && h("p", { class: "note" },
      mark.sentences.map((key) => t(`confirmed.${key}`, { version: mark.version })).join(" "));
  }

  newestBatch() {
    const { t, playground: { newest: [bytes, previous] } } = this;
    return bytes && h("div", { part: "batch", class: "newest", role: "group",
      "aria-label": t("play.newest") }, dumpView(t, bytes, previous));
  }

  bytes() {
    const { t, playground } = this;
    const { bytes, selected, end, context } = playground;
    const broker = end.brokers.get(selected?.broker ?? "") ?? end.leader;
    if (!selected) {
      return broker.batches.length > 0 && h("p", { class: "note" }, t("play.select-batch"));
    }
    if (!bytes) return !context.controller.isBusy && h("p", { class: "note" }, t("play.no-bytes"));
    // flip acts on the last segment, at the end of the script.
    const canFlip = !playground.isStepping
      && bytes.file === [...broker.segments.keys()].sort().at(-1);
    const pos = this.byte !== null && this.byte >= bytes.pos
      && this.byte < bytes.pos + bytes.hex.length / 2 ? this.byte : null;
    const set = (/** @type {number} */ byte) => {
      this.byte = byte;
      context.update();
    };
    const flip = () => {
      const isCached = [...broker.segments.values()].some(({ size, synced }) => synced < size);
      const name = end.cluster ? ` ${broker.name}` : "";
      const stop = broker.up ? `${isCached ? `fsync${name}\n` : ""}crash${name}\n` : "";
      playground.edit(append(playground.script,
        `${stop}flip ${pos}${name && ` --on${name}`}\nrestart${name}`));
      this.focusPicture();
    };
    return h("div", { part: "bytes", class: "bytes", role: "group", "aria-label": t("play.bytes") },
      bytesView(t, bytes, canFlip && { pos, set }),
      canFlip ? h("div", { class: "flip" }, button(t("play.flip"), flip,
        { disabled: pos === null, class: "primary" }),
      h("small", null, t(pos === null ? "play.select-byte" : "play.selected-byte", { pos })))
        : h("p", { class: "note" }, t("play.cannot-flip")));
  }

  downloads() {
    const { t, exporter, playground: { script, context } } = this;
    const list = this.files?.script === script ? this.files.list : null;
    const prepare = () => exporter.run(async (call) => {
      this.files = { script, list: await callFiles(context.engine, script, call) };
      return { state: "idle", words: t("play.files-ready") };
    });
    return h("div", { class: "task" },
      h("div", { class: "row" },
        button(t("play.download-script"), () => download("scenario.klog", script)),
        button(t("play.download-files"), prepare), stopButton(exporter)),
      (list || exporter.state !== "idle") && statusLine(exporter),
      h("ul", { class: "files" }, list?.map(({ name, data }) => h("li", null,
        button(name, () => download(name, data), { class: "link", ...CODE }), " ",
        t("play.size", { size: data.length })))));
  }
}
