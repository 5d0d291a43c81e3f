// The demos on a course page: when the engine loads, and what a run reports. The element's own
// behaviour is tested in embed*.spec.js.

import { expect } from "@playwright/test";

import { openChapter } from "../support/chapter.js";
import { golden } from "../support/dist.js";
import { DEMO_NAMES, demoOn, identical, open, saveData, test, verdict }
  from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { changed, gate, missing } from "../support/server.js";
import { isFull } from "../support/tier.js";

const WASM = /\.wasm$/;
const ENGINE = /\.wasm$|\/worker\./;

const fetched = (site, file) => site.requests.filter((path) => file.test(path));

/** Waits long enough for an intersection observer to have started a download. */
const idle = (page) => page.waitForTimeout(500);

test("all three demos are identical, with one worker @fast @firefox", async ({ page, site }) => {
  await open({ page, site }, "th", "produce");
  for (const name of DEMO_NAMES) {
    const { run, status, alert } = demoOn(page, "th", name);
    await run.click();
    await expect(status).toHaveText(identical("th", name));
    await expect(run).toBeFocused();
    await expect(alert).toBeHidden();
  }
  expect(fetched(site, ENGINE)).toHaveLength(2);
});

test("the engine loads when a demo nears the window, and only once @ci @firefox",
  async ({ page, site }) => {
    await page.setViewportSize({ width: 320, height: 100 }); // the first demo is far below
    await page.goto(`${site.url}en/demos.html`);
    const { element, run, status } = demoOn(page, "en", "produce");
    await expect(run).toBeVisible();
    await idle(page);
    expect(fetched(site, ENGINE)).toEqual([]);

    await element.evaluate((demo) => new Promise((resolve) => {
      demo.addEventListener("klog-ready", () => resolve());
      window.scrollBy(0, demo.getBoundingClientRect().top - 1.5 * window.innerHeight);
    }));
    await expect(element).not.toBeInViewport();
    await expect(status).toBeEmpty();
    expect(fetched(site, WASM)).toHaveLength(1);
    await run.click();
    await expect(status).toHaveText(identical("en"));
    expect(fetched(site, ENGINE)).toHaveLength(2);
  });

for (const lang of ["th", "en"]) {
  test(`${lang}: with Save-Data the engine waits for a click, and its size is shown`,
    { tag: lang === "th" ? "@ci" : "@exhaustive" },
    async ({ page, site }) => {
      await saveData(page);
      const chapter = await openChapter({ page, site }, lang);
      const mb = await page.locator("html").getAttribute("data-download-mb");
      expect(Number(mb)).toBeGreaterThan(0.5);
      const hint = text(lang, "run.download", { mb });
      const demo = chapter.section("acks");
      const { region } = chapter.predict();
      for (const part of [page.locator("klog-playground").first(), region, demo.element]) {
        await part.scrollIntoViewIfNeeded();
        await expect(part.getByText(hint)).toBeVisible();
      }
      await idle(page);
      expect(fetched(site, ENGINE)).toEqual([]);
      await demo.run.click();
      await expect(demo.status).toHaveText(identical(lang));
      await expect(page.getByText(hint)).toHaveCount(0);
      expect(fetched(site, WASM)).toHaveLength(1);
    });
}

test("Run retries a failed download, and uses the reader's flags @ci", async ({ page, site }) => {
  const [produce, dedup, recovery] = DEMO_NAMES.map((name) => demoOn(page, "en", name));

  await test.step("a download that fails before any click is not reported", async () => {
    site.spoil(WASM, missing);
    await page.setViewportSize({ width: 320, height: 100 });
    await page.goto(`${site.url}en/demos.html`);
    await produce.element.evaluate((element) => new Promise((resolve) => {
      element.addEventListener("klog-error", () => resolve());
      element.scrollIntoView();
    }));
    await expect(produce.element).toHaveJSProperty("state", "idle");
    await expect(page.getByRole("alert")).toHaveCount(0);
  });

  await test.step("Run tries again, and a loading run uses a flag's new value", async () => {
    const wasm = gate();
    site.mend();
    site.spoil(WASM, wasm.hold);
    site.requests.length = 0;
    await produce.run.click();
    await expect.poll(() => fetched(site, WASM)).toHaveLength(1);
    await page.setViewportSize({ width: 1280, height: 720 });
    await recovery.openFlags();
    await recovery.run.click();
    await recovery.flag("--now-ms").fill("1");
    wasm.letGo();
    await expect(produce.status).toHaveText(identical("en"));
    await expect(recovery.status).toHaveText(verdict("en", "own", { bytes: "815", lines: 0 }));
  });

  await test.step("editing a flag discards the verdict", async () => {
    const marked = recovery.output.locator("[data-state=same]");
    await expect(marked).not.toHaveCount(0);
    await recovery.flag("--now-ms").fill("2");
    await expect(recovery.status).toBeEmpty();
    await expect(marked).toHaveCount(0);
  });

  await test.step("invalid values of each kind are explained at their field", async () => {
    await dedup.openFlags();
    for (const [flag, input, kind, values] of [
      ["--seq", "9..7", "range", { min: 0, max: "9999" }],
      ["--seq", "", "range"],
      ["--pid", "9223372036854775807", "int", { max: "9223372036854775806" }],
      ["--pid", "1e3", "int"],
      ["--pid", "9".repeat(3000), "int", { value: `${"9".repeat(60)}…` }],
    ]) {
      await dedup.flag(flag).fill(input);
      await dedup.run.click();
      await expect(dedup.flag(flag)).toHaveAccessibleDescription(
        pattern("en", `demo.invalid.${kind}`, { value: input, ...values }));
      await expect(dedup.flag(flag)).toBeFocused();
      await dedup.reset.click();
      await expect(dedup.flag(flag)).toHaveAttribute("aria-invalid", "false");
    }
  });

  await test.step("a producer id past 53 bits keeps every digit", async () => {
    await dedup.flag("--pid").fill("9223372036854775806");
    await dedup.run.click();
    await expect(dedup.output).toContainText("9223372036854775806");
  });
});

test("a byte that the engine prints differently is located, for the golden flags @ci @firefox",
  async ({ page, site }) => {
    site.spoil(WASM, changed("scan ไป", 0, "z".charCodeAt(0)));
    const bytes = golden("03-produce.txt");
    const before = bytes.subarray(0, bytes.indexOf("scan ไป"));
    const lines = before.toString().split("\n");
    const position = { byte: before.length + 1, line: lines.length,
      column: [...lines.at(-1)].length + 1 };
    for (const lang of isFull ? ["th", "en"] : ["th"]) {
      const demo = await open({ page, site }, lang, "produce");
      await demo.openFlags();
      await demo.run.click();
      await expect(demo.status).toHaveText(pattern(lang, "demo.differs"));
      await expect(demo.status).toContainText(text(lang, "diff.position", position));
      await expect(demo.element.getByRole("definition"))
        .toHaveText([/scan ไป 6 batch/, /zcan ไป 6 batch/]);
      await demo.flag("--now-ms").fill("5");
      await demo.run.click();
      await expect(demo.status).toHaveText(pattern(lang, "demo.own"));
    }
  });
