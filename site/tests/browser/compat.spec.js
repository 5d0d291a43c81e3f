// What a release stored in a learner's browser or put into a link still opens, and an author's
// page for it still works. See site/docs/compatibility.md.

import { expect } from "@playwright/test";

import { unfold } from "../support/chapter.js";
import {
  guessesOn, lessonsOn, openPlace, pagesWithGuesses, restoreStorage, settingsLinkOn,
} from "../support/compat.js";
import { built, courseOf, marked, savedOf } from "../support/deploy.js";
import { guideOf } from "../support/guide.js";
import { pattern, text } from "../support/messages.js";
import { PARTS, cacheNames, footOf, isSaved, keptBytes, test } from "../support/offline.js";
import { openLesson, openPlayground, playgroundOf } from "../support/playground.js";
import { recorded } from "../support/releases.js";
import { runDemos } from "../support/use.js";

for (const { release, text: json } of recorded("local-storage.json")) {
  const tag = release === "v1" ? "@smoke" : [];
  test(`answers saved by ${release} are right, and its guesses are there`, { tag },
    async ({ page, site }) => {
      const storage = JSON.parse(json);
      const { answers, guesses } = JSON.parse(storage["kaen-log /"]);
      await restoreStorage({ page, site }, storage);
      for (const key of Object.keys({ ...answers, ...guesses }).sort()) {
        const [name, id] = key.split("#");
        if (!page.url().endsWith(`/${name}.html`)) await page.goto(`${site.url}en/${name}.html`);
        await unfold(page);
        if (key in answers) {
          await expect(page.locator(`#quiz-${id}`).getByRole("status"))
            .toContainText(text("en", "quiz.right"));
        } else {
          await expect(page.locator(`#predict-${id}`).getByLabel(text("en", "predict.guess")))
            .toHaveValue(guesses[key].guess);
        }
      }
    });
}

for (const { release, text: json } of recorded("scripts.json")) {
  const { storage, saved, shared } = JSON.parse(json);
  test(`scripts saved or shared by ${release} open @smoke`, async ({ page, site }) => {
    await restoreStorage({ page, site }, storage);
    for (const place of [...saved, shared]) {
      await expect((await openPlace({ page, site }, place)).script).toHaveValue(place.script);
    }
  });
}

for (const { release, text: json } of recorded("route.json")) {
  test(`lessons solved in ${release} are marked on the route @smoke`, async ({ page, site }) => {
    const { storage, solved } = JSON.parse(json);
    await restoreStorage({ page, site }, storage);
    await page.goto(`${site.url}en/`);
    await expect.poll(() => lessonsOn(page, text("en", "route.solved"))).toEqual(solved);
  });

  test(`the solutions saved by ${release} still solve their exercises`, async ({ page, site }) => {
    test.slow();
    const { storage, solved } = JSON.parse(json);
    await restoreStorage({ page, site }, storage);
    for (const name of solved) {
      const { element, status, button } =
        await openPlace({ page, site }, { path: `en/${name}`, selector: "klog-playground[goal]" });
      await expect(status).toContainText(/solved|Your turn/i);
      if (await button("play.restore").isVisible()) await button("play.restore").click();
      await expect(element, name).toHaveJSProperty("state", "solved");
    }
  });
}

for (const { release, text: html } of recorded("lesson.html")) {
  test(`a lesson written for ${release} plays and can be solved @smoke`, async ({ page, site }) => {
    const { element: steps } = await openLesson({ page, site }, html);
    await steps.getByRole("button", { name: "Order again" }).click();
    await expect.poll(() => steps.evaluate(({ result }) => result?.steps.map((s) => s.command)))
      .toEqual(["producer till", "send tea --drop ack", "wait 30s", "resend"]);
    const { element, status, press } = playgroundOf(page.locator("#exercise"));
    await element.scrollIntoViewIfNeeded();
    await press("wait");
    await expect(status).toContainText("The log has tea only once.");
    await press("retry");
    await expect(element).toHaveJSProperty("state", "solved");
    await expect(element.getByText("A retry looks like").filter({ visible: true })).toHaveCount(1);
  });
}

