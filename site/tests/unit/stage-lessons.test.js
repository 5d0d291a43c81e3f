// What a lesson needs of the stage: its key event, its guess, and labels that need no excuse.

import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { describe } from "../../ui/stage/describe.js";
import { lineUp } from "../../ui/stage/flags.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/messages.js";
import { record } from "../support/recordings.js";
import { apart, contains, readScene } from "../support/scene.js";

const t = translator("en");

async function play(...lines) {
  const recording = await record(...lines);
  const { events } = recording;
  const stage = new Stage(t, () => {});
  stage.load(recording);
  const view = (frame) => {
    const scene = readScene(stage.view({ width: 762, height: 0, time: events.length, ...frame }));
    const words = (name, value) => scene.texts.filter(({ within }) => !name
      || (value === undefined ? name in within : within[name] === value)).map((text) => text.name);
    /** Returns what is ringed in one of the scene's lists. */
    const ringed = (list) => scene[list]
      .filter((each) => scene.rings.some((ring) => contains(ring, each)))
      .map(({ within }) => within);
    return { ...scene, words, ringed };
  };
  return { recording, stage, events, view,
    last: (kind) => events.findLastIndex((event) => event.kind === kind) };
}

const sends = (count, more = "") => Array.from({ length: count }, (_, i) => `send t${i} ${more}`);

test("the key event's own cells have the ring, once it has happened, and stay in view",
  async () => {
    const { view, events } = await play("send tea rice --drop ack", "resend", sends(20));
    const keyEvent = events.filter(({ kind }) => kind === "append")[1].index;
    assert.deepEqual(view({ keyEvent }).ringed("copies").map(({ offset }) => offset), [2, 3]);
    assert.deepEqual(view({ keyEvent, time: keyEvent }).rings, []);
    assert.deepEqual(view().rings, []);
  });

test("a lost message, or an actor, has the ring of an event without cells", async () => {
  const { view, last } = await play("config replicas=2", "send tea --drop ack", "replicate",
    "crash A", "elect B");
  assert.deepEqual(view({ keyEvent: last("produce") }).ringed("chips").map(({ chip }) => chip),
    ["dropped"]);
  assert.deepEqual(view({ keyEvent: last("elect") }).ringed("texts").map(({ actor }) => actor),
    ["broker:B", "broker:B"]);
});

test("the ring goes to the one who is dropped, and not to the one who drops it", async () => {
  for (const [kind, actor, ...lines] of [
    ["isr", "broker:C", "config replicas=3", "isolate C", "send tea", "wait 60s"],
    ["evict", "consumer:bo", "consumer ann --group g", "consumer bo --group g", "rebalance",
      "freeze bo", "wait 46s"]]) {
    const { view, last } = await play(lines);
    assert.equal(view({ keyEvent: last(kind) }).ringed("texts")[0].actor, actor);
  }
});

test("in every arrangement a guess's targets can be pressed, and then one is tagged", async () => {
  for (const [name, ...lines] of [["till", "producer till"], ["k", "consumer k --group cooks"],
    ["A", "producer till --transactional", "txn begin"]]) {
    const { view } = await play("config partitions=2", lines, "send tea --partition 1");
    for (const width of [320, 762]) {
      const chosen = [];
      const guess = { targets: ["orders-1", "", name], labels: ["P1", "none", name], said: null };
      const { buttons, copies, said, words } = view({ width, onSelect() {},
        guess: { ...guess, choose: (choice) => chosen.push(choice) } });
      assert.deepEqual(buttons.map((button) => button.name), ["Guess: P1", `Guess: ${name}`]);
      assert.deepEqual(words("message"), []);
      assert.ok(contains(buttons[0], copies[0]));
      buttons.forEach(({ onclick }) => onclick());
      assert.deepEqual([chosen, said], [[0, 2], []]);
      const after = view({ width, guess: { ...guess, said: 2, choose: null } });
      assert.deepEqual([after.buttons, after.words("said", name)], [[], ["you said"]]);
      assert.ok(contains(after.said[0], buttons[1]));
    }
  }
});

test("a commit rings its flag, and a step rests without the routine after its key event",
  async () => {
    const { view, last, recording } = await play("send tea rice", "consumer kitchen", "poll 1",
      "commit", "poll");
    const { rings: [ring], texts } = view({ keyEvent: last("offset-commit") });
    assert.deepEqual(texts.filter((text) => contains(ring, text)).map(({ name }) => name),
      ["committed 1"]);
    assert.deepEqual([null, last("append")].map((keyEvent) =>
      view({ keyEvent, time: recording.startOf(1) }).words("message")), [["ack"], []]);
  });

