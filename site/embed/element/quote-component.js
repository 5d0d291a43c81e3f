// The life cycle of <klog-quote>: it loads the quote's view and an engine, runs the command, shares
// that run with the page's other quotes, and dispatches the events.

import { Controller, IDLE } from "../../ui/base/controller.js";
import { focusNearButton } from "../../ui/base/controls.js";
import barStyles from "../../ui/css/verdict-bar.css";
import quoteStyles from "../../ui/css/quote-bar.css";
import shellStyles from "../../ui/css/shell.css";
import { render } from "../../ui/base/dom.js";
import { mainThreadNotice } from "../../ui/base/error-text.js";
import { languageOf, translator } from "../../ui/base/i18n.js";
import { barView } from "../../ui/quote/bar.js";
import { emit, emitError } from "./events.js";
import { marginAbove, whenIn } from "./host-page.js";
import { protectBlock } from "./no-translate.js";
import { QuoteSession } from "../load/quote-session.js";
import { getSession, setup } from "../load/session.js";
import { Shadow } from "./shadow.js";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { Engine } from "../../runtime/engine.js" */
/** @import { Quote } from "../../ui/quote/quote.js" */
/** @import { PageRun } from "../../ui/quote/runs.js" */
/** @import { Call, Lang, QuoteContext } from "../../ui/types.js" */
/** @import { KlogQuoteElement, KlogQuoteResult } from "../element.mjs" */
/** @import { QuoteScript } from "../load/quote-session.js" */
/** @import { Views } from "../load/session.js" */

/** @type {WeakMap<object, QuoteComponent>} */
const components = new WeakMap();

/** @param {object} host */
export const componentOf = (host) => /** @type {QuoteComponent} */ (components.get(host));

export class QuoteComponent {
  /** @param {KlogQuoteElement} host */
  static attach(host) {
    components.set(host, new QuoteComponent(host));
  }

  /** @param {KlogQuoteElement} host */
  constructor(host) {
    this.host = host;
    this.shadow = new Shadow(host);
    /** @type {Lang} */
    this.lang = "en";
    /** @type {QuoteSession | null} */
    this.session = null;
    /** @type {QuoteScript | null} */
    this.script = null;
    /** @type {Quote | null} the view */
    this.quote = null;
    /** @type {Views | null} the other elements' views, once Watch or Files has loaded them */
    this.views = null;
    /** @type {Engine | null} once klog-ready was dispatched */
    this.engine = null;
    this.controller = this.createController();
    this.panelController = this.createController();
    /** @type {Promise<KlogQuoteResult | null> | null} */
    this.running = null;
    /** @type {KlogQuoteResult | null} */
    this.result = null;
    /** false if the reader has run another quote, whose verdict alone is announced */
    this.isAnnounced = true;
    /** @type {IntersectionObserver | null} of loading="lazy" */
    this.observer = null;
    /** @type {MutationObserver | null} keeps a translator away from the block */
    this.blockObserver = null;
    /** in pixels; the bar moves up by this, so that it stands with its block */
    this.marginAbove = 0;
    this.isDirty = false;
  }

  /** Whether Watch or Files has started the whole engine, or is about to. */
  get usesEngine() {
    return this.panelController.isBusy || this.views !== null;
  }

  /** @private */
  createController() {
    const { host } = this;
    return new Controller({
      t: (key, values) => translator(this.lang)(key, values),
      onChange: () => this.update(),
      onProgress: ({ loaded, total }) => emit(host, "klog-progress", { loaded, total }),
      onError: (error) => {
        emitError(host, error);
        return null;
      },
      notice: () => mainThreadNotice(translator(this.lang), this.engine),
    });
  }

  /** Brings the component up to date with its attributes and its place in the page. */
  connect() {
    const { host } = this;
    const lang = languageOf(host);
    const session = QuoteSession.of(getSession(host.base, host.workerUrl));
    if (lang !== this.lang || session !== this.session) {
      this.reset();
      if (session !== this.session) this.session?.leave(this);
      Object.assign(this, { lang, session, quote: null, views: null, engine: null });
    }
    session.join(this);
    this.blockObserver?.disconnect();
    this.blockObserver = protectBlock(host);
    this.observer?.disconnect();
    if (host.loading === "eager") this.preload();
    if (host.loading === "lazy") this.observer = whenIn(host, "near", () => this.preload());
    this.marginAbove = marginAbove(host);
    this.shadow.forgetStyles();
    this.render();
  }

  disconnect() {
    this.reset();
    this.observer?.disconnect();
    this.blockObserver?.disconnect();
    this.session?.leave(this);
  }

  /** @private Nobody has asked for the engine yet, so a failure is only an event. */
  preload() {
    if (this.engine || this.controller.state !== "idle") return;
    void this.controller.run(async (call) => {
      await this.startEngine(call).catch((error) => {
        if (!call.signal.aborted) emitError(this.host, error);
      });
      return IDLE;
    });
  }

  /**
   * @private
   * @param {Call} call
   * @returns {Promise<Caller>} an engine whose calls end with that call
   */
  async startEngine(call) {
    const { host } = this;
    const session = /** @type {QuoteSession} */ (this.session);
    const script = await session.loadScript();
    call.signal.throwIfAborted();
    const engine = await session.loadEngine(script, this.viewFrom(script).isOfScenario);
    if (engine.rung === null) await engine.start(call);
    call.signal.throwIfAborted();
    const isFirst = this.engine === null;
    this.engine = engine;
    if (isFirst) emit(host, "klog-ready", { version: setup.files.version });
    return { call: (name, args) => engine.call(name, args, { ...call, timeoutMs: host.timeout }) };
  }

