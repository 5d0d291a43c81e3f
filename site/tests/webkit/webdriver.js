// A minimal W3C WebDriver client for WebKitGTK, which Playwright cannot drive.

import { spawn } from "node:child_process";
import { setTimeout as delay } from "node:timers/promises";

import { expect } from "@playwright/test";

import { freePort } from "../support/free-port.js";

const AT_REST_MS = 300;
const ENTER_KEY = "\uE007";
const CONTROL_KEY = "\uE009"; // it stays down until its command ends

/** Waits until an assertion passes. */
const eventually = (assertion) => expect(assertion).toPass({ timeout: 60_000 });

/** Starts a browser that ends with the test t. WEBKIT may name another MiniBrowser. */
export async function startBrowser(t) {
  const port = await freePort();
  const driver = spawn("WebKitWebDriver", ["--host=127.0.0.1", `--port=${port}`], {
    stdio: "ignore",
    env: { ...process.env, GDK_BACKEND: "x11", WEBKIT_SKIA_ENABLE_CPU_RENDERING: "1" },
  });
  let base = `http://127.0.0.1:${port}`;
  async function send(method, path, body) {
    const response = await fetch(base + path,
      { method, body: JSON.stringify(body), signal: AbortSignal.timeout(60_000) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  }
  t.after(() => send("DELETE", "").finally(() => driver.kill()));

  await eventually(() => send("GET", "/status"));
  const binary = process.env.WEBKIT;
  const { sessionId } = await send("POST", "/session", { capabilities: {
    alwaysMatch: binary ? { "webkitgtk:browserOptions": { binary, args: ["--automation"] } } : {},
  } });
  base += `/session/${sessionId}`;

  /** Waits for an element whose text matches, inside scope or its shadow root. */
  async function find(scope, selector, { source }) {
    const script = `const [scope, selector, text] = arguments;
      const host = document.querySelector(scope);
      const all = [...(host.shadowRoot ?? host).querySelectorAll(selector)];
      const found = all.find((each) => RegExp(text).test(each.innerText) && !each.disabled);
      if (!found) throw new Error("no " + text + " in: " + all.map((each) => each.innerText));
      found.scrollIntoView({ block: "center" });
      return found;`;
    let element;
    await eventually(async () => {
      element = await send("POST", "/execute/sync", { script, args: [scope, selector, source] });
    });
    return Object.values(element)[0];
  }

  /** Waits until a button stands still. It moves while the lessons around it are being drawn. */
  async function findAtRest(scope, name) {
    let button;
    await eventually(async () => {
      button = await find(scope, "button", name);
      const place = await send("GET", `/element/${button}/rect`);
      await delay(AT_REST_MS);
      expect(await send("GET", `/element/${button}/rect`)).toEqual(place);
    });
    return button;
  }

  return {
    goto: (url) => send("POST", "/url", { url }),
    evaluate: (expression) =>
      send("POST", "/execute/sync", { script: `return ${expression};`, args: [] }),
    press: async (scope, name) =>
      send("POST", `/element/${await findAtRest(scope, name)}/click`, {}),
    /** Replaces the text of the first text area, by the keyboard. */
    async type(scope, text) {
      const area = await find(scope, "textarea", /(?:)/);
      // WebDriver's own "clear" fires no input event, so the next render would restore the text.
      await send("POST", `/element/${area}/value`, { text: `${CONTROL_KEY}a` });
      await send("POST", `/element/${area}/value`, { text: text.replaceAll("\n", ENTER_KEY) });
    },
    expectText: find,
    expectStatus: (scope, text) => find(scope, "[role=status]", text),
  };
}