test("a long log has an overview, and the cells follow the consumer", async () => {
  const { view, recording, last } = await play(sends(99), "consumer kitchen", "poll 20", "commit",
    "seek 60", "send rice");
  assert.deepEqual(view().words("overview"),
    ["The whole log · kitchen has 40 to read", "log end 100", "position 60", "committed 20"]);
  assert.ok(describe(t, recording.stateAt(Infinity))
    .includes("kitchen has 40 to read in orders-0."));
  const has = (offset, frame) => view(frame).copies.some(({ within }) => within.offset === offset);
  assert.ok(has(20, { time: last("offset-commit") + 1 }) && has(60, { time: last("seek") + 1 }));
  assert.ok(has(99));
  view().buttons.find(({ name }) => name === "Show where kitchen is").onclick();
  assert.ok(has(60));
  assert.deepEqual((await play(sends(5), "consumer kitchen")).view().words("overview"), []);
});

test("flags stand in the order of their offsets, and within their line", () => {
  for (let n = 0; n < 4 ** 3 * 8; n++) {
    const flags = [0, 1, 2].map((i) => ({ offset: n >> 2 * i & 3, side: n >> 6 + i & 1 ? 1 : -1,
      texts: ["kitchen1: position 2", "cooks: 1", "1"] }));
    for (const pitch of [5, 50, 150]) {
      const row = lineUp(flags, (offset) => ({ x: 30 + offset * pitch, side: 0 }), 0,
        32 + 3 * pitch).filter(({ text }) => text).sort((a, b) => a.left - b.left);
      assert.equal(row.length, pitch > 5 ? 3 : 2);
      assert.ok(row[0].left >= 0 && row.at(-1).left + row.at(-1).w <= 32.01 + 3 * pitch);
      assert.ok(row.slice(1).every(({ offset, left }, i) =>
        offset >= row[i].offset && left >= row[i].left + row[i].w));
    }
  }
});

test("records that share a name, or are named by a number, are counted", async () => {
  for (const [name, count] of [["40", "1 record"], ["bill", "1 × bill"]]) {
    const { view } = await play("producer till --transactional", "txn begin", `send ${name}`,
      "txn abort", "txn begin", `send ${name}`, "txn commit",
      "consumer accounts --isolation read_committed", "poll", "process");
    assert.deepEqual(view().words("actor", "consumer:accounts").slice(2),
      [`did ${count}`, `dropped ${count}`]);
  }
});

test("a consumer's strip accounts for all its work", async () => {
  for (const [marks, ...lines] of [
    [["done", "polled", "next"], "poll 2", "process 1"],
    [["done ×2", "done ×2", "done", "next"], "poll", "process 2", "consumer kitchen", "poll",
      "process"],
    [["earlier", "skipped", "next"], "poll 2", "commit", "process 1", "consumer kitchen"],
    [["done", "again", "next"], "seek 3", "send pie --drop ack", "resend", "poll", "process"],
  ]) {
    const { view } = await play("send tea rice soup", "consumer kitchen", lines);
    assert.deepEqual(view().words("read"), marks);
  }
});

test("in every arrangement a consumer's position and work are outside the broker", async () => {
  for (const lines of [["consumer k"], ["consumer other", "consumer k"],
    ["config partitions=2", "consumer k"], ["config partitions=4", "consumer k"],
    ["consumer k --group g", "rebalance"], ["config replicas=2", "consumer k"],
    ["consumer k --isolation read_committed"]]) {
    const { view, last } = await play(lines, "send tea --partition 0", "wait 1s", "poll",
      "process");
    for (const width of [320, 762]) {
      const { texts, actors, rings } = view({ width, keyEvent: last("process") });
      const known = texts.filter(({ name }) => /^(pos|done|did|processed)/.test(name));
      assert.ok(known.some(({ name }) => name.startsWith("pos")), `${lines} at ${width} px`);
      apart(actors.filter(({ name }) => name.includes("broker")), [...known, ...rings]);
    }
  }
});

test("a section opens on the records of the one before, without its last error", async () => {
  const { view, events } = await play("send tea", "send rice --acks 2");
  const alarms = (scene) => scene.words().filter((word) => /invalid acks|refused/.test(word));
  assert.equal(alarms(view()).length, 3);
  const opening = view({ firstStep: events.at(-1).step + 1 });
  assert.deepEqual(alarms(opening), []);
  assert.equal(opening.copies.length, 1);
});