for (const { release, text: json } of recorded("modes.json")) {
  test(`the playground page has the script that ${release} saved for each mode`,
    async ({ page, site }) => {
      const { storage, scripts, example } = JSON.parse(json);
      await restoreStorage({ page, site }, storage);
      const { script, button } = await openPlayground(page, `${site.url}en/playground.html`);
      await expect(script).toHaveValue(scripts.kafka);
      await button("cluster.window.steps").click();
      await expect(script).toHaveValue(scripts.steps);
      await page.goto(site.url + example);
      await expect(script).toHaveValue(/mode=kafka.*kill A/s);
    });
}

for (const { release, text: json } of recorded("guesses.json")) {
  const { storage, ids, author } = JSON.parse(json);
  // A guess may move to another guide or page.
  test(`the course's guesses saved by ${release} are still right`, async ({ page, site }) => {
    await restoreStorage({ page, site }, storage);
    const remembered = [];
    for (const path of pagesWithGuesses()) {
      await page.goto(site.url + path);
      for (const { id, player, step } of await guessesOn(page)) {
        if (!ids.includes(id)) continue;
        const item = guideOf(page, player).list.locator("> li").nth(step);
        await expect(item.locator(".guess-verdict"), id).toHaveText(pattern("en", "guide.right"));
        remembered.push(id);
      }
    }
    expect(remembered).toEqual(expect.arrayContaining(ids));
  });

  if (!author) continue;
  test(`an author's lesson remembers the guess and the help saved by ${release}`,
    async ({ page, site }) => {
      await restoreStorage({ page, site }, storage);
      await openLesson({ page, site }, author.html);
      for (const [id, lesson] of Object.entries(author.lessons)) {
        const result = await page.locator(`#${id}`).evaluate((host) => host.run());
        expect(result.lesson, id).toMatchObject(lesson);
      }
    });
}

for (const { release, text: json } of recorded("settings-links.json")) {
  test(`links to settings made by ${release} open with their values`, async ({ page, site }) => {
    const valuesIn = (link) => Object.fromEntries(new URLSearchParams(link.split("#")[1]));
    for (const link of JSON.parse(json)) {
      await page.goto("about:blank");
      await page.goto(site.url + link);
      expect(valuesIn(await settingsLinkOn(page)), link).toMatchObject(valuesIn(link));
    }
  });
}

for (const { release, text: html } of recorded("slides.html")) {
  test(`a slide and a cluster lesson written for ${release} play`, async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { element: slide } = await openLesson({ page, site }, html);
    const shows = (words) =>
      expect(slide.getByText(words).filter({ visible: true })).not.toHaveCount(0);
    await slide.evaluate((host) => host.next());
    await shows("The ack is lost.");
    await page.keyboard.press("PageDown");
    await shows("How many teas are in the log?");
    await page.keyboard.press("PageDown");
    await shows("A retry looks like a new order.");
    expect(await slide.evaluate((host) => [host.next(), host.back()])).toEqual([false, true]);
    await shows("The ack is lost.");
    await slide.evaluate((host) => host.seek(0));
    expect(await slide.evaluate((host) => host.back())).toBe(false);

    const cluster = page.locator("#cluster");
    await cluster.getByRole("button", { name: "Kill A" }).first().click();
    await cluster.getByRole("button", { name: "Broker B", exact: true }).first().click();
    await expect.poll(() => cluster.evaluate(({ result }) => result?.lesson))
      .toMatchObject({ stepsFinished: 2, guesses: [{ step: 2, choice: 1, correct: true }] });
  });
}

