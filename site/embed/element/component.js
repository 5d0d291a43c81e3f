// The life cycle that <klog-demo> and <klog-playground> share: it loads their view and the engine,
// runs them through the controller, renders them and dispatches their events.

import { Controller, IDLE } from "../../ui/base/controller.js";
import { button, focusNearButton, statusLine, stopButton } from "../../ui/base/controls.js";
import shellStyles from "../../ui/css/shell.css";
import { h, render } from "../../ui/base/dom.js";
import { mainThreadNotice } from "../../ui/base/error-text.js";
import { languageOf, translator } from "../../ui/base/i18n.js";
import { emit, emitError } from "./events.js";
import { Poster, alertFallbackView, fallbackView } from "./fallback.js";
import { availableHeight, onShown } from "./host-page.js";
import { updateClicker } from "./keys.js";
import { repairContent } from "./markdown-repair.js";
import { Moves } from "./moves.js";
import { protectScripts } from "./no-translate.js";
import { Preloader } from "../load/preloader.js";
import { getSession, setup } from "../load/session.js";
import { Shadow } from "./shadow.js";

/** @import { Call, Context, Outcome, View } from "../../ui/types.js" */
/** @import { DemoCard } from "./demo-card.js" */
/** @import { KlogElement } from "../element.mjs" */
/** @import { Session, Views } from "../load/session.js" */

/**
 * What differs between the elements.
 * @typedef {object} Kind
 * @property {(views: Required<Views>, context: Context, call: Call) => View | Promise<View>}
 *   createView
 * @property {(host: any) => string} label
 * @property {(host: any) => unknown[]} identity the view starts again when any of these changes
 * @property {(host: any) => object} input the detail of klog-run before the view has loaded
 * @property {(host: any) => boolean} showsView whether the view is needed before the first run
 * @property {(host: any) => boolean} [needsCluster] whether it has the cluster view
 * @property {boolean} [isDemo] its view fills a DemoCard
 */

export class Component {
  /**
   * @param {KlogElement} host
   * @param {Kind} kind
   */
  constructor(host, kind) {
    this.host = host;
    this.kind = kind;
    this.shadow = new Shadow(host);
    this.root = this.shadow.root;
    /** @type {Views | null} */
    this.views = null;
    this.identity = "";
    this.label = "";
    /** @type {Context["lang"]} */
    this.lang = "en";
    /** @type {Session | null} */
    this.session = null;
    /** @type {View | null} */
    this.view = null;
    this.controller = this.createController(true);
    /** @type {Controller[]} of the view's other tasks */
    this.others = [];
    /** @type {Promise<Outcome | null> | null} */
    this.running = null;
    /** the current run has read its input */
    this.hasInput = false;
    /** @type {Outcome | null} */
    this.result = null;
    /** klog-ready was dispatched */
    this.isReady = false;
    this.isDirty = false;
    this.preloader = new Preloader(this);
    /** @private @type {DemoCard | null} */
    this.ownCard = null;
    this.moves = new Moves(this);
    this.poster = new Poster(() => this.update());
    onShown(host, () => this.fit());
    this.onHashChange = () => this.view?.openLink?.();
  }

  /** A demo's card. In the course, it has none until its view has been downloaded. */
  get card() {
    if (this.kind.isDemo && setup.DemoCard) this.ownCard ??= new setup.DemoCard(this);
    return this.ownCard;
  }

  /** Whether it has started the engine, or is about to. */
  get usesEngine() {
    return this.isReady || this.running !== null || this.preloader.isLoadingEngine;
  }

  /** @param {boolean} isMain */
  createController(isMain) {
    return new Controller({
      t: (key, values) => translator(this.lang)(key, values),
      onChange: () => this.update(),
      onProgress: ({ loaded, total }) => this.emit("klog-progress", { loaded, total }),
      onError: (error) => {
        this.emitError(error);
        return isMain ? this.explain(error) : null;
      },
      notice: () => mainThreadNotice(translator(this.lang), this.session?.engine ?? null),
    });
  }

  /** Brings the component up to date with its attributes and its place in the page. */
  connect() {
    const { host, kind } = this;
    repairContent(host);
    if (!kind.isDemo) protectScripts(host);
    this.poster.read(host);
    this.label = kind.label(host);
    const lang = languageOf(host);
    const identity = JSON.stringify([lang, host.base, host.workerUrl, kind.identity(host)]);
    if (identity !== this.identity) {
      this.stop();
      this.invalidate();
      const old = this.session;
      Object.assign(this, { identity, lang, view: null, others: [], isReady: false });
      this.card?.show(null);
      this.session = getSession(host.base, host.workerUrl);
      if (old !== this.session) old?.leave(this);
    }
    this.session?.users.add(this);
    updateClicker(host);
    window.addEventListener("hashchange", this.onHashChange);
    this.shadow.forgetStyles();
    this.preloader.start();
    this.render();
  }

