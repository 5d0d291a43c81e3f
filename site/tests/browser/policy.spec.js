// The documented policy, and variations of it. All other tests run under the policy as it is, and
// the hosting matrix removes its sources one by one.

import { expect } from "@playwright/test";

import { DEMOS, author, identical, open, test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { POLICY, directivesOf, policyWith, policyWithout } from "../support/policy.js";
import { edited, serve, under } from "../support/server.js";

const EVERYTHING = /./;

async function expectRun(given, lang) {
  const demo = await open(given, lang, "recovery");
  await demo.run.click();
  await expect(demo.status).toHaveText(identical(lang));
  return demo;
}

for (const [name, fault] of Object.entries({
  "worker-src 'self'": under(policyWith("worker-src", ["'self'"])),
  "no trusted-types": under(policyWith("trusted-types", null)),
  "no require-trusted-types-for": under(policyWith("require-trusted-types-for", null)),
  "a policy that only reports": ({ headers, ...answer }) => ({ ...answer, headers: {
    ...headers, "content-security-policy-report-only": "default-src 'none'; script-src 'self'" } }),
})) {
  test(`${name}: the page runs without a warning`, async ({ page, site }) => {
    site.spoil(EVERYTHING, fault);
    await expect((await expectRun({ page, site }, "en")).alert).toBeHidden();
  });
}

test("child-src 'none': the main thread runs the engine, and the page says why @ci @firefox",
  async ({ page, site }) => {
    site.spoil(EVERYTHING, under(policyWith("child-src", ["'none'"])));
    const { alert } = await expectRun({ page, site }, "th");
    await expect(alert).toContainText(
      text("th", "error.worker-policy", { missing: "'self'", directive: "worker-src" }));
    await expect(alert).toHaveText(pattern("th", "error.main-thread"));
    await expect.poll(() => page.workers()).toHaveLength(0);
  });

for (const [directive, missing, key] of [["script-src", "'wasm-unsafe-eval'", "wasm-policy"],
  ["connect-src", "'self'", "policy"]]) {
  test(`${directive} without ${missing}: the Thai page names both`, async ({ page, site }) => {
    site.spoil(EVERYTHING, under(policyWithout(directive, missing)));
    const demo = await open({ page, site }, "th", "recovery");
    await demo.run.click();
    await expect(demo.alert).toHaveText(pattern("th", `error.${key}`, { missing, directive }));
  });
}

/** Adds a policy to the page's HTML. */
const meta = (policy) =>
  edited("<head>", `<head><meta http-equiv="Content-Security-Policy" content="${policy}">`);

for (const [how, set] of [["in a header", under], ["in the page", meta]]) {
  test(`script-src without 'self', ${how}: the page can be read and says so`,
    async ({ page, site }) => {
      site.spoil(DEMOS, set(policyWithout("script-src", "'self'")));
      const demo = await open({ page, site }, "th", "recovery");
      await expect(page.getByText(text("th", "page.scriptsBlocked"))).toBeVisible();
      await expect(demo.element.getByText("== broker restart")).toBeVisible();
      await expect(demo.run).toHaveCount(0);
    });

  test(`style-src without 'self', ${how}: the page says so, and runs`, async ({ page, site }) => {
    site.spoil(DEMOS, set(policyWithout("style-src", "'self'")));
    await expectRun({ page, site }, "th");
    await expect(page.getByText(text("th", "page.noStyle"))).toBeVisible();
    await expect(page.getByText(text("th", "page.scriptsBlocked"))).toBeHidden();
    await expect(page.getByText(text("th", "page.notLoaded"))).toBeHidden();
  });
}

test("the documented policy has no source too many",
  async ({ page, site, browserName }) => {
    // What the other tests here show to be missed, or what forbids and allows nothing.
    const needed = new Map([
      ["default-src", ["'none'"]], ["script-src", ["'self'", "'wasm-unsafe-eval'"]],
      ["style-src", ["'self'"]], ["img-src", ["'self'"]], ["connect-src", ["'self'"]],
      ["manifest-src", ["'self'"]], ["base-uri", ["'none'"]], ["form-action", ["'none'"]],
      ["require-trusted-types-for", ["'script'"]], ["trusted-types", ["kaen-log"]],
    ]);
    expect(directivesOf(POLICY)).toEqual(needed);
    const drawn = () => page.evaluate(() => new Promise((resolve) => {
      const image = document.createElement("img");
      image.onload = () => resolve(true);
      image.onerror = () => resolve(false);
      image.src = document.querySelector("link[rel=icon]")?.getAttribute("href") ?? "";
    }));
    await open({ page, site }, "en", "recovery");
    expect(await drawn(), "the page's icon").toBe(true);
    site.spoil(EVERYTHING, under(policyWithout("img-src", "'self'")));
    await page.reload();
    expect(await drawn(), "the page's icon, without img-src").toBe(false);
    if (browserName !== "chromium") return; // the others fetch it when the site is installed
    const manifest = async () => {
      const devTools = await page.context().newCDPSession(page);
      const { data } = await devTools.send("Page.getAppManifest");
      return data ?? "";
    };
    expect(await manifest()).toContain("kaen-log");
    site.spoil(EVERYTHING, under(policyWithout("manifest-src", "'self'")));
    await page.reload();
    expect(await manifest(), "without manifest-src").toBe("");
  });

test("two versions on a page share one Trusted Types policy", async ({ page }) => {
  const site = await serve({ roots: ["/", "/other/"] });
  await page.goto(author(site, `
    const { loadKlog: loadOther } = await import("../other/klog.mjs");
    const [one, other] = [await loadKlog(), await loadOther()];
    say(one.rung, other.rung, (await other.recoveryDemo()).golden, loadKlog === loadOther);`));
  await expect(page.getByRole("status")).toHaveText("url url true false");
  await site.close();
});
