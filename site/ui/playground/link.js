// The link that a page was opened with: a shared script, or the name of an example.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { linkedExample } from "../saved/migrations.js";
import { withSetup } from "../session/draft.js";
import { readShareLink, withoutShare } from "../base/share-link.js";
import { exceedsScriptLimits } from "./limits.js";

/** @import { Uses } from "./types.js" */

/**
 * @typedef {Uses<"t" | "context" | "source" | "session"> & { ownScript(): string, reset(): void }}
 *   Parts ownScript: the one that a visit without the link opens
 */

export class Link {
  #parts;
  #opensExamples;
  #problem = "";
  /** @type {{ script: string, own: string } | null} the link's script, and the one that it hides */
  #opened = null;

  /**
   * @param {Parts} parts
   * @param {boolean} opensExamples
   */
  constructor(parts, opensExamples) {
    this.#parts = parts;
    this.#opensExamples = opensExamples;
  }

  /** Why the link could not be opened, or "". */
  get problem() {
    return this.#problem;
  }

  get isInAddress() {
    return this.#script !== undefined;
  }

  /**
   * Follows the address: shows its link's script, or the reader's own again once the link has gone.
   * A link's script is only saved once the reader changes it.
   */
  open() {
    const { t, context, source, session, ownScript } = this.#parts;
    const linked = this.#script;
    if (linked === undefined) return this.#leave();
    if (!context.course) requestAnimationFrame(() => context.host.scrollIntoView());
    context.update();
    if (linked === null || exceedsScriptLimits(linked)) {
      this.#problem = t(linked === null ? "play.broken-link" : "play.large-link");
      return;
    }
    this.#problem = "";
    const script = withSetup(source.setup, linked);
    const isChanged = script !== session.script;
    this.#opened = { script, own: ownScript() };
    if (isChanged) session.openLinked(script);
    const mayLoad = session.answer || context.host.loading !== "click";
    if (linked && this.#example && mayLoad) {
      window.scrollTo(0, 0);
      void session.replay({ from: 0 });
    } else if (isChanged && session.answer) void session.replay();
  }

  /** Takes the link out of the address, or a reload would undo the reader's change. */
  close() {
    const opened = this.#opened;
    this.#problem = "";
    this.#opened = null;
    if (!this.isInAddress) return;
    history.replaceState(history.state, "", withoutShare(location.href));
    if (opened && opened.own !== this.#parts.session.script) this.#returnOnBack(opened.own);
  }

  /** Says that the reader's saved script is only hidden, and leads back to it. */
  view() {
    const { t, source, ownScript } = this.#parts;
    return this.#hidesOwn && ownScript() !== source.script
      && h("p", { class: "row note" }, t("play.linked"),
        button(t("play.close-link"), () => this.#showOwn(ownScript())));
  }

  /** Every change of the fragment comes here, so without a link to leave it must not render. */
  #leave() {
    if (!this.#problem && !this.#hidesOwn) return;
    const { context, ownScript } = this.#parts;
    this.#problem = "";
    if (this.#hidesOwn) this.#showOwn(ownScript());
    context.update();
  }

  get #hidesOwn() {
    const { script } = this.#parts.session;
    return script === this.#opened?.script && script !== this.#opened.own;
  }

  /** @param {string} own */
  #showOwn(own) {
    const { source, session, reset } = this.#parts;
    if (own === source.script) reset();
    else void session.replace(own);
  }

  get #example() {
    if (!this.#opensExamples) return undefined;
    const name = /#example=([^&#]*)/.exec(location.hash)?.[1];
    return name && linkedExample(name);
  }

  /** It is undefined if there is no link, and null if the link is damaged. */
  get #script() {
    const { examples } = __KLOG_CONTENT__;
    const name = this.#example;
    if (name !== undefined) return Object.keys(examples).includes(name) ? examples[name] : null;
    return this.#parts.source.controls.includes("share") ? readShareLink(location.hash) : undefined;
  }

  /**
   * Lets the browser's Back return to the script from before the link. The link has left the
   * address, so there may be no hashchange.
   * @param {string} own
   */
  #returnOnBack(own) {
    const { host } = this.#parts.context;
    const page = location.href;
    window.addEventListener("popstate", () => {
      if (host.isConnected && location.href === page) this.#showOwn(own);
    }, { once: true });
  }
}
