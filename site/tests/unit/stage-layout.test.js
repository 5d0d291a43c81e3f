// The stage at every event of every example, each demo and random scripts: nothing overlaps or
// is clipped, each message ends at its addressee, and the last frame shows the engine's state.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after, before, test } from "node:test";

import { Records } from "../../ui/cluster/records.js";
import { translator } from "../../ui/base/i18n.js";
import { Recording } from "../../ui/player/recording.js";
import { arrangeBus } from "../../ui/stage/arrange/bus.js";
import { arrangeCircles } from "../../ui/stage/arrange/circles.js";
import { arrangeRoster } from "../../ui/stage/arrange/roster.js";
import { Stage } from "../../ui/stage/stage.js";
import { loadEngine } from "../support/engine.js";
import "../support/messages.js";
import {
  playable, randomGroupScript, randomKafkaScript, randomScript, randomTransactionScript,
} from "../support/random-script.js";
import { examples } from "../support/scenarios.js";
import { apart, contains, gap, readScene } from "../support/scene.js";
import { ciTest, fullTest, isExhaustive, isFull } from "../support/tier.js";

const RANDOM = isExhaustive ? 200 : isFull ? 56 : 14;
const WIDTHS = [288, 320, 390, 600, 730, 762, 930];
/** A chip stops this near to its addressee, or nearer. */
const NEAR = 22;
/** A bus is further from the cards, if a request is to hang under it. */
const NEAR_ON_BUS = 32;

let klog;
before(async () => {
  klog = await loadEngine();
});
after(() => klog.stop());

function checkRoom({ texts, buttons, lines, actors, chips, copies, groups }, stage) {
  for (const each of [...texts, ...buttons, ...actors, ...chips, ...groups]) {
    assert.ok(contains(stage, each), `"${each.name}" is clipped`);
  }
  assert.ok(texts.every(({ size }) => size >= 12));
  const faults = buttons.filter((button) => button.class === "fault");
  const freezes = buttons.filter(({ name }) => name.startsWith("Freeze"));
  assert.ok([...faults, ...freezes].every(({ w, h }) => w >= 44 && h >= 44));
  const onWires = chips.filter(({ within }) => !within.actor && !within.group);
  for (const list of [texts, actors, chips, copies, faults, groups]) apart(list);
  apart(faults, [...texts, ...copies]);
  apart(onWires, [...actors, ...texts.filter(({ within }) => !within.chip)]);
  apart(copies, texts.filter(({ within }) => !within.copy));

  const cards = actors.filter(({ within }) => within.actor.startsWith("broker:"));
  const tiles = actors.filter(({ within }) => within.look);
  apart(cards, groups);
  apart(cards, texts.filter(({ within }) => within.strip || within.position));
  for (const each of [...copies, ...faults, ...texts.filter(({ within: { log, look } }) =>
    log || look)]) {
    assert.ok([...cards, ...tiles].some((card) => contains(card, each)),
      `"${each.name}" leaves its card`);
  }
  for (const [x, y] of lines.filter(({ within }) => within.wire).flatMap(({ points }) => points)) {
    apart([{ x, y, w: 0, h: 0, name: "a wire" }], cards);
  }
}

function checkMessage({ chips, actors, lines }, { id, from, to, fate, error, changes }, near) {
  const [sender, addressee] =
    [from, to].map((actor) => actors.find(({ within }) => within.actor === actor));
  const chip = chips.find(({ within }) => fate === "held" ? within.held : within.message === id);
  assert.ok(sender && addressee && chip, "the message and both its actors are drawn");
  const arrow = lines.find(({ within }) => within.message === id);
  if (fate === "dropped" || fate === "held") {
    assert.ok([fate, error && "error"].includes(chip.within.chip) && !arrow, "it leaves the wire");
    return;
  }
  const point = ([x, y]) => ({ x, y, w: 0, h: 0 });
  assert.ok(changes.some(({ table }) => table === "held")
    || gap(point(arrow.points[0]), sender) <= 5, "the arrow starts at the sender, unless late");
  assert.ok(gap(point(arrow.points.at(-1)), addressee) <= 7, "the arrow ends at the addressee");
  assert.ok(gap(chip, addressee) <= near, "the chip ends at the addressee");
}