for (const { release, text: html } of recorded("slider.html")) {
  test(`a slider written for ${release} plays its values`, async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { element } = await openLesson({ page, site }, html);
    const slider = element.getByRole("slider", { name: "Tea" });
    const commands = () => element.evaluate(({ result }) => result?.steps.map((s) => s.command));
    const visible = (words) => element.getByText(words).filter({ visible: true });
    await expect(slider).toHaveAttribute("aria-valuetext", "2 cups");
    await slider.press("ArrowRight");
    await expect.poll(commands).toEqual(["producer till", "wait 4s",
      "send tea1", "send tea2", "send tea3", "send tea4", "fetch 0"]);
    await expect(visible("The log has 4 records.")).not.toHaveCount(0);
    await slider.press("Home");
    await expect.poll(commands).toEqual(["producer till", "wait 1s", "send tea1", "fetch 0"]);
    await expect(visible("The log has one record.")).not.toHaveCount(0);
  });
}

for (const { release, text: html } of recorded("evidence.html")) {
  test(`a lesson written for ${release} shows its evidence`, async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { element, t } = await openLesson({ page, site }, html);
    await element.getByRole("slider", { name: t("player.clock") }).press("End");
    for (const [tab, content] of Object.entries({
      logs: "NotEnoughReplicasException",
      groups: "Stable",
      topics: "__consumer_offsets",
      charts: t("evidence.chart.under-replicated"),
    })) {
      await element.getByRole("tab", { name: t(`evidence.tab.${tab}`) }).click();
      await expect(element.getByRole("tabpanel")).toContainText(content);
    }
  });
}

test("the playground accepts every released control, view and preset", async ({ page, site }) => {
  const lines = new Set(recorded("playground.txt").flatMap((file) => file.text.match(/.+/g)));
  const all = (name) => [...lines].flatMap((line) => line.split(`${name}=`)[1] ?? []);
  const { element } = await openLesson({ page, site }, `<klog-playground
    controls="${all("controls")}" views="${all("views")}">send tea</klog-playground>`);
  const errorsWith = (attributes) => element.evaluate(async (host, given) =>
    (await Object.assign(host, given).run())?.errors.filter(({ code }) => code !== "expect"),
  attributes);
  expect(await errorsWith({})).toEqual([]);
  for (const preset of all("preset")) {
    expect.soft(await errorsWith({ preset, controls: "none", views: "none" }), preset).toEqual([]);
  }
});

/** Lists that module for the service worker, as up to v5. marked() adds its size and hash. */
function withChaptersModuleSaved(build) {
  const { files } = courseOf(build);
  files.push([[...build.keys()].find((path) => path.startsWith("assets/klog.lzma."))]);
  return build.set("sw.js", Buffer.from(`const __COURSE__ = ${JSON.stringify({ files })};\n`));
}

for (const { release, text: worker } of recorded("sw.js.txt")) {
  test(`a course saved by the service worker of ${release} updates`, async ({ page, server }) => {
    const old = marked(withChaptersModuleSaved(built()), "old build");
    const [fileList] = String(old.get("sw.js")).split("\n");
    old.set("sw.js", Buffer.from(`${fileList}\n${worker}`));
    server.deploy("/", old);
    await page.goto(`${server.origin}/en/`);
    const foot = footOf(page, "en");
    await foot.save.click();
    await expect(foot.remove).toBeVisible();
    const parts = release === "v1" ? PARTS : ["en"];
    if (release === "v1") { // that worker saved every part, and its pages wrote no list of parts
      expect(await page.evaluate(async () =>
        (await caches.open("kaen-log / standing")).delete("/parts"))).toBe(true);
    }
    await isSaved(page, "en", old, parts);
    const countCaches = async () => (await cacheNames(page))
      .filter((name) => !name.endsWith("standing")).length;

    server.deploy("/", built());
    await page.reload();
    await expect(foot.take).toBeVisible();
    await expect(page.getByText("old build")).toBeVisible();
    await server.goDown();
    await foot.take.click();
    await expect(page.getByText("old build")).toBeHidden();
    await isSaved(page, "en", built(), parts);
    await expect.poll(countCaches).toBe(1);
    expect(await keptBytes(page)).toBe(savedOf(built(), parts).bytes);
    await page.goto(`${server.origin}/en/demos.html`);
    await runDemos(page, "en");
  });
}
