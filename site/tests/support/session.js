// A session with the real engine and controller, and without an element around it.

import assert from "node:assert/strict";

import { Controller } from "../../ui/base/controller.js";
import { ScriptSession } from "../../ui/session/session.js";
import { engine } from "./controls.js";
import "./messages.js";

/** `beforeCall` may return a promise, for which the engine's answer waits. */
export function openSession(lesson, { beforeCall, ...options }) {
  const results = [];
  const requests = [];
  const controller = new Controller({ t: String, onChange() {}, onError: assert.ifError });
  const context = {
    lang: "en",
    controller,
    update() {},
    engine: { async call(method, args) {
      requests.push(args);
      await beforeCall?.();
      return engine.call(method, args);
    } },
    async run() {
      const result = await controller.run((call) => session.run(call));
      results.push(result);
      return result;
    },
  };
  const session = new ScriptSession({ context, ...options,
    lesson: { setup: "", goal: "", commands: "", views: [], ...lesson } });
  return { context, controller, session, results, requests };
}
