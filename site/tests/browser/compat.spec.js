// What a release stored in a learner's browser or put into a link still opens.
// See site/docs/compatibility.md.

import { expect } from "@playwright/test";

import { unfold } from "../support/chapter.js";
import {
  guessesOn, lessonsOn, openPlace, pagesWithGuesses, restoreStorage, settingsLinkOn,
} from "../support/compat.js";
import { built, courseOf, marked, savedOf } from "../support/deploy.js";
import { guideOf } from "../support/guide.js";
import { openLevel } from "../support/level.js";
import { pattern, text } from "../support/messages.js";
import { PARTS, cacheNames, footOf, isSaved, keptBytes, test } from "../support/offline.js";
import { openLesson, openPlayground } from "../support/playground.js";
import { recorded } from "../support/releases.js";
import { runDemos } from "../support/use.js";

/** Replaces all of the storage, from a file of the site that runs no script. */
async function replaceStorage({ page, site }, storage) {
  await page.goto(`${site.url}favicon.svg`);
  await page.evaluate((items) => {
    localStorage.clear();
    Object.assign(localStorage, items);
  }, storage);
}

/** Returns the sorted targets of some links. */
const targetsOf = (links) =>
  links.evaluateAll((all) => all.map((link) => link.getAttribute("href")).sort());

async function expectAnswers({ page, site }, json) {
  const storage = JSON.parse(json);
  const { answers, guesses } = JSON.parse(storage["kaen-log /"]);
  await replaceStorage({ page, site }, storage);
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
}

const [firstAnswers, ...laterAnswers] = recorded("local-storage.json");

test("the answers and solved marks of each release are shown @ci", async ({ page, site }) => {
  await test.step(`answers saved by ${firstAnswers.release} are right`, async () => {
    await expectAnswers({ page, site }, firstAnswers.text);
  });

  for (const { release, text: json } of recorded("route.json")) {
    await test.step(`lessons solved in ${release} are marked on the route`, async () => {
      const { storage, solved } = JSON.parse(json);
      await replaceStorage({ page, site }, storage);
      await page.goto(`${site.url}en/`);
      await expect.poll(() => lessonsOn(page, text("en", "route.solved"))).toEqual(solved);
    });
  }

  for (const { release, text: json } of recorded("on-call.json")) {
    await test.step(`incidents solved in ${release} are marked in the list`, async () => {
      const { storage, solved } = JSON.parse(json);
      await replaceStorage({ page, site }, storage);
      await page.goto(`${site.url}en/on-call.html`);
      const links = page.getByRole("navigation", { name: text("en", "page.on-call.list") })
        .getByRole("link", { name: text("en", "page.on-call.solved") });
      await expect.poll(() => targetsOf(links)).toEqual(solved);
    });
  }

  for (const { release, text: json } of recorded("workshop.json")) {
    await test.step(`levels solved in ${release} are marked in the list`, async () => {
      const { storage, levels } = JSON.parse(json);
      await replaceStorage({ page, site }, storage);
      await page.goto(`${site.url}en/workshop.html`);
      const links = page.locator(".levels a.is-solved");
      await expect.poll(() => targetsOf(links)).toEqual(levels.map(({ name }) => name).sort());
    });
  }
});

for (const { release, text: json } of laterAnswers) {
  test(`answers saved by ${release} are right, and its guesses are there`,
    async ({ page, site }) => {
      await expectAnswers({ page, site }, json);
    });
}

test("the scripts and programs of each release open @ci", async ({ page, site }) => {
  for (const { release, text: json } of recorded("scripts.json")) {
    await test.step(`scripts saved or shared by ${release} open`, async () => {
      const { storage, saved, shared } = JSON.parse(json);
      await replaceStorage({ page, site }, storage);
      for (const place of [...saved, shared]) {
        await expect((await openPlace({ page, site }, place)).script).toHaveValue(place.script);
      }
    });
  }

  for (const { release, text: json } of recorded("workshop.json")) {
    await test.step(`a program shared by ${release} opens`, async () => {
      const { shared } = JSON.parse(json);
      await replaceStorage({ page, site }, {});
      const { editor } = await openLevel(page, site.url + shared.path);
      await expect(editor).toHaveValue(shared.program);
    });
  }
});

test("the work on a preset opens after its script has changed", async ({ page, site }) => {
  const mine = "send mine\n";
  // The keys that version 7 gave to preset="lost-ack".
  await restoreStorage({ page, site }, {
    "kaen-log playground /lesson/index.html 89e299d3": mine,
    "kaen-log playground /embed.html 89e299d3": mine,
  });
  const selector = "klog-playground";
  for (const place of [{ html: '<klog-playground preset="lost-ack"></klog-playground>' },
    { path: "embed.html#preset=lost-ack&lang=th" }]) {
    const { script } = await openPlace({ page, site }, { ...place, selector });
    await expect(script).toHaveValue(mine);
  }
});

test("a link that calls an example shop-NAME opens it", async ({ page, site }) => {
  const links = ["playground.html#example=shop-lost-ack",
    "embed.html#preset=shop-lost-ack&lang=th"];
  for (const path of links) {
    const { script } = await openPlace({ page, site }, { path, selector: "klog-playground" });
    await expect(script, path).toHaveValue(/^# The broker recognises a retry/);
  }
});

for (const { release, text: json } of recorded("route.json")) {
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

/** Lists the engine's module for the service worker, as up to v5. marked() adds size and hash. */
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
