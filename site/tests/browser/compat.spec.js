// What a release stored in a learner's browser or put into a link still opens, and an author's
// page for it still works. See site/docs/compatibility.md.

import { expect } from "@playwright/test";

import { EXAMPLES } from "../../js/audit/examples.js";
import { built, marked } from "../support/deploy.js";
import { guideOf } from "../support/guide.js";
import { pattern, text } from "../support/messages.js";
import { PARTS, cachesOf, footOf, isSaved, test } from "../support/offline.js";
import { pagesWith } from "../support/pages.js";
import { openLesson, openPlayground, playgroundOf } from "../support/playground.js";
import { record, recorded, recording } from "../support/releases.js";

const toJSON = (value) => `${JSON.stringify(value, null, 2)}\n`;
const storageOf = (page) => page.evaluate(() => ({ ...localStorage }));

async function restoreStorage({ page, site }, storage) {
  await page.goto(site.url);
  await page.evaluate((items) => void Object.assign(localStorage, items), storage);
}

/** Returns the sorted pages of the route's lessons, or of those with a mark. */
const lessonsOn = (page, mark = "") =>
  page.getByRole("navigation", { name: text("en", "page.route") }).getByRole("link", { name: mark })
    .evaluateAll((links) => links.map((link) => link.getAttribute("href")).sort());

/** Opens the playground that a selector finds on a page of the site, or in an author's HTML. */
async function openPlace({ page, site }, { path, html, selector }) {
  if (html) await openLesson({ page, site }, html);
  else await page.goto(site.url + path);
  const element = page.locator(selector);
  await element.scrollIntoViewIfNeeded();
  const play = playgroundOf(element, html || path.startsWith("en/") ? "en" : "th");
  await element.locator(".boxes").waitFor({ state: "attached" });
  const isScriptInMenu = await play.button("lesson.menu").count() > await play.script.count();
  if (isScriptInMenu) await play.choose("play.script");
  return play;
}

/** Returns the guesses of the guides on the open page: where each is, and its right choice. */
const guessesOn = (page) => page.locator("klog-playground[data-guide]").evaluateAll((players) =>
  players.flatMap((player) => JSON.parse(player.dataset.guide).steps
    .flatMap(({ guess }, step) => guess ? { ...guess, player: player.id, step } : [])));

/** Returns the paths of the English pages that ask for a guess. */
const pagesWithGuesses = () => pagesWith('class="guess"')
  .filter(({ lang }) => lang === "en").map(({ path }) => path);

/** Returns the link that "Check my settings" offers for the values that it has read. */
async function settingsLinkOn(page) {
  await page.getByText(text("en", "audit.share")).click();
  return page.getByLabel(text("en", "audit.link"), { exact: true }).inputValue();
}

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

for (const { release, text: worker } of recorded("sw.js.txt")) {
  test(`a course saved by the service worker of ${release} updates`, async ({ page, server }) => {
    const old = marked(built(), "old build");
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
    const countCaches = async () => Object.keys(await cachesOf(page))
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
  });
}