test("a lesson draws the page cache and the high watermark only where they matter", async () => {
  for (const [isSimplified, more, isDrawn] of
    [[true, [], false], [true, ["crash"], true], [false, [], true]]) {
    const { view, stage, recording, last } = await play("send tea", more);
    stage.load(recording, { isSimplified });
    const after = (kind) => view({ time: last(kind) + 1 }).words();
    assert.equal(after("append").includes("cache"), isDrawn);
    assert.equal(after("high-watermark").includes("high watermark 1"), isDrawn);
  }
});

test("a lesson on sharing partitions leaves out lag and generation", async () => {
  const work = ["config partitions=2", "consumer ann --group g", "rebalance", "send tea", "poll",
    "process", "commit"];
  for (const [more, hasLag] of [[[], true], [["consumer bo --group g", "rebalance"], false]]) {
    const { view, stage, recording } = await play(work, more);
    stage.load(recording, { isSimplified: true });
    assert.equal(view().words().includes("lag 0"), hasLag);
    assert.doesNotMatch(view().words().join(), /gen/);
  }
});

test("a lesson flags the last stable offset only while a transaction is open", async () => {
  const { view, stage, recording } = await play("producer till --transactional", "txn begin",
    "send tea", "txn commit");
  stage.load(recording, { isSimplified: true });
  assert.ok(view({ time: recording.startOf(3) }).words().includes("last stable offset 0"));
  assert.doesNotMatch(view().words().join(), /stable|watermark|epoch/);
});

test("a lost record is not also listed as acknowledged", async () => {
  const { view } = await play("config fsync=off", "send tea", "crash", "restart");
  assert.deepEqual(view().words("actor", "producer:app"), ["app", "producer", "acked, lost: tea"]);
});

test("runs with the same peers have the same layout, and only their own actors", async () => {
  const members = (n) => Array.from({ length: n }, (_, i) => `consumer k${i} --group g`);
  for (const scriptFor of [
    (n) => [`config partitions=${n}`, "send tea --partition 0"],
    (n) => ["config partitions=3", "send tea --partition 0", ...members(n), "rebalance"],
    (n) => ["send tea", ...sends(n)],
  ]) {
    const runs = [await play(scriptFor(1)), await play(scriptFor(2)), await play(scriptFor(5))];
    const peers = [runs[0].recording, runs[2].recording];
    const layouts = runs.map(({ stage, recording, view }) => {
      const alone = view().actors.length;
      stage.load(recording, { peers });
      const { actors, copies } = view();
      assert.equal(actors.length, alone);
      return [stage.height(390), stage.height(762), actors.slice(0, 3), copies[0]];
    });
    assert.deepEqual(layouts.slice(1), [layouts[0], layouts[0]]);
  }
});

test("an empty script has the producer that its first send will use", async () => {
  const [empty, sent] = [await play(""), await play("send tea")];
  assert.deepEqual(empty.view().actors, sent.view().actors);
});

test("long names that begin alike do not read alike", async () => {
  const names = ["worker-1", "worker-2", "worker-12", "auditor"].map((n) => `fraud-detection-${n}`);
  for (const option of ["--group fraud", "--isolation read_committed"]) {
    const { view } = await play(names.map((name) => `consumer ${name} ${option}`));
    for (const width of [320, 762]) {
      const shown = names.map((name) => view({ width }).words("actor", `consumer:${name}`)[0]);
      assert.equal(new Set(shown).size, names.length, shown.join());
    }
  }
});

test("each topic in use has a row with its lag, and the unused default has none", async () => {
  const { view } = await play("topic bills", "topic tips", "send a --topic bills",
    "send b c --topic tips", "consumer ann --group a --topic bills",
    "consumer bo --group b --topic tips");
  for (const width of [320, 762]) {
    assert.deepEqual(view({ width }).words("log"),
      ["bills", "lag 1", "a", "tips", "lag 2", "b", "c"]);
  }
});

test("a mark is left out of a story that has no use for it", async () => {
  for (const [pattern, lines, use] of [
    [/^seg/, ["config retention.bytes=0", "send tea", "retain"], ["send rice"]],
    [/sent/, ["config partitions=2", "send tea", "consumer kitchen", "poll"], ["process"]],
    [/^position/, ["send tea", "consumer kitchen", "fetch 0 --from kitchen"], ["poll"]],
    [/epoch/, ["config replicas=2", "send tea", "replicate"], ["elect B"]],
  ]) {
    const plays = [await play(lines), await play(lines, use)];
    assert.deepEqual(plays.map(({ view }) => view().words().some((word) => pattern.test(word))),
      [false, true], `${pattern}`);
  }
});

