// "Check my settings". The verdicts themselves are tested in engine/tool/audit.

import { expect } from "@playwright/test";

import { EXAMPLES } from "../../pages/audit/examples.js";
import { PASTE, TOPIC, auditOf, openAudit } from "../support/audit.js";
import { violations } from "../support/axe.js";
import { settingsLinkOn } from "../support/compat.js";
import { misfits } from "../support/fit.js";
import { languages, listen, test } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { resize } from "../support/resize.js";

const CAREFUL_TOPIC = "Topic: a  ReplicationFactor: 3  Configs: min.insync.replicas=2";

const open = (page, site, hash = "") => openAudit(page, `${site.url}en/check.html${hash}`);
const unfold = (page, key) => page.locator("summary", { hasText: text("en", key) }).click();

test("a finding names its line, and plays @fast @firefox", async ({ page, site }) => {
  const messages = listen(page);
  const { button, headline, fix, listing, watchLoss } = await open(page, site);
  await button("audit.example.compose").click();
  await expect(headline).toHaveText(/^Yes/);
  await fix.getByRole("button", { name: "line 6" }).first().click();
  await expect(listing.getByRole("listitem").filter({ hasText: "FACTOR: 1" })).toBeFocused();
  await watchLoss();
  expect(messages.filter((message) => /error/i.test(message))).toEqual([]);
});

test("a remedy can be copied, tried and undone @ci", async ({ page, site, context }) => {
  test.skip(context.browser().browserType().name() !== "chromium", "it grants no clipboard access");
  test.slow(); // it waits for two whole searches
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const { button, paste, fix, remedy, values, verdicts, finished } = await open(page, site);
  await paste.fill(TOPIC);
  await finished();
  await expect(remedy.getByRole("deletion")).toHaveText([TOPIC]);
  await expect(remedy).toContainText(/factor=3.*The cost: /);
  const added = await remedy.getByRole("insertion").allTextContents();
  await button("copy.button", remedy).click();
  await expect(remedy.getByRole("status")).toHaveText(text("en", "copy.done"));
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(added.join("\n"));

  await button("audit.try").press("Enter");
  await finished();
  await expect(verdicts).toContainText("We found no way");
  await expect(verdicts).toBeFocused();
  await expect(fix).toBeHidden();
  await expect(values).toContainText(text("en", "audit.source.flag"));
  await button("audit.edit").click();
  await expect(paste).toHaveValue(TOPIC);
  await button("play.undo").click();
  await expect(fix).toBeVisible();

  await test.step("a tried remedy stays a change in a link and in Thai", async () => {
    await button("audit.try").click();
    await expect(values).toContainText(text("en", "audit.source.flag"));
    const link = await settingsLinkOn(page);
    page.on("dialog", (dialog) => dialog.accept());
    await page.locator("a.lang-switch").click();
    await expect(page).toHaveURL(link.replace("/en/", "/"));
    await page.reload();
    const thai = auditOf(page, "th");
    await expect(thai.listing).toContainText(TOPIC);
    await expect(thai.verdicts).toContainText(text("th", "audit.changes"));
    await expect(thai.values).toContainText(text("th", "audit.source.flag"));
    await thai.button("play.undo").click();
    await expect(thai.fix).toBeVisible();
  });
});

test("a link keeps a field's value, an answer and a topic's choice apart from the text", async ({
  page, site,
}) => {
  const { button, paste, values, undecided, verdicts, listing } = await open(page, site);
  await paste.fill(`acks=\${ACKS}\n${CAREFUL_TOPIC}\nTopic: b  ReplicationFactor: 1  Configs:`);
  await values.getByRole("combobox", { name: "Topic" }).selectOption("b");
  await undecided.getByRole("button", { name: /^all/ }).click();
  await button("audit.change").click();
  const replicas = values.getByRole("textbox", { name: "replication.factor" });
  await replicas.fill("2");
  await replicas.press("Enter");
  await expect(values.getByRole("heading", { name: "Topic" })).toHaveCount(1);
  await expect(verdicts).not.toHaveAttribute("data-state", "stale");
  const link = await settingsLinkOn(page);

  const second = await openAudit(await page.context().newPage(), link);
  await expect(second.verdicts).toContainText("With your changes: acks=all; replication.factor=2");
  await expect(second.listing).toContainText(/acks=\$\{unknown\}.*replication.factor=1/);
  await expect(second.listing).not.toContainText(/factor=[23]/);
  await expect(listing).toContainText("ACKS");
});

