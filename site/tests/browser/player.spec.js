// The player in an embedded playground: transport, sentence, lanes, selection, downloads.
// playground-embed.spec.js has the scrubber and the notes on Kafka.

import { expect } from "@playwright/test";

import { download } from "../support/download.js";
import { test } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { openLesson } from "../support/playground.js";

const FAILOVER = ["config replicas=2", "send tea --acks all", "replicate", "send rice --acks 1",
  "crash A", "elect B", "send soup --acks 1", "restart A", "replicate"];
const RETRY = ["send tea --drop ack", "resend"];

/** Runs a playground's script, and puts the playhead at its end. */
async function open(given, lines, lang = "en") {
  const { element, button } = await openLesson(given, `<meta charset="utf-8"><klog-playground
    lang="${lang}" views="picture" controls="send" script="${lines.join("\n")}">
    </klog-playground>`);
  await button("run.run").click();
  const named = (key) => element.getByRole("button", { name: text(lang, key), exact: true });
  const scrubber = element.getByRole("slider", { name: text(lang, "player.timeline") });
  await expect(scrubber).not.toHaveValue("0");
  await scrubber.press("End");
  return { element, scrubber, sentence: element.locator(".sentence p"),
    lanes: element.getByRole("img", { name: text(lang, "player.lanes") }),
    play: named("player.play"), pause: named("player.pause") };
}

test("Play runs to the end, and frames are only requested until then", async ({ page, site }) => {
  await page.clock.install();
  const { element, scrubber, play, pause } = await open({ page, site }, RETRY);
  await page.clock.pauseAt(Date.now() + 60_000);
  await play.click();
  await page.clock.runFor(500);
  await expect(scrubber).toHaveValue("2");
  await pause.click();
  await page.clock.runFor(5000);
  await expect(scrubber).toHaveValue("2");

  await element.getByRole("combobox", { name: "Speed" }).selectOption("4");
  await play.click();
  await page.clock.runFor(5000);
  await expect(scrubber).toHaveValue("11");
  await expect(play).toBeVisible();

  await play.click();
  await element.evaluate((host) => host.remove());
  await page.clock.runFor(100);
  await page.evaluate(() => {
    window.requestAnimationFrame = () => void (document.title = "a frame was requested");
  });
  await page.clock.runFor(1000);
  await expect(page).toHaveTitle("Lesson");
});

test("a screen reader gets the sentence, and the state as text", async ({ page, site }) => {
  const { element, sentence } = await open({ page, site }, RETRY);
  await expect(sentence).toHaveAttribute("aria-live", "polite");
  await element.getByRole("button", { name: "State as text" }).click();
  await expect(element.getByRole("list", { name: "State as text" })).toContainText("tea");
});

test("the speed is remembered", async ({ page, site }) => {
  const { element } = await open({ page, site }, RETRY);
  const speed = element.getByRole("combobox", { name: "Speed" });
  await speed.selectOption("0.5");
  await page.reload();
  await expect(speed).toHaveValue("0.5");
});

test("a selected record shows its journey and why it is lost", async ({ page, site }) => {
  const { element, scrubber, sentence, lanes } = await open({ page, site }, FAILOVER);
  await scrubber.fill("31");
  await element.getByRole("button", { name: /^rice, offset 1 on A/ }).press("Enter");
  await expect(sentence).toContainText("rice is lost, although it was acknowledged");
  await expect(lanes.locator("[data-journey]")).toHaveCount(7);
  await page.keyboard.press("Escape");
  await expect(sentence).toContainText("A cuts its log");

  await lanes.locator("[data-event='31']").click();
  await expect(sentence).toContainText("rice is lost");
  await page.keyboard.press("Escape");
  await expect(lanes.locator("[data-journey]")).toHaveCount(0);
});

test("200 like sends are one event", async ({ page, site }) => {
  const { scrubber, lanes, sentence } = await open({ page, site }, Array(200).fill("send tea"));
  await expect(scrubber).toHaveValue("2");
  await expect(lanes).toContainText("tea × 200");
  await expect(sentence).toContainText("200 sends");
});

for (const lang of ["en", "th"]) {
  test(`at 320 px every sentence is whole, and no control moves: ${lang}`,
    async ({ page, site }) => {
      await page.setViewportSize({ width: 320, height: 800 });
      const { scrubber } = await open({ page, site },
        [...FAILOVER, "send coffee milk", "crash B", "tear 9 --on B", "restart B"], lang);
      const { cut, places } = await scrubber.evaluate((input) => {
        const root = input.getRootNode();
        const sentence = root.querySelector(".sentence p");
        const [cut, places] = [[], new Set()];
        for (let value = 0; value <= Number(input.max); value++) {
          input.value = value;
          input.dispatchEvent(new Event("input"));
          if (sentence.scrollHeight > sentence.clientHeight + 1) cut.push(sentence.textContent);
          places.add(JSON.stringify([...root.querySelectorAll(".transport button, .lanes")]
            .map((each) => each.getBoundingClientRect())));
        }
        return { cut, places: places.size };
      });
      expect(cut).toEqual([]);
      expect(places).toBe(1);
    });
}

test("the stage and the timeline download as SVG that stands alone", async ({ page, site }) => {
  const { element } = await open({ page, site }, [...FAILOVER, "send <b>"]);
  const blank = await page.context().newPage(); // the lesson's policy forbids parsing markup
  for (const name of ["Stage", "Timeline"]) {
    const { data } = await download(element.getByRole("button", { name: `Download ${name} SVG` }));
    const file = String(data);
    expect(file).not.toMatch(/var\(|currentColor/i);
    const { root, words } = await blank.evaluate((source) => {
      const svg = new DOMParser().parseFromString(source, "image/svg+xml").documentElement;
      return { root: svg.querySelector("parsererror")?.textContent ?? svg.namespaceURI,
        words: [...svg.querySelectorAll("text")].map(({ textContent }) => textContent) };
    }, file);
    expect(root).toBe("http://www.w3.org/2000/svg");
    expect(words).toEqual(expect.arrayContaining(["tea", "<b>"]));
  }
});