  /**
   * Returns the view, which it creates if needed.
   * @private
   * @param {QuoteScript} script
   */
  viewFrom(script) {
    this.script = script;
    return this.quote ??= new script.Quote({
      host: this.host,
      lang: this.lang,
      panelController: this.panelController,
      update: () => this.update(),
      run: () => this.run(),
      reset: () => this.reset(),
      invalidate: (status) => this.invalidate(status),
      reveal: () => this.reveal(),
      loadPanel: (request) => this.loadPanel(request),
    });
  }

  /** @returns {Promise<KlogQuoteResult | null>} */
  async run() {
    const { host, session } = this;
    if (this.running) return this.running;
    const command = this.quote?.ownCommand ?? host.getAttribute("run");
    if (!host.isConnected || !session || !emit(host, "klog-run", { command })) return null;
    this.observer?.disconnect();
    /** @type {PageRun | null} */
    let run = null;
    const result = await this.settle({ isAnnounced: true }, async (call) => {
      const script = await session.loadScript();
      call.signal.throwIfAborted();
      const quote = this.viewFrom(script);
      quote.page.forget();
      const source = quote.read(); // an author's mistake shows without a download
      const finished = await quote.run(source, await this.startEngine(call));
      call.signal.throwIfAborted();
      run = finished;
      return quote.judge(run, source);
    });
    if (run) await this.share(run);
    return result;
  }

  /**
   * Judges the page's other quotes of the same command or scenario.
   * @private
   * @param {PageRun} run
   */
  async share(run) {
    const script = /** @type {QuoteScript} */ (this.script);
    const others = this.viewFrom(script).page.hosts.flatMap((host) => components.get(host) ?? [])
      .filter((other) => other !== this && other.session === this.session && !other.running);
    await Promise.all(others.map((other) => {
      const quote = other.viewFrom(script);
      return quote.awaits(run)
        && other.settle({ isAnnounced: false }, async () => quote.judge(run, quote.read()));
    }));
  }

  /**
   * Runs a task that gives the quote its verdict, and dispatches the result.
   * @private
   * @param {{ isAnnounced: boolean }} options
   * @param {(call: Call) => Promise<KlogQuoteResult>} task
   */
  async settle({ isAnnounced }, task) {
    this.isAnnounced = isAnnounced;
    this.result = null;
    const end = () => {
      if (this.running === running) this.running = null;
      this.update();
    };
    const running = this.running = this.controller.run((call) => task(call).catch((error) => {
      if (!call.signal.aborted) this.quote?.clear();
      end(); // before klog-error, whose listener may want to run again
      throw error;
    }));
    const result = await running;
    end();
    if (result) {
      this.result = result;
      this.render(); // so that a listener sees what the reader does
      emit(this.host, "klog-result", result);
    }
    return result;
  }

  /** @private @type {QuoteContext["loadPanel"]} */
  async loadPanel(request) {
    const { whole } = /** @type {QuoteSession} */ (this.session);
    const outcome = await this.panelController.run(async (call) => {
      /** @type {Required<Views>} */
      const views = this.views = await whole.load("scenario" in request);
      const { host, lang } = this;
      const context = { host, lang, engine: whole, update: () => this.update() };
      const options = { ...call, timeoutMs: host.timeout };
      const panel = await ("scenario" in request ? views.scenarioPanel(context, request, options)
        : views.quotePanel(context, request, options));
      return { ...IDLE, panel };
    });
    return outcome?.panel ?? null;
  }

  stop() {
    const { controller, running } = this;
    const wasPreloading = controller.isBusy && !running;
    controller.stop();
    this.panelController.stop();
    if (wasPreloading) controller.set("idle");
    if (running) this.quote?.clear();
    this.running = null;
  }

  /**
   * Discards the result.
   * @private
   * @param {string} status
   */
  invalidate(status) {
    this.stop();
    this.result = null;
    this.isAnnounced = true;
    this.controller.set("idle", status);
  }

  reset() {
    this.invalidate("");
    this.quote?.reset();
  }

  update() {
    if (this.isDirty) return;
    this.isDirty = true;
    queueMicrotask(() => this.isDirty && this.render());
  }

  /** @private */
  reveal() {
    this.render();
    this.shadow.root.firstElementChild?.scrollIntoView({ block: "nearest" });
  }

  /** @private */
  render() {
    const { controller, lang, quote, script, shadow, views, isAnnounced, marginAbove } = this;
    this.isDirty = false;
    shadow.setState(controller.state);
    const ofViews = views ? [views.styles, ...views.loadedStyles()] : [];
    shadow.setStyles([shellStyles, barStyles, quoteStyles, ...ofViews, script?.styles ?? ""]);
    const focused = shadow.root.activeElement;
    render(shadow.root, barView({ lang, controller, quote, isAnnounced, marginAbove,
      isRunning: this.running !== null, run: () => this.run(), stop: () => this.stop() }));
    // The Stop button must not take the focus with it when a run ends.
    if (focused?.matches(".stop[hidden]")) focusNearButton(focused);
  }
}
