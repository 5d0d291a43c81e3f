// The workshop programs that a release saved still open. compat.spec.js checks the solved marks and
// the share links, and scripts/check/compat the judge's verdicts. See site/docs/compatibility.md.

import { expect } from "@playwright/test";

import { restoreStorage, storageOf, toJSON } from "../support/compat.js";
import { test } from "../support/fixture.js";
import { LEVELS, openLevel, solutionOf } from "../support/level.js";
import { record, recorded, recording } from "../support/releases.js";

for (const { release, text: json } of recorded("workshop.json")) {
  const { storage, levels } = JSON.parse(json);
  test(`each level has the programs saved by ${release}`, async ({ page, site }) => {
    await restoreStorage({ page, site }, storage);
    for (const { name, program, held, replaced } of levels) {
      const { editor, t } = await openLevel(page, `${site.url}en/${name}`);
      await expect(editor, name).toHaveValue(program);
      await page.getByText(t("workshop.held")).click();
      await page.getByText(t("workshop.others", { count: 1 })).click();
      await expect.poll(() => page.locator(".other-scripts pre").allTextContents(), name)
        .toEqual([held, replaced]);
    }
  });
}

/**
 * Leaves three programs in a level: one that Reset has replaced, one that held, and a later one.
 * @param {import("../support/fixture.js").Given} given
 * @param {string} level
 */
async function workOn({ page, site }, level) {
  const name = `workshop-${level}.html`;
  const replaced = `# a first try at ${level}\n`;
  const held = solutionOf(level);
  const program = `# ข้าวซอย\n${held}`;
  const { button, editor, judge } = await openLevel(page, `${site.url}en/${name}`);
  await page.getByRole("button", { name: /^Hint/ }).click();
  await editor.fill(replaced);
  await button("workshop.reset").click();
  await judge(held, "holds");
  await editor.fill(program);
  return { name, program, held, replaced };
}

if (recording) {
  test("@record programs in each level, and a share link", async ({ page, site }) => {
    test.slow();
    const levels = [];
    for (const level of LEVELS) levels.push(await workOn({ page, site }, level));
    const storage = await storageOf(page);

    const [{ name, program }] = levels;
    const { button, t } = await openLevel(page, `${site.url}en/${name}`);
    await button("play.share").click();
    const link = await page.getByRole("textbox", { name: t("workshop.link") }).inputValue();
    const shared = { path: link.slice(site.url.length), program };
    record("workshop.json", toJSON({ storage, levels, shared }));
  });
}