  disconnect() {
    this.stop();
    this.preloader.cancel();
    window.removeEventListener("hashchange", this.onHashChange);
    this.session?.leave(this);
    updateClicker(this.host);
  }

  /** Loads the view if it is needed before a run. A busy controller is loading it already. */
  showView() {
    const isNeeded = this.kind.showsView(this.host) || this.card?.areFlagsOpen;
    if (isNeeded && !this.view && !this.controller.isBusy) void this.requestView();
  }

  requestView() {
    return this.controller.run((call) => this.loadView(call).then(() => IDLE));
  }

  /** @param {Call} call */
  async loadView(call) {
    const { host, kind, session } = this;
    /** @type {Required<Views>} has at least the view of this kind */
    const views = await (setup.course?.loadViewsOf(host)
      ?? session?.load(kind.needsCluster?.(host)));
    call.signal.throwIfAborted();
    if (!this.view) {
      this.views = views;
      const view = await kind.createView(views, this.context(views), call);
      call.signal.throwIfAborted();
      this.view = view;
      view.start?.();
    }
    return this.view;
  }

  /** @param {Call} call */
  async startEngine(call) {
    await this.view?.prepare?.();
    const engine = await /** @type {Session} */ (this.session).loadEngine();
    if (engine.rung === null) await engine.start(call);
    call.signal.throwIfAborted();
    if (!this.isReady) {
      this.isReady = true;
      for (const user of this.session?.users ?? []) user.update(); // removes their download hints
      this.emit("klog-ready", { version: setup.files.version });
    }
    return engine;
  }

  /**
   * @param {Views} views
   * @returns {Context}
   */
  context({ cluster }) {
    return {
      host: this.host, lang: this.lang, course: setup.course, controller: this.controller, cluster,
      engine: { call: async (method, args, call) => {
        const engine = await this.startEngine(/** @type {Call} */ (call));
        const isUnlimited = this.view?.runsLong && !this.host.hasAttribute("timeout");
        const timeoutMs = isUnlimited ? 0 : this.host.timeout;
        return engine.call(method, args, { ...call, timeoutMs });
      } },
      runningEngine: () => this.session?.engine?.rung ? this.session.engine : null,
      poster: () => this.posterView(),
      card: this.card,
      addController: () => {
        const controller = this.createController(false);
        this.others.push(controller);
        return controller;
      },
      run: () => this.run(),
      invalidate: () => this.invalidate(),
      emit: (name, detail) => this.emit(name, detail),
      hint: () => this.hint(),
      update: () => this.update(),
    };
  }

  /** @returns {Promise<Outcome | null>} */
  async run() {
    const { host, kind } = this;
    if (this.running && kind.isDemo) return this.running;
    if (!host.isConnected || !this.emit("klog-run", this.view?.input() ?? kind.input(host))) {
      return null;
    }
    this.preloader.cancel(); // a later preload would wipe this run's error
    this.result = null;
    this.hasInput = false;
    const end = () => {
      if (this.running === running) this.running = null;
      this.update();
    };
    const running = this.running = this.controller.run(async (call) => {
      try {
        const view = await this.loadView(call);
        await this.startEngine(call);
        call.signal.throwIfAborted(); // by a klog-ready listener
        this.hasInput = true;
        return await view.run(call);
      } finally {
        end(); // before klog-error, whose listener may want to run again
      }
    });
    const result = await running;
    end(); // a stopped task may still be loading, or may never have started
    if (result) {
      this.result = result;
      this.render(); // so that a listener sees what the reader does
      this.emit("klog-result", result);
    }
    return result;
  }

  stop() {
    const { controller, running } = this;
    const wasPreloading = controller.isBusy && !running;
    for (const each of [controller, ...this.others]) each.stop();
    if (wasPreloading) controller.set("idle");
    if (running || !this.kind.isDemo) this.view?.clear();
    this.running = null;
  }

  /** Discards the result. A run that has not read its input yet continues with the new one. */
  invalidate() {
    const { controller } = this;
    this.result = null;
    this.moves.forget();
    this.view?.clear();
    if (this.running && this.hasInput) this.stop();
    else if (!controller.isBusy) controller.set("idle");
    this.update();
  }