/** Applies the changes as the manual describes, without the player's own code. */
function finalState({ setup, steps }) {
  const state = { copies: new Map(), actors: new Map(), replicas: new Map() };
  for (const { table, id, set } of [...setup, ...steps.flat().flatMap((event) => event.changes)]) {
    const rows = state[table] ??= new Map();
    if (set === null) rows.delete(id);
    else rows.set(id, { ...rows.get(id), ...set });
  }
  return state;
}

function checkState({ copies, actors, texts, gaps }, state) {
  for (const { within } of copies) {
    const { standing, committed, offset, replica } = state.copies.get(within.copy);
    assert.deepEqual([within.log, within.offset, within.standing, within.committed],
      [replica, offset, standing, `${committed}`]);
  }
  // Every copy in the range and the logs on show is drawn, unless a later one has its offset.
  const offsets = copies.map(({ within }) => within.offset);
  const logs = new Set(copies.map(({ within }) => within.log));
  for (const [id, { replica, offset, standing }] of state.copies) {
    const isInView = Math.min(...offsets) <= offset && offset <= Math.max(...offsets);
    if (!logs.has(replica) || !isInView) continue;
    const isInGap = gaps.map(({ within }) => within.gap.split(" ").map(Number))
      .some(([from, to]) => from <= offset && offset <= to);
    assert.ok(standing === "lost" || copies.some(({ within }) => within.copy === id)
      || isInGap && ["compacted", "deleted"].includes(standing), `${id} is drawn`);
  }
  for (const { within } of actors.filter((each) => each.within.up)) {
    assert.equal(within.up, `${state.actors.get(within.actor).up}`);
  }
  for (const { name, within } of texts.filter((each) => /(HW|watermark) \d/.test(each.name))) {
    const replica = state.replicas.get(within.log);
    if (replica) assert.equal(Number(/\d+/.exec(name)[0]), replica.highWatermark);
  }
}

/** Every member stands in its group's box, with a line from each of its partitions on show. */
function checkGroups({ groups, actors, lines, texts }, state) {
  for (const [id, { group }] of state.members) {
    const box = groups.find(({ within }) => within.group === group);
    assert.equal(box.within.state, state.groups.get(group).state);
    assert.ok(contains(box, actors.find(({ within }) => within.actor === id)), id);
  }
  const drawn = lines.filter(({ within }) => state.members.has(within.wire?.split(" ")[0]))
    .map(({ within }) => `${within.wire} ${within.standing}`);
  const shown = texts.map(({ within }) => state.replicas.get(within.log)?.partition);
  const wanted = [...state.assignments.values()].filter(({ actor }) => state.members.has(actor));
  const nameOf = ({ actor, partition, standing }) => `${actor} ${partition} ${standing}`;
  assert.deepEqual(drawn.filter((line) => !wanted.map(nameOf).includes(line)), []);
  assert.deepEqual(wanted.filter(({ partition }) => shown.includes(partition)).map(nameOf)
    .filter((line) => !drawn.includes(line)), []);
}

/** Each cell, flag and line of the coordinator that is on show says what the state says. */
function checkTransactions({ copies, texts }, state) {
  for (const { within } of copies) {
    const { outcome, record } = state.copies.get(within.copy);
    assert.deepEqual([within.outcome, within.marker], [outcome, state.records.get(record).marker]);
  }
  for (const { name, within } of texts) {
    const replica = state.replicas.get(within.log);
    if (replica && /^(‹ )?(LSO|last stable)/.test(name)) {
      assert.equal(Number(/\d+/.exec(name)[0]), replica.lastStable);
    }
    const transaction = state.transactions.get(within.transaction);
    if (transaction) assert.equal(within.state, transaction.state);
    if (transaction?.partitions.includes(within.owed)) {
      assert.equal(within.marked, `${transaction.marked.includes(within.owed)}`);
    }
  }
}