test("a label is condensed or reworded before it is cut", async () => {
  for (const lines of [["config replicas=2", "send tea", "replicate", "elect B"],
    ["topic bills", "producer till", "send noodles", "consumer biller --isolation read_committed",
      "poll", "process", "seek 0", "poll", "process", "producer biller --transactional",
      "consumer accounts --topic bills"]]) {
    const { view } = await play(lines);
    for (const width of [358, 762]) {
      assert.deepEqual(view({ width }).words().filter((word) => word.includes("…")), []);
    }
  }
});

test("a large box magnifies the picture, and is filled by it", async () => {
  const { stage } = await play("send tea");
  for (const [width, height, zoom] of [[762, 600, 1], [1290, 288, 1], [1290, 600, 1.5]]) {
    const { props, children: [svg] } = stage.view({ width, height, time: 0 });
    assert.deepEqual([props.vars["stage-scale"], svg.props.width * zoom, svg.props.height * zoom],
      [zoom, width, height]);
  }
});

test("a phone draws both of two consumers", async () => {
  const { view } = await play("send tea", "consumer kitchen", "consumer accounts", "poll");
  assert.deepEqual(["kitchen", "accounts"].map((name) =>
    view({ width: 320 }).words("actor", `consumer:${name}`)[0]), ["kitchen", "accounts"]);
});

test("a position at the log end stands under an empty slot", async () => {
  const { view } = await play("send tea rice soup", "consumer kitchen", "poll");
  for (const width of [390, 762]) {
    const { texts, copies, words } = view({ width });
    const soup = copies.at(-1);
    assert.ok(words().includes("3"));
    assert.ok(texts.find(({ name }) => name === "position 3").x > soup.x + soup.w);
  }
});

test("each producer id has its own dedup window, and the note counts them", async () => {
  const { view, stage, events } = await play("producer till --idempotent", "send tea", "send rice",
    "producer bar --idempotent", "send soup");
  assert.ok(view().words().includes("2 dedup windows, one per producer id"));
  const frame = stage.view({ width: 762, height: 0, time: events.length });
  assert.equal(JSON.stringify(frame).match(/data-window/g).length, 2);
});

test("a stage about bytes splits the newest batch into header and records", async () => {
  const { view, stage, recording } = await play("send tea", "send tea rice");
  const note = () => view({ width: 320 }).words().find((text) => text.includes("header"));
  assert.equal(note(), undefined);
  stage.load(recording, { hasBytes: true });
  assert.equal(note(), "last batch: header 61 B + records 21 B");
});

test("a guess that keeps the last drawing still has its targets", async () => {
  const { view, recording } = await play("config partitions=3", "send a=tea", "send b=rice");
  for (const keepsDrawing of [true, false]) {
    const guess = { targets: ["orders-0"], labels: ["P0"], said: null, choose() {}, keepsDrawing };
    const { words, buttons } = view({ guess, time: recording.startOf(2) });
    assert.equal(words().includes("?"), !keepsDrawing);
    assert.ok(buttons.some(({ name }) => name.includes("P0")));
  }
});

test("a dropped message names its attempt once a retry has been answered", async () => {
  for (const [expected, ...lines] of [
    ["ack lost", "send tea --drop ack"],
    ["1st ack lost", "send tea --drop ack", "resend"],
    ["1st request lost", "send tea --drop request", "resend"],
    ["ack lost", "send tea --drop ack", "resend --drop ack"],
    ["earlier ack lost", "send tea --drop ack", "resend --drop ack", "resend"],
  ]) {
    const { view } = await play("consumer kitchen", lines, "poll");
    assert.deepEqual(view({ width: 390 }).words("chip", "dropped"), [expected]);
  }
});

test("a consumer says that it has restarted, and which work is from before", async () => {
  const { view, recording } = await play("send tea", "consumer k", "poll", "process", "commit",
    "consumer k", "send rice", "poll", "process");
  for (const [steps, marks, hasRestarted] of [[2, ["next"], false], [5, ["done", "next"], false],
    [6, ["earlier", "next"], true], [9, ["earlier", "done", "next"], false]]) {
    const { words } = view({ width: 390, time: recording.startOf(steps) });
    assert.deepEqual(words("read"), marks);
    assert.equal(words().includes("restarted"), hasRestarted);
  }
});

test("a narrow tile says once a position that all its partitions share", async () => {
  const { view } = await play("config partitions=3", "send table1=a table4=b table2=c",
    "consumer k --group cooks", "rebalance", "poll");
  assert.deepEqual(view({ width: 390 }).words("position"), ["position 1"]);
});
