// Writes the records that compat.spec.js reads. See scripts/check/compat/README.md.

import { expect } from "@playwright/test";

import { EXAMPLES } from "../../pages/audit/examples.js";
import {
  guessesOn, lessonsOn, openPlace, pagesWithGuesses, recordSolved, settingsLinkOn, storageOf,
  toJSON,
} from "../support/compat.js";
import { unfold } from "../support/chapter.js";
import { built } from "../support/deploy.js";
import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { text } from "../support/messages.js";
import { pagesWith } from "../support/pages.js";
import { openLesson, openPlayground } from "../support/playground.js";
import { isNew, newItems, record, recording } from "../support/releases.js";

/**
 * Reports whether no older record has an answer to a quiz, or a guess for a prediction.
 * @param {string} path of an English page
 * @param {string} id of the section
 */
function isNewQuestion(path, id) {
  const key = `${path.replace(/^en\/|\.html$/g, "")}#${id.replace(/^(quiz|predict)-/, "")}`;
  return isNew("local-storage.json", key, (json) => {
    const { answers, guesses } = JSON.parse(JSON.parse(json)["kaen-log /"]);
    return Object.keys({ ...answers, ...guesses });
  });
}

if (recording) {
  test("@record the service worker, if it has changed", () => {
    const worker = String(built().get("sw.js")).replace(/.*\n/, ""); // without its list of files
    record("sw.js.txt", worker);
  });

  test("@record answers to the new quizzes and predictions", async ({ page, site }) => {
    for (const { path, html } of pagesWith('class="quiz"').filter(({ lang }) => lang === "en")) {
      await page.goto(site.url + path);
      await unfold(page);
      for (const [section, id] of html.matchAll(/<section class="quiz" id="(.+?)".+?<\/ol>/gs)) {
        if (!isNewQuestion(path, id)) continue;
        const quiz = page.locator(`#${id}`);
        await quiz.getByRole("radio").nth(section.match(/(?<=data-right=")\w+/g).indexOf("true"))
          .check();
        await quiz.getByRole("button").click();
        await expect(quiz.getByRole("status")).toContainText(text("en", "quiz.right"));
      }
      for (const predict of await page.locator("section.predict").all()) {
        if (!isNewQuestion(path, await predict.getAttribute("id"))) continue;
        const guess = predict.getByLabel(text("en", "predict.guess"));
        await guess.fill("42");
        await guess.press("Enter");
        await expect(predict.locator(".predict-value")).toBeVisible();
      }
    }
    const storage = await storageOf(page);
    if ("kaen-log /" in storage) record("local-storage.json", toJSON(storage));
  });

  test("@record the route with the new exercises solved", async ({ page, site }) => {
    test.slow();
    await page.goto(`${site.url}en/`);
    await recordSolved({ page, site }, "route.json", await lessonsOn(page), async (name) => {
      const { element, script } = await openPlace({ page, site },
        { path: `en/${name}`, selector: "klog-playground[solution] >> nth=0" });
      await element.evaluate((host) => Object.assign(host, { views: "script" }).run());
      const solution = await element.getAttribute("solution");
      // An exercise about one batch edits the records of its only command, and has no script.
      const records = element.getByRole("textbox", { name: "Records", exact: true });
      await script.or(records).first().waitFor();
      if (await script.count() > 0) await script.fill(solution);
      else await records.fill(solution.replace(/^send /, ""));
      await expect(element).toHaveJSProperty("state", "solved");
    });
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

  test("@record the new guesses, and an author's guess and help", async ({ page, site }) => {
    const ids = [];
    for (const path of pagesWithGuesses()) {
      await page.goto(site.url + path);
      for (const { id, player, step, right } of await guessesOn(page)) {
        if (!isNew("guesses.json", id, (json) => JSON.parse(json).ids)) continue;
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
    const lessons = {
      guess: { guesses: [{ step: 1, choice: 2, correct: false }] },
      help: { hintsOpened: 1, solutionShown: true },
    };
    const [author] = newItems("guesses.json", [{ html, lessons }],
      (json) => [JSON.parse(json).author]);
    if (author) {
      await openLesson({ page, site }, html);
      for (const name of [/^One/, "Hint", "Show solution"]) {
        await page.getByRole("button", { name }).click();
      }
    }
    if (!author && ids.length === 0) return;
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
    const twoTopics = `acks=all
      Topic: orders PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2
      Topic: bills PartitionCount: 1 ReplicationFactor: 1 Configs: min.insync.replicas=1`;
    const protocol = "group.protocol=consumer\ngroup.remote.assignor=range";
    const inputs = [...Object.values(EXAMPLES), everySetting, "acks=${ACKS}", twoTopics, protocol];
    const links = [];
    for (const settings of inputs) {
      await page.goto(`${site.url}en/check.html`);
      await page.locator("#paste").fill(settings);
      links.push((await settingsLinkOn(page)).slice(site.url.length));
    }
    await page.goto(`${site.url}en/check.html`);
    await page.locator("#paste").fill("acks=1\nreplication.factor=1");
    await page.getByRole("button", { name: text("en", "audit.try") }).click();
    await page.getByText(text("en", "audit.source.flag")).first().waitFor();
    links.push((await settingsLinkOn(page)).slice(site.url.length));
    const added = newItems("settings-links.json", links, JSON.parse);
    if (added.length > 0) record("settings-links.json", toJSON(added));
  });
}
