// What the quotes of a page share: their script, and the engine that runs their commands.

import { checkBrowser } from "../../ui/base/browser-support.js";
import { once } from "./once.js";
import { setup } from "./session.js";

/** @import { Engine } from "../../runtime/engine.js" */
/** @import { Session, User } from "./session.js" */
/** @typedef {typeof import("../klog-quote.mjs").quote} QuoteScript */

/** @type {WeakMap<Session, QuoteSession>} */
const quoteSessions = new WeakMap();

export class QuoteSession {
  /** @param {Session} session that of the other elements whose files are in the same place */
  static of(session) {
    const quotes = quoteSessions.get(session) ?? new QuoteSession(session);
    quoteSessions.set(session, quotes);
    return quotes;
  }

  /** @param {Session} session */
  constructor(session) {
    const { quote, quoteIntegrity } = setup.files;
    /** has the views and the whole engine, which a scenario, Watch and Files need */
    this.whole = session;
    const load = setup.loadQuote ?? session.script(quote, quoteIntegrity);
    /** @type {() => Promise<QuoteScript>} */
    this.loadScript = once(async () => {
      checkBrowser();
      return load();
    });
    /** @private @type {Engine | null} of the small module */
    this.demos = null;
    /** @private @type {Set<User>} the quotes among the page's elements */
    this.users = new Set();
  }

  /**
   * Returns the whole engine for a scenario. A demo gets the engine of the small module, unless the
   * whole one needs no further download.
   * @param {QuoteScript} script
   * @param {boolean} isForScenario
   * @returns {Promise<Engine>}
   */
  async loadEngine(script, isForScenario) {
    const { whole } = this;
    const files = setup.files.demos;
    if (this.demos?.rung && !isForScenario) return this.demos;
    const hasWhole = whole.engine?.rung || [...whole.users].some((user) => user.usesEngine);
    if (isForScenario || hasWhole || !files) return whole.loadEngine(script);
    return this.demos ??= whole.createEngine(script, files, setup.loadPackedDemos);
  }

  /** @param {User} user */
  join(user) {
    this.users.add(user);
    this.whole.users.add(user);
  }

  /**
   * The last quote to leave ends the small module's worker.
   * @param {User} user
   */
  leave(user) {
    this.whole.leave(user);
    if (this.users.delete(user) && this.users.size === 0) this.demos?.stop();
  }
}
