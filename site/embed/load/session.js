// What the elements of a page share: one engine, and the scripts that are loaded on demand.

import { STALL_MS } from "../../runtime/stall-timeout.js";
import { serverOrigin } from "../../runtime/trusted-types.js";
import { checkBrowser } from "../../ui/base/browser-support.js";
import { addMessages } from "../../ui/base/i18n.js";
import { once, retryURL } from "./once.js";
import { loadScript } from "./script-loader.js";

/** @import { Engine } from "../../runtime/engine.js" */
/** @import { ModuleFiles } from "../../runtime/internal.js" */
/** @import { Context, Course, CreateView } from "../../ui/types.js" */
/** @import { QuoteScript } from "./quote-session.js" */
/** @typedef {typeof import("./client.js").client} Client */
/** @typedef {typeof import("../../ui/views.js").views} CommonViews */
/** @typedef {Record<"demo" | "incident", CreateView>} OtherViews */
/**
 * @typedef {object} QuoteViews
 * @property {typeof import("../../ui/demo/quote-panels.js").quotePanel} quotePanel
 * @property {typeof import("../../ui/quote/scenario-panels.js").scenarioPanel} scenarioPanel
 */
/**
 * @typedef {CommonViews & Partial<OtherViews & QuoteViews & Client & Pick<Context, "cluster">>}
 *   Views
 */
/** @typedef {{ update(): void, readonly usesEngine?: boolean }} User an element, or a tool */

/** Where an entry point finds things. It fills this in before it defines the elements. */
export const setup = {
  /** the folder of the files, unless an element has the base attribute */
  home: "",
  files: __KLOG_FILES__,
  nonce: "",
  stallMs: STALL_MS,
  loadScript,
  /** @type {(() => Promise<Views>) | null} replaces files.views */
  loadViews: null,
  /** @type {(() => Promise<Views>) | null} replaces files.cluster, if loadViews lacks that view */
  loadCluster: null,
  /** @type {(() => Promise<Client>) | null} if the engine's client is not with the views */
  loadClient: null,
  /** @type {(() => Promise<string>) | null} replaces the engine's files in home */
  loadPacked: null,
  /** @type {(() => Promise<QuoteScript>) | null} replaces files.quote */
  loadQuote: null,
  /** @type {(() => Promise<string>) | null} replaces files.demos in home */
  loadPackedDemos: null,
  /** @type {typeof import("../element/demo-card.js").DemoCard | null} the course sets it later */
  DemoCard: null,
  /** @type {Course | null} */
  course: null,
};

/** @type {Map<string, Session>} */
const sessions = new Map();

/**
 * Returns the session of the elements whose files are in one place.
 * @param {string} base absolute, with a final slash
 * @param {string | null} workerURL null if the worker's script is with the other files
 */
export function getSession(base = setup.home, workerURL = null) {
  const key = `${base} ${workerURL}`;
  const session = sessions.get(key) ?? new Session(base, workerURL);
  sessions.set(key, session);
  return session;
}

export class Session {
  /**
   * @param {string} base
   * @param {string | null} workerURL
   */
  constructor(base, workerURL) {
    const { files, stallMs } = setup;
    // On a disk or in a sandboxed frame, a page can run its own server's scripts but not read
    // them, and so cannot check their integrity.
    const isOpaque = globalThis.origin === "null" || location.protocol === "file:";
    const canCheck = !isOpaque || new URL(base).origin !== serverOrigin();
    /** @type {(name: string, integrity: string) => () => Promise<any>} loads a script once */
    this.script = (name, integrity) => once((failures) => setup.loadScript(
      retryURL(name, base, failures),
      { integrity: canCheck ? integrity : "", nonce: setup.nonce, stallMs }));

    const isBundled = setup.loadPacked !== null && (base === setup.home || !files.wasm);
    /**
     * Creates the engine of a wasm module, which comes from a bundle, a script or its own file.
     * @param {Client} client
     * @param {ModuleFiles} module
     * @param {(() => Promise<string>) | null} loadBundled
     */
    this.createEngine = (client, module, loadBundled) => {
      addMessages(client.messages);
      const loadPacked = isBundled ? loadBundled : module.packed && (isOpaque || !module.wasm)
        ? this.script(module.packed, module.packedIntegrity) : null;
      return client.createEngine({ files: module, base, stallMs, workerURL: workerURL
        ?? (files.worker && !isBundled ? new URL(files.worker, base).href : null) }, loadPacked);
    };
    const loadViews = once(setup.loadViews ?? this.script(files.views, files.viewsIntegrity));
    const loadCluster = once(setup.loadCluster ?? setup.loadViews
      ?? this.script(files.cluster, files.clusterIntegrity));
    /** @type {Views | undefined} either script serves whatever needs no cluster view */
    let loaded;

    /** @type {Engine | null} started by its first call */
    this.engine = null;
    /** @type {(needsCluster?: boolean) => Promise<any>} resolves to Views */
    this.load = async (needsCluster) => {
      checkBrowser();
      return loaded = await (needsCluster ? loadCluster() : loaded ?? loadViews());
    };
    const loadClient = setup.loadClient ?? this.load;
    /** @type {(given?: Client) => Promise<Engine>} a quote has a client, and needs no views */
    this.loadEngine = async (given) => {
      const client = given ?? await loadClient();
      return this.engine ??= this.createEngine(client, files, setup.loadPacked);
    };
    /** @type {Set<User>} */
    this.users = new Set();
  }

  /** @type {Engine["call"]} */
  async call(method, args, options) {
    return (await this.loadEngine()).call(method, args, options);
  }

  /**
   * The last user to leave ends the worker.
   * @param {User} user
   */
  leave(user) {
    if (this.users.delete(user) && this.users.size === 0) this.engine?.stop();
  }
}
