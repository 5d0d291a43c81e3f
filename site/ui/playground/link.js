// The link that a page was opened with: a shared script, or the name of an example.

import { linkedExample } from "../saved/migrations.js";
import { withSetup } from "../session/draft.js";
import { readShareLink, withoutShare } from "../base/share-link.js";
import { exceedsScriptLimits } from "./limits.js";

/** @import { Uses } from "./types.js" */

export class Link {
  #parts;
  #opensExamples;
  #problem = "";

  /**
   * @param {Uses<"t" | "context" | "source" | "session">} parts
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

  /** Shows the link's script. It is only saved once the reader changes it. */
  open() {
    const { t, context, source, session } = this.#parts;
    const linked = this.#script;
    if (linked === undefined) return;
    if (!context.course) requestAnimationFrame(() => context.host.scrollIntoView());
    context.update();
    if (linked === null || exceedsScriptLimits(linked)) {
      this.#problem = t(linked === null ? "play.broken-link" : "play.large-link");
      return;
    }
    this.#problem = "";
    const script = withSetup(source.setup, linked);
    const isChanged = script !== session.script;
    if (isChanged) {
      if (session.answer && this.#example) this.#returnOnBack();
      session.openLinked(script);
    }
    const mayLoad = session.answer || context.host.loading !== "click";
    if (linked && this.#example && mayLoad) {
      window.scrollTo(0, 0);
      void session.replay({ from: 0 });
    } else if (isChanged && session.answer) void session.replay();
  }

  /** Takes the link out of the address, or a reload would undo the reader's change. */
  close() {
    this.#problem = "";
    if (!this.isInAddress) return;
    history.replaceState(history.state, "", withoutShare(location.href));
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
   * Lets the browser's Back return to the present script. A change to the example takes its link
   * out of the address, so there may be no hashchange.
   */
  #returnOnBack() {
    const { session, session: { script }, context: { host } } = this.#parts;
    const page = withoutShare(location.href);
    window.addEventListener("popstate", () => {
      if (host.isConnected && location.href === page) void session.replace(script);
    }, { once: true });
  }
}