function checkStory(name, story, { lang, width, buttons, arrange, isSimplified }) {
  const recording = new Recording(story, story.steps.map(() => ({})));
  const stage = new Stage(translator(lang), () => {});
  stage.load(recording, { isSimplified });
  if (arrange) stage.story.arrange = arrange;
  const height = Math.max(stage.height(width), isSimplified && width > 600 ? 400 : 0);
  const members = new Set(recording.stateAt(Infinity).members.keys());
  const faults = (id) => id.startsWith("broker")
    ? Array(buttons).fill({ label: "Unplug", icon: "power" })
    : buttons > 0 && members.has(id) ? [{ label: "Freeze", icon: "freeze" }] : [];
  const at = (time, keyEvent) =>
    readScene(stage.view({ width, height, time, keyEvent, faults, onSelect() {} }));
  const logs = ({ copies }) => copies.map(({ within }) => within);
  const places = (scene) => scene.buttons
    .filter((button) => button.class === "fault" && !button.name.startsWith("Freeze"))
    .map(({ x, y }) => [x, y]);
  let scene = at(0);
  const fixed = places(scene);
  for (const event of recording.events) {
    try {
      const old = recording.events[event.index - 1];
      if (event.to && old?.records.join() === event.records.join() && old.step === event.step
        && old.partitions.join() === event.partitions.join() && event.changes.length > 0) {
        assert.deepEqual(logs(at(event.index + 0.5)), logs(scene), "it changed before arriving");
      }
      scene = at(event.index + 1);
      checkRoom(scene, { x: 0, y: 0, w: width, h: height });
      assert.deepEqual(places(scene), fixed, "the buttons stay still");
      const isOnBus = scene.lines.some(({ within }) => within.wire?.startsWith("network"));
      if (event.to) checkMessage(scene, event, isOnBus ? NEAR_ON_BUS : NEAR);
      (isOnBus ? checkTransactions : checkGroups)(scene, recording.stateAt(event.index + 1));
      if (event.key && isFull) {
        checkRoom(at(recording.startOf(event.step + 1), event.index),
          { x: 0, y: 0, w: width, h: height });
      }
      if (event === recording.events.at(-1)) checkState(scene, finalState(story));
    } catch (error) {
      const message = `${name}\nat ${width} px in ${lang} with ${buttons} faults, `
        + `event ${event.id} (${event.text}): ${error.message}`;
      throw new Error(message, { cause: error });
    }
  }
  return recording.events.length;
}

ciTest(isFull ? "every example" : "every third example", async () => {
  const some = examples.filter(({ lang }) => lang === "en").filter((_, i) => i % 3 === 0);
  for (const { file, lang, script } of isFull ? examples : some) {
    const { story } = await klog.play(script, { lang, story: true });
    // An example's two languages get different widths.
    const isNarrow = (file.length % 2 === 1) === (lang === "en");
    for (const width of isExhaustive ? [320, 762] : [isNarrow ? 320 : 762]) {
      const isSimplified = file.length % 4 < 2;
      assert.ok(checkStory(file, story, { lang, width, buttons: 2, isSimplified }) > 0);
    }
  }
});

fullTest("every example as a lesson on a phone", async () => {
  for (const { file, lang, script } of examples) {
    const { story } = await klog.play(script, { lang, story: true });
    const [width, buttons] = [lang === "en" ? 390 : 320, file.length % 3];
    assert.ok(checkStory(file, story, { lang, width, buttons, isSimplified: true }) > 0);
  }
});

test("every demo", async () => {
  for (const demo of ["produceDemo", "dedupDemo", "recoveryDemo"]) {
    const { story } = await klog[demo]({ story: true, lang: "en" });
    for (const width of isFull ? [320, 762] : [320]) {
      assert.ok(checkStory(demo, story, { lang: "en", width, buttons: 0 }) > 0);
    }
  }
});

ciTest(`${RANDOM} random scripts`, async () => {
  let events = 0;
  for (let seed = 0; seed < RANDOM; seed++) {
    const lang = seed % 2 ? "th" : "en";
    const { script, story } = await playable(klog, randomScript(seed), lang);
    events += checkStory(`seed ${seed}:\n${script}`, story,
      { lang, width: WIDTHS[seed % WIDTHS.length], buttons: (seed >> 1) % 4,
        isSimplified: seed % 3 === 0 });
  }
  assert.ok(events > 20 * RANDOM, `only ${events} events`);
});