test("a question offers help, and its answer checks again", async ({ page, site }) => {
  const { button, paste, undecided, headline } = await open(page, site);
  await paste.fill("acks=${ACKS}\nreplication.factor=3\nmin.insync.replicas=2");
  await expect(undecided.getByRole("code")).toHaveText("acks=${ACKS}");
  const before = await undecided.getByRole("listitem").innerText();
  await button("audit.unsure").click();
  expect((await undecided.getByRole("listitem").innerText()).length).toBeGreaterThan(before.length);
  await undecided.getByRole("button", { name: /^1/ }).click();
  await expect(headline).toHaveText(/^Yes/);
  await expect(undecided).toBeHidden();
  await button("play.undo").click();
  await expect(undecided).toBeVisible();
});

test("the answer names an untested risk, and a hidden value", async ({ page, site }) => {
  const { button, paste, verdicts, values, headline } = await open(page, site);
  await paste.fill("replication.factor=3\nmin.insync.replicas=2\nretention.ms=1000");
  await expect(headline).toHaveText(/^Possibly/);
  await expect(verdicts).toContainText("line 3 retention.ms is below");
  await paste.fill(PASTE);
  await button("audit.change").click();
  await values.getByRole("combobox", { name: "acks" }).selectOption("all");
  await expect(verdicts).toContainText("line 2 Your override acks=all hides the riskier value 1");
});

test("a remedy for code is in words, with nothing to copy", async ({ page, site }) => {
  const { button, remedy } = await open(page, site);
  await button("audit.example.go").click();
  await expect(remedy).toContainText("Set RequiredAcks to kafka.RequireAll.");
  await expect(remedy.getByRole("insertion").or(button("copy.button", remedy))).toHaveCount(0);
});

test("safe code is only safe as written, and raises no question", async ({ page, site }) => {
  const { paste, headline, asWritten, undecided, finished } = await open(page, site);
  await paste.fill(`p.put("acks", "all");\n${CAREFUL_TOPIC}`);
  await finished();
  await expect(headline).toHaveText(/^Safe as written/);
  await expect(asWritten).toContainText("ProducerConfig values:");
  await expect(undecided).toBeHidden();
});

test("a manual commit is asked about once, and not after a remedy", async ({ page, site }) => {
  const { button, paste, headline, undecided } = await open(page, site);
  await paste.fill(`enable.auto.commit=false\nauto.offset.reset=earliest\n${CAREFUL_TOPIC}`);
  await expect(undecided.getByRole("heading", { level: 4 })).toHaveText([/When does the consumer/]);
  await undecided.getByRole("button", { name: "after the work" }).click();
  await expect(headline).toHaveText(/^We found no way/);
  await button("audit.edit").click();
  await paste.fill(`enable.auto.commit=false\n${CAREFUL_TOPIC}`);
  await button("audit.try").click();
  await expect(headline).toHaveText(/^We found no way/);
  await expect(undecided).toBeHidden();
});