if (recording) {
  test("@record the service worker, if it has changed", () => {
    const worker = String(built().get("sw.js")).replace(/.*\n/, ""); // without its list of files
    if (recorded("sw.js.txt").every((file) => file.text !== worker)) record("sw.js.txt", worker);
  });

  test("@record every right answer, and a guess for every prediction", async ({ page, site }) => {
    for (const { path, html } of pagesWith('class="quiz"').filter(({ lang }) => lang === "en")) {
      await page.goto(site.url + path);
      for (const [section, id] of html.matchAll(/<section class="quiz" id="(.+?)".+?<\/ol>/gs)) {
        const quiz = page.locator(`#${id}`);
        await quiz.getByRole("radio").nth(section.match(/(?<=data-right=")\w+/g).indexOf("true"))
          .check();
        await quiz.getByRole("button").click();
        await expect(quiz.getByRole("status")).toContainText(text("en", "quiz.right"));
      }
      for (const predict of await page.locator("section.predict").all()) {
        const guess = predict.getByLabel(text("en", "predict.guess"));
        await guess.fill("42");
        await guess.press("Enter");
        await expect(predict.locator(".predict-value")).toBeVisible();
      }
    }
    record("local-storage.json", toJSON(await storageOf(page)));
  });

  test("@record the route with every lesson solved", async ({ page, site }) => {
    await page.goto(`${site.url}en/`);
    const solved = await lessonsOn(page);
    for (const name of solved) {
      const { element, script } = await openPlace({ page, site },
        { path: `en/${name}`, selector: "klog-playground[solution] >> nth=0" });
      await element.evaluate((host) => Object.assign(host, { views: "script" }).run());
      await script.fill(await element.getAttribute("solution"));
      await expect(element).toHaveJSProperty("state", "solved");
    }
    record("route.json", toJSON({ storage: await storageOf(page), solved }));
  });

  test("@record saved scripts and a share link", async ({ page, site }) => {
    const html = `<klog-playground id="mine">send tea</klog-playground>
      <klog-playground goal="expect log-end=2">send rice</klog-playground>
      <klog-playground setup="producer till" commands="send">send soup</klog-playground>`;
    const saved = [
      { path: "en/playground.html", selector: "#playground-full" },
      { path: "03-produce.html", selector: "#playground-exercise-produce" },
      { html, selector: "#mine" },
      { html, selector: "[goal]" },
      { html, selector: "[setup]" },
    ].map((place, i) => ({ ...place,
      script: `# script ${i + 1}\nsend "ข้าวซอย" table${i}=tea\n` }));
    for (const place of saved) {
      await (await openPlace({ page, site }, place)).script.fill(place.script);
    }
    const storage = await storageOf(page);

    const script = 'send "ข้าว ซอย" "???>>>~~~" --drop ack\nresend\n'; // needs - and _ in base64url
    const play = await openPlace({ page, site }, saved[0]);
    await play.script.fill(script);
    await play.open("play.share");
    const link = await page.getByLabel(play.t("play.link"), { exact: true }).inputValue();
    const shared = { ...saved[0], path: link.slice(site.url.length), script };
    record("scripts.json", toJSON({ storage, saved, shared }));
  });

  test("@record a script in each mode of the playground page", async ({ page, site }) => {
    const scripts = { steps: "send tea\n", kafka: "config mode=kafka\nsend rice\nwait 1s\n" };
    const { element, script } = await openPlayground(page, `${site.url}en/playground.html`);
    for (const each of Object.values(scripts)) {
      await script.fill(each);
      await expect.poll(() => element.evaluate(({ result }) => result?.script)).toBe(each);
    }
    const example = "en/playground.html#example=leader-killed";
    record("modes.json", toJSON({ storage: await storageOf(page), scripts, example }));
  });

  test("@record every right guess, and an author's guess and help", async ({ page, site }) => {
    const ids = [];
    for (const path of pagesWithGuesses()) {
      await page.goto(site.url + path);
      for (const { id, player, step, right } of await guessesOn(page)) {
        // A choice is hidden until the steps before it have played, but is saved at once.
        const item = guideOf(page, player).list.locator("> li").nth(step);
        await item.locator(".guess-choices button").nth(right).dispatchEvent("click");
        ids.push(id);
      }
    }

    const html = `<klog-playground id="guess" setup="send tea --drop ack">
        <p slot="step" data-run="resend"><b>Retry</b> <span slot="question">How many?</span>
          <span slot="choice" data-expect="expect log=tea,tea">Two</span>
          <span slot="choice">One</span> It looks new.</p>
      </klog-playground>
      <klog-playground id="help" goal="expect log=tea" solution="send tea">
        <p slot="hint">Send it.</p>
      </klog-playground>`;
    await openLesson({ page, site }, html);
    for (const name of [/^One/, "Hint", "Show solution"]) {
      await page.getByRole("button", { name }).click();
    }
    const lessons = {
      guess: { guesses: [{ step: 1, choice: 2, correct: false }] },
      help: { hintsOpened: 1, solutionShown: true },
    };
    const author = { html, lessons };
    record("guesses.json", toJSON({ storage: await storageOf(page), ids, author }));
  });

  test("@record links to settings", async ({ page, site }) => {
    const everySetting = `acks=1 enable.idempotence=false retries=3 linger.ms=20
      max.in.flight.requests.per.connection=2 request.timeout.ms=5000 delivery.timeout.ms=60000
      retry.backoff.ms=50 replication.factor=2 min.insync.replicas=2 flush.messages=1
      unclean.leader.election.enable=true eligible.leader.replicas.version=0
      replica.lag.time.max.ms=10000 broker.session.timeout.ms=6000 enable.auto.commit=true
      auto.commit.interval.ms=1000 auto.offset.reset=earliest max.poll.records=10
      max.poll.interval.ms=60000 session.timeout.ms=10000 heartbeat.interval.ms=1000
      consumer.commits=before-work`.replace(/\s+/g, "\n");
    const links = [];
    for (const settings of [...Object.values(EXAMPLES), everySetting, "acks=${ACKS}"]) {
      await page.goto(`${site.url}en/check.html`);
      await page.locator("#paste").fill(settings);
      links.push((await settingsLinkOn(page)).slice(site.url.length));
    }
    record("settings-links.json", toJSON(links));
  });
}