ciTest("random scripts with groups", async () => {
  let joins = 0;
  for (let seed = 0; seed < (isFull ? 12 : 2); seed++) {
    const lang = seed % 2 ? "th" : "en";
    const { script, story } = await playable(klog, randomGroupScript(seed), lang);
    checkStory(`seed ${seed}:\n${script}`, story,
      { lang, width: WIDTHS[(seed + 1) % WIDTHS.length], buttons: seed % 3 ? 1 : 0 });
    joins += story.steps.flat().filter(({ kind }) => kind === "join-group").length;
  }
  assert.ok(joins > 8, `only ${joins} joins`);
});

ciTest("random scripts with transactions", async () => {
  let markers = 0;
  for (let seed = 0; seed < (isFull ? 12 : 2); seed++) {
    const lang = seed % 2 ? "th" : "en";
    const { script, story } = await playable(klog, randomTransactionScript(seed), lang);
    checkStory(`seed ${seed}:\n${script}`, story,
      { lang, width: WIDTHS[(seed + 1) % WIDTHS.length], buttons: seed % 3 });
    checkStory(`seed ${seed} as a lesson:\n${script}`, story,
      { lang, width: seed % 4 < 2 ? 390 : 320, buttons: seed % 3, isSimplified: true });
    markers += story.steps.flat().filter(({ kind }) => kind === "write-marker").length;
  }
  assert.ok(markers > 0);
});

ciTest("a partition's records in random Kafka-mode scripts", async () => {
  let copies = 0;
  for (let seed = 0; seed < RANDOM / 7; seed++) {
    const lang = seed % 2 ? "th" : "en";
    const { script, story } = await playable(klog, randomKafkaScript(seed), lang);
    const recording = new Recording(story);
    const stage = new Records(translator(lang), () => {});
    stage.load(recording);
    const width = WIDTHS[seed % WIDTHS.length];
    const height = stage.height(width);
    for (let time = recording.events.length; time >= 0; time -= isExhaustive ? 1 : 5) {
      const scene = readScene(stage.view({ width, height, time, partition: "orders-0" }));
      assert.doesNotThrow(() => checkRoom(scene, { x: 0, y: 0, w: width, h: height }),
        `seed ${seed} at ${width} px, event ${time}:\n${script}`);
      copies += scene.copies.length;
    }
  }
  assert.ok(copies > 100, `only ${copies} records`);
});

ciTest("every arranger can stage the same story", async () => {
  for (const replicas of [1, 3]) {
    const { story } = await playable(klog, [`config replicas=${replicas}`, "send tea --drop ack",
      "resend", "replicate", "consumer cook", "poll", "commit", "consumer bar"].join("\n"), "en");
    for (const arrange of [arrangeCircles, arrangeRoster, arrangeBus]) {
      for (const width of [390, 930]) {
        assert.ok(checkStory(arrange.name, story, { lang: "en", width, buttons: 1, arrange }) > 9);
      }
    }
  }
});

test("the drawing imports no arranger", () => {
  const dir = new URL("../../ui/stage/", import.meta.url);
  const files = readdirSync(dir).filter((file) => file.endsWith(".js") && file !== "extras.js");
  const imports = files.flatMap((file) =>
    readFileSync(new URL(file, dir), "utf8").match(/arrange\/\w+\.js/g) ?? []);
  assert.deepEqual(imports, ["arrange/choose.js"], "add what the drawing needs to the Layout type");
});

fullTest("the largest cast", async () => {
  const members = Array.from({ length: 12 }, (_, i) => `consumer kitchen${i} --group g${i % 4}`);
  for (const [replicas, width] of [[1, 320], [3, 762]]) {
    const { script, story } = await playable(klog, [`config partitions=12 replicas=${replicas}`,
      ...members, "rebalance"].join("\n"), "en");
    checkStory(script, story, { lang: "en", width, buttons: 1 });
  }
});