test("a paste folds when the reader is done, and not while typing", async ({ page, site }) => {
  const { button, paste, listing, fix } = await open(page, site);
  const settings = `# first\n${"# more\n".repeat(29)}replication.factor=1`;
  await paste.fill(settings);
  await expect(fix).toBeVisible();
  await page.keyboard.type("\nacks=1");
  await expect(paste).toHaveValue(`${settings}\nacks=1`);
  await button("audit.done").click();
  await expect(listing.getByRole("img", { name: "Causes a problem" }).first()).toBeVisible();
  await expect(listing).not.toContainText("# first");
  await listing.getByRole("button", { name: "Show lines 1 to 27" }).click();
  await expect(listing.getByRole("listitem")).toHaveCount(32);
  await button("audit.edit").click();
  await page.keyboard.type(" line");
  await expect(paste).toHaveValue(/^# first line\n/);
});

test("the paste is not sent, stored or linked", async ({ page, site, context }) => {
  const sent = [];
  context.on("request", (request) => sent.push(request.url(), request.postData()));
  const { button, paste, values, fix } = await open(page, site);
  await paste.fill(PASTE);
  await button("audit.watch").first().click();
  await expect(fix.getByText(/^LOST: /).first()).toBeVisible();
  await unfold(page, "audit.share");
  const link = "check.html#acks=1&replication.factor=1&client=java";
  await expect(values.getByRole("textbox")).toHaveValue(`${site.url}en/${link}`);
  const kept = await page.evaluate(() =>
    [location.href, history.state, { ...globalThis.sessionStorage }]);
  expect(JSON.stringify([sent, kept, await context.storageState({ indexedDB: true })]))
    .not.toMatch(/SECRET|acks/);

  await page.locator("a.lang-switch").click();
  await expect(page).toHaveURL(site.url + link);
  await page.getByRole("button", { name: text("th", "audit.edit") }).click();
  const thaiPaste = page.getByRole("textbox", { name: text("th", "audit.paste") });
  await expect(thaiPaste).toHaveValue("acks=1\nreplication.factor=1");
  await thaiPaste.fill("acks=0");
  await expect(page).toHaveURL(`${site.url}check.html`);
});

test("Clear can be undone, and leaving asks first", async ({ page, site }) => {
  const { button, paste, fix } = await open(page, site);
  await paste.fill(PASTE);
  await button("audit.clear").click();
  await expect(paste).toHaveValue("");
  await page.keyboard.press("ControlOrMeta+z");
  await expect(fix).toBeVisible();
  await Promise.all([page.waitForEvent("dialog").then((dialog) => dialog.dismiss()),
    page.getByRole("link", { name: "failing brokers" }).click({ noWaitAfter: true })]);
  await expect(paste).toHaveValue(PASTE);
});

test("a stopped search claims only what it has tried, and continues", async ({ page, site }) => {
  const { button, verdicts, fix, undecided } = await open(page, site);
  await button("audit.example.careful").click();
  await verdicts.getByRole("progressbar", { name: "2 faults" }).waitFor();
  await button("run.stop", verdicts).click();
  await expect(verdicts).toContainText(text("en", "audit.stopped"));
  await expect(verdicts).not.toContainText(/up to (2|two) faults/);
  await button("audit.continue").click();
  await expect(verdicts).toContainText(/We found no way.*up to (2|two) faults/);
  await expect(fix.or(undecided)).toHaveCount(0);
});

test("bad input is explained, and kept", async ({ page, site }) => {
  const { paste, verdicts, values } = await open(page, site, "#acks=1&cli");
  await expect(page.getByText(text("en", "audit.broken-link"))).toBeVisible();
  for (const [input, words] of [["SECRET", "could not read"], ["a:\n  b: SECRET\n c: [", "YAML"],
    ["acks=1\nenable.idempotence=true", "would not start"], ["SECRET ".repeat(150_000), "1 MiB"]]) {
    await paste.fill(input);
    await expect(verdicts.or(values).getByText(words).first()).toBeVisible();
    await expect(verdicts.or(values).getByText(/SECRET|no way/)).toHaveCount(0);
    expect(await paste.inputValue() === input).toBe(true);
  }
});

test("a value can be changed, and an invalid one is refused", async ({ page, site }) => {
  const { button, paste, values, verdicts } = await open(page, site);
  await paste.fill(PASTE);
  await button("audit.change").click();
  await values.getByRole("combobox", { name: "acks" }).selectOption("all");
  await values.getByRole("combobox", { name: "acks" }).selectOption("0");
  await expect(verdicts).toContainText("With your changes: acks=0");
  const replicas = values.getByRole("textbox", { name: "replication.factor" });
  await replicas.fill("many");
  await replicas.press("Enter");
  await expect(values.getByRole("alert")).toBeVisible();
  await expect(replicas).toHaveValue("1");
  await paste.fill("acks=all");
  await expect(button("play.undo")).toBeHidden();
});

test("a remedy does not hide a value that is changed after it", async ({ page, site }) => {
  const { button, values, headline } = await open(page, site);
  await button("audit.example.spring").click();
  await button("audit.try").click();
  await button("audit.change").click();
  const acks = values.getByRole("combobox", { name: "acks" });
  await acks.selectOption("0");
  await expect(headline).toHaveText(/^Yes/);
  await expect(acks).toHaveValue("0");
  await button("play.undo").click();
  await expect(acks).toHaveValue("all");
});

test("an edit drops the remedy, field or answer that was tried before it", async ({
  page, site,
}) => {
  const { button, paste, values, undecided, headline, finished } = await open(page, site);
  const careful = "replication.factor=3\nmin.insync.replicas=2\n";
  const choose = async () => {
    await button("audit.change").click();
    await values.getByRole("combobox", { name: "acks" }).selectOption("all");
  };
  for (const [acks, change] of [["1", () => button("audit.try").click()], ["1", choose],
    ["${ACKS}", () => undecided.getByRole("button", { name: /^all/ }).click()]]) {
    await paste.fill(`${careful}acks=${acks}`);
    await change();
    await finished();
    await expect(headline).not.toHaveText(/^Yes/);
    if (await paste.isHidden()) await button("audit.edit").click();
    await paste.press("Control+End");
    await paste.press("Shift+Home");
    await paste.pressSequentially("acks=0");
    await expect(headline).toHaveText(/^Yes/);
    await expect(button("play.undo")).toBeHidden();
  }
});

test("one of several topics can be chosen", async ({ page, site }) => {
  const { paste, values } = await open(page, site);
  await paste.fill("Topic: orders  PartitionCount: 1  ReplicationFactor: 3  Configs:\n"
    + "Topic: clicks  PartitionCount: 1  ReplicationFactor: 1  Configs:");
  await expect(values.getByRole("heading", { name: "Topic" })).toHaveCount(2);
  await values.getByRole("combobox", { name: "Topic" }).selectOption("clicks");
  await expect(values.getByRole("heading", { name: "Topic" })).toHaveCount(1);
  await expect(values).toContainText("Replicas: 1");
});

test("each example is read without a doubt", async ({ page, site }) => {
  const { button, verdicts, values, listing } = await open(page, site);
  for (const name of Object.keys(EXAMPLES)) {
    await button(`audit.example.${name}`).click();
    await expect(verdicts).toContainText("We tried");
    await expect(values).not.toContainText(/unknown\s*line/);
    await expect(listing.getByRole("img", { name: "Has a warning" })).toHaveCount(0);
  }
});

for (const [lang, width, colorScheme] of [["th", 320, "dark"], ["en", 1366, "light"]]) {
  test(`results fit and are accessible: ${lang}, ${width} px`, async ({ page, site }) => {
    const faults = async () => [...await violations(page), ...await page.evaluate(misfits)];
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    const { button, paste, finished, watchLoss } =
      await openAudit(page, `${site.url}${languages[lang].path}check.html`, lang);
    await paste.fill(`${"#\n".repeat(20)}${PASTE}\nauto.offset.reset=\${RESET}`);
    await finished();
    for (const fold of await page.locator("klog-audit summary").all()) await fold.click();
    await button("audit.unsure").first().click();
    await watchLoss();
    expect(await faults()).toEqual([]);
    await button("audit.edit").click();
    await button("audit.change").click();
    expect(await faults()).toEqual([]);
    for (const wider of [640, 960, 1000]) { // where the header gains a part
      await resize(page, { width: wider, height: 800 });
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(wider);
    }
  });
}
