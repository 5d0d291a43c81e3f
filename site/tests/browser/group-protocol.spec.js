// Choosing a group's protocol: in chapter 10, and in an incident.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { EXAMPLE } from "../support/incident.js";
import { openLesson } from "../support/playground.js";

test("a switch replays the busy kitchen with either protocol @ci", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${site.url}en/10-groups.html#kip-848`);
  const { element, list } = guideOf(page, "golden-busy-member-classic");
  const protocol = list.getByRole("switch", { name: "Use the consumer protocol" });
  const chart = element.getByRole("img", { name: /^Timeline.*kitchen1:/ });
  const sentence = (words) => element.getByText(words).filter({ visible: true });

  await protocol.click();
  await expect(protocol).toBeChecked();
  await expect(chart).toHaveAccessibleName(/P0 P1 P2; P0 P1, kitchen2: .* s; P2; P2 P5$/);
  await expect(sentence("kitchen 1 never stops")).not.toHaveCount(0);

  await protocol.click();
  await expect(protocol).not.toBeChecked();
  await expect(chart).toHaveAccessibleName(/P0 P1 P2; no partitions for 24 s; P0 P1, kitchen2/);
  await expect(sentence("had no partitions for 24 seconds")).not.toHaveCount(0);
  await expect(sentence("kitchen 1 never stops")).toHaveCount(0);
});

test("on a phone, the chart comes back while the guessed step plays", async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${site.url}en/10-groups.html#kip-848`);
  const { element, list } = guideOf(page, "golden-busy-member-classic");
  const coveredHeight = async () => {
    const player = await element.locator(".player-box").boundingBox();
    const chart = await element.locator(".timeline").boundingBox();
    return player.y + player.height - chart.y;
  };

  await list.getByRole("button", { name: "Kitchen 2 gets stuck" }).click();
  await expect.poll(coveredHeight).toBeGreaterThan(20);
  await list.getByRole("button", { name: "Nobody" }).click();
  await expect.poll(coveredHeight).toBeLessThan(2);
  await expect(list.getByRole("button", { name: "Kitchen 2 finishes" })).toBeInViewport();
});

test("in an incident, the consumer protocol undoes a classic setting", async ({ page, site }) => {
  const changes = `
    <p slot="change"><b>session.timeout.ms</b><span slot="choice">45000</span>
      <span slot="choice" data-set="@mailer session.timeout.ms=10000">10000</span>
      <span slot="cost">More rebalances.</span></p>
    <p slot="change"><b>group.protocol</b><span slot="choice">classic</span>
      <span slot="choice"
        data-set="@mailer group.protocol=consumer !session.timeout.ms">consumer</span>
      <span slot="cost">Newer brokers.</span></p>`;
  await openLesson({ page, site },
    EXAMPLE.replace(/consumer mailer1.*/, "$& # @mailer").replace("</div>", `${changes}</div>`));
  const timeout = page.getByRole("combobox", { name: "session.timeout.ms" });
  const original = await timeout.inputValue();
  await timeout.selectOption({ label: "10000" });
  await page.getByRole("combobox", { name: "group.protocol" }).selectOption({ label: "consumer" });
  await expect(timeout).toHaveValue(original);
  await expect(page.getByText("a change to session.timeout.ms")).toBeVisible();
});