  reset() {
    this.stop();
    this.invalidate();
    this.view?.reset();
    this.card?.show(null);
    if (this.host.isConnected) this.showView();
  }

  /**
   * Lets the view show an error at its field.
   * @param {unknown} error
   */
  explain(error) {
    const status = this.view?.explain?.(error) ?? null;
    if (status === null) return null;
    this.render();
    // A run that a script started must not take the focus from elsewhere in the page.
    const field = this.root.querySelector("[aria-invalid=true]");
    if (this.root.activeElement && field instanceof HTMLElement) field.focus();
    return status;
  }

  /**
   * @param {string} name
   * @param {unknown} detail
   * @returns {boolean} false if a listener cancelled it
   */
  emit(name, detail) {
    return emit(this.host, name, detail);
  }

  /** @param {unknown} error */
  emitError(error) {
    emitError(this.host, error);
  }

  /** Warns of the download, where the course does not make it ahead of use. */
  hint() {
    const mb = setup.course?.downloadMB;
    return mb && this.host.loading === "click" && !this.session?.engine?.rung
      ? translator(this.lang)("run.download", { mb }) : "";
  }

  update() {
    if (this.isDirty) return;
    this.isDirty = true;
    queueMicrotask(() => this.isDirty && this.render());
  }

  render() {
    this.isDirty = false;
    const { host, controller, lang } = this;
    this.shadow.setState(controller.state);
    this.updateStyles();
    const content = this.card?.view() ?? this.plainView();
    const focused = this.root.activeElement;
    render(this.root, h("div", { role: "group", lang,
      class: host.present ? "frame presenting" : "frame", "aria-label": this.label }, content));
    // The Stop button must not take the focus with it when a run ends.
    if (focused?.matches(".stop[hidden]")) {
      focusNearButton(focused);
    }
    // A view that has just loaded may have a Run button in another place.
    if (focused?.matches("[part=run]") && !focused.isConnected) {
      /** @type {HTMLElement | null} */ (this.root.querySelector("[part=run]"))?.focus();
    }
    this.fit();
  }

  /** A module that is loaded on demand may bring a style sheet. */
  updateStyles() {
    const { views } = this;
    const ofViews = views ? [views.styles, ...views.loadedStyles()] : [];
    this.shadow.setStyles([shellStyles, ...this.card?.styles ?? [], ...ofViews]);
  }

  /** Draws a view that has its own buttons. Until it has loaded, the author's content shows. */
  plainView() {
    const { host } = this;
    const content = this.view?.render() ?? null;
    const poster = !content && this.posterView();
    return [
      !content && alertFallbackView(host),
      !content && this.controls(),
      poster ? h("div", { class: "ui opening" }, poster) : !content && this.unprintedView(),
      fallbackView(host, content === null),
      content && h("div", { class: "ui" }, content),
    ];
  }

  /** Says on paper that the element has not run. The course's own content needs no such note. */
  unprintedView() {
    return !setup.course && h("p", { class: "ui paper" }, translator(this.lang)("run.unprinted"));
  }

  posterView() {
    return this.poster.view(translator(this.lang)("run.poster"));
  }

  controls() {
    const { controller, view } = this;
    const t = translator(this.lang);
    const isRunning = this.running !== null;
    // The course's view puts the buttons elsewhere, so a press could be lost as it arrives.
    const awaitsView = setup.course && !view && this.kind.showsView(this.host);
    if (awaitsView && !isRunning && controller.state !== "failed") {
      return h("div", { class: "ui task" }, statusLine(controller));
    }
    return h("div", { part: "controls", class: "ui task" },
      h("div", { part: "buttons", class: "row" },
        button(t("run.run"), () => this.run(),
          { part: "run", class: "primary", disabled: isRunning }),
        stopButton(controller, isRunning, () => this.stop())),
      statusLine(controller, this.hint()));
  }

  /** Makes the element scroll inside if its page would cut it off. */
  fit() {
    if (setup.course) return; // which never does, and is spared the forced layout
    const frame = /** @type {HTMLElement} */ (this.root.firstElementChild);
    const height = availableHeight(this.host,
      this.host.present ? this.host.clientHeight : frame.scrollHeight);
    frame.classList.toggle("clipped", height < Infinity);
    // eslint-disable-next-line no-restricted-properties -- a strict CSP allows the CSSOM
    frame.style.maxHeight = height < Infinity ? `${height}px` : "";
  }
}
