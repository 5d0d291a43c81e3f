// The cluster's overview: its layout in random scripts, and what its controls do.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { OF_GROUP, OF_PRODUCER } from "../../ui/cluster/overview/client-menus.js";
import { RunHistory } from "../../ui/cluster/overview/history.js";
import { Overview } from "../../ui/cluster/overview/overview.js";
import { translator } from "../../ui/base/i18n.js";
import { Recording } from "../../ui/player/recording.js";
import "../support/controls.js";
import { loadEngine } from "../support/engine.js";
import "../support/messages.js";
import {
  playable, randomGroupScript, randomKafkaScript, randomScript,
} from "../support/random-script.js";
import { apart, contains, readScene } from "../support/scene.js";
import { ciTest, isExhaustive, isFull } from "../support/tier.js";

const RANDOM = isExhaustive ? 70 : isFull ? 21 : 7;
/** Most events change only a number or two. */
const STRIDE = isExhaustive ? 1 : 5;
const WIDTHS = [288, 390, 1016, 320, 600, 762, 930];
const CLUSTER = `config mode=kafka replicas=3 partitions=3 min.insync.replicas=2
producer till\nconsumer k1 --group cooks --rate 2/s\nload 3/s\nwait 5s\n`;
const LESSON = { isSimplified: true, isCompact: true, width: 762,
  without: ["elect", "load", "rate", "add-member", "leave", ...OF_PRODUCER, ...OF_GROUP] };

let klog;
before(async () => {
  klog = await loadEngine();
});
after(() => klog.stop());

/** Stages a story with the controls that it is not `without`, and notes what they press. */
function stage(story, { lang = "en", width = 1016, without = ["elect"], peers,
  ...options } = {}) {
  const recording = new Recording(story);
  const overview = new Overview(translator(lang), () => {});
  overview.load(recording, { peers });
  const presses = [];
  const get = (name, fields) => without.includes(name) ? null
    : { disabled: false, press: (more) => presses.push({ name, ...fields, ...more }) };
  const frame = { width, controls: { get }, onOpen: (id) => presses.push(id), ...options };
  const view = (more) =>
    overview.view({ height: overview.height(width, frame), time: Infinity, ...frame, ...more });
  const read = (more) => readScene(view(more));
  const press = (label) => read().buttons.find(({ name }) => name === label).onclick();
  return { recording, overview, presses, view, read, press,
    box: { x: 0, y: 0, w: width, h: overview.height(width, frame) } };
}

async function play(script, options) {
  const { story, errors } = await klog.play(script, { lang: "en", story: true });
  assert.deepEqual(errors, []);
  return stage(story, options);
}

const find = (node, name) => node.props?.class === name ? [node]
  : node.children?.flatMap((child) => find(child, name)) ?? [];
const wordsOf = ({ texts }, name, id) =>
  texts.filter(({ within }) => within[name] === id).map((text) => text.name);

function checkScene({ texts, buttons, sliders, actors, groups, tiles, chips }, box, state, least) {
  const controls = [...buttons, ...sliders];
  for (const each of [...texts, ...controls, ...actors, ...groups, ...tiles, ...chips]) {
    assert.ok(contains(box, each), `"${each.name}" is clipped`);
  }
  for (const list of [texts, controls, actors, groups, tiles, chips]) apart(list);
  apart(groups, actors.filter(({ within }) => !within.group));
  apart(buttons.filter((each) => each.class.includes("fault")), texts);
  apart(sliders.map((each) => ({ ...each, h: each.h - 4 })), texts); // the thumb ends there
  for (const { name, w, h, "data-partition": isRow } of controls) {
    assert.ok(w > 43.9 && h > (isRow ? least : 44) - 0.1, `"${name}" is ${w} by ${h}`);
  }
  assert.ok(texts.every(({ size }) => size >= 12));
  for (const tile of tiles) {
    const { role, logEnd } = state.replicas.get(tile.within.replica);
    const own = texts.filter(({ within }) => within.replica === tile.within.replica);
    assert.ok(own.every((text) => contains(tile, text)), `a text leaves ${tile.name}`);
    assert.equal(own.at(-1).name, `${logEnd}`);
    if (role) assert.equal(tile.within.role, role);
  }
}

for (const [name, scriptOf, seeds] of [["Kafka mode", randomKafkaScript, RANDOM],
  ["step mode", randomScript, RANDOM / 2], ["groups", randomGroupScript, RANDOM / 5]]) {
  ciTest(`nothing overlaps, is clipped or moves in random scripts: ${name}`, async () => {
    let tiles = 0;
    for (let seed = 0; seed < seeds; seed++) {
      const lang = seed % 2 ? "th" : "en";
      const { script, story } = await playable(klog, scriptOf(seed), lang);
      const options = { lang, width: WIDTHS[seed % WIDTHS.length], isCompact: seed % 3 === 2,
        ...seed % 4 === 1 && { without: ["elect", "rate", "kill"] },
        ...seed % 5 > 2 && { controls: undefined } };
      const { recording, read, box } = stage(story, options);
      const places = ({ actors, sliders }) => [...actors.filter(({ within }) => !within.group),
        ...sliders].map(({ x, y }) => [x, y]);
      const fixed = places(read({ time: 0 }));
      const check = (time) => {
        const scene = read({ time });
        try {
          checkScene(scene, box, recording.stateAt(time), options.isCompact ? 32 : 44);
          assert.deepEqual(places(scene), fixed);
        } catch (error) {
          assert.fail(`${error.message}, seed ${seed}, event ${time}, ${JSON.stringify(options)}`
            + `\n${script}`);
        }
        tiles += scene.tiles.length;
      };
      for (let time = 0; time <= recording.events.length; time += STRIDE) check(time);
      check(Infinity);
      read().buttons.findLast((each) => each.class === "cell").onclick(); // enlarges thin rows
      check(Infinity);
    }
    assert.ok(tiles > 20 * seeds, `only ${tiles} tiles`);
  });
}

const LESSON_STORIES = {
  "a killed leader": `${CLUSTER}kill A\nwait 11s`,
  "the most clients": `${CLUSTER}producer payments-gateway acks=1\nload 2/s
    consumer k2 --group cooks\nconsumer kitchen-of-the-day --group cooks
    isolate A --controller\nwait 11s\nheal A\nwait 2s`,
  "a failing coordinator": `config offsets.topic.replication.factor=3
    ${CLUSTER}slow B 2s\nkill C\nwait 11s\nkill till`,
  "too many partitions for portraits": `config mode=kafka partitions=6
    producer till acks=1\nsend tea --drop ack\nwait 1s`,
};

for (const [name, script] of Object.entries(LESSON_STORIES)) {
  ciTest(`nothing overlaps or is clipped in a lesson: ${name}`, async () => {
    const { story } = (await play(script)).recording;
    for (const [width, lang] of [[320, "en"], [390, "th"], [640, "th"], [762, "en"]]) {
      const { recording, read, box } = stage(story, { ...LESSON, width, lang });
      for (let time = recording.events.length; time >= 0; time -= STRIDE) {
        checkScene(read({ time }), box, recording.stateAt(time), 44);
      }
    }
  });
}

test("waiting records pile up at the producer, which then says how many waited", async () => {
  const { read, recording, overview } = await play(`${CLUSTER}kill A\nwait 11s`, LESSON);
  const wordsAt = (time) => wordsOf(read({ time }), "actor", "producer:till").slice(2);
  const elected = recording.events.findIndex(({ kind }) => kind === "elect");
  const { waiting } = recording.stateAt(elected).totals.get("all");
  assert.deepEqual(wordsAt(recording.countAt(recording.startMs + 5000)), ["sends 3/s"]);
  assert.deepEqual(wordsAt(elected), ["sends 3/s", `${waiting} records`, "waiting"]);
  assert.deepEqual(wordsAt(Infinity), [`all ${waiting} acked`, `${waiting} records`, "waited"]);
  assert.ok(overview.describe(Infinity).join().includes(`${waiting} records waited`));
});

test("a lesson's picture shows a failed record, and never calls it acked", async () => {
  const { read, recording } = await play(`config mode=kafka
    producer till request.timeout.ms=1000 delivery.timeout.ms=3000
    send tea\nwait 1s\nkill A\nsend rice\nwait 4s\nrestart A`, LESSON);
  assert.deepEqual(wordsOf(read({ time: 0 }), "chip", "harm"), []);
  const time = recording.events.findLastIndex(({ kind }) => kind === "start");
  assert.deepEqual(wordsOf(read({ time }), "chip", "harm"), ["1 failed"]);
  assert.equal(new RunHistory(recording).finishedWaitAt("producer:till", time).hasFailure, true);
});

test("a lesson names a consumer's rate and lag only if it falls behind", async () => {
  const wordsAfter = async (script) =>
    wordsOf((await play(script, LESSON)).read(), "actor", "consumer:k1").join("; ");
  const start = "config mode=kafka\nconsumer k1 --group cooks --rate 2/s max.poll.records=1\n";
  assert.equal(await wordsAfter(`${start}load 1/s\nwait 15s`), "k1; consumer");
  assert.match(await wordsAfter(`${start}load 5/s\nwait 15s`), /^k1; handles 2\/s; lag \d+/);
});

test("a leader is new until the next fault or remedy", async () => {
  const { read, recording } = await play(`${CLUSTER}stop A\nwait 1s\nrestart A`, LESSON);
  const restarted = recording.startOf(recording.starts.length - 1);
  const roles = (time) => ["B/orders-0", "B/orders-1"]
    .map((id) => wordsOf(read({ time }), "replica", id)[0]);
  assert.deepEqual(roles(restarted), ["new leader", "leader"]);
  assert.deepEqual(roles(Infinity), ["leader", "leader"]);
});

test("the runs of a slider share the scales of their logs and piles", async () => {
  const runWith = (seconds, peers) => play(`config mode=kafka replicas=3
    config broker.session.timeout.ms=${seconds}000
    load 2/s\nwait 2s\nkill A\nwait ${seconds}s\nwait 2s`, { ...LESSON, peers });
  const earlyPicture = ({ view, recording }) =>
    view({ time: recording.countAt(recording.startMs + 4000) }).children[0];
  const long = await runWith(18);
  assert.deepEqual(earlyPicture(await runWith(6, [long.recording])), earlyPicture(long));
  assert.notDeepEqual(earlyPicture(await runWith(6)), earlyPicture(long));
});

test("a broker says how it went down, and offers the remedy", async () => {
  const { read, press, presses } = await play(`${CLUSTER}stop A\nwait 1s\nkill B\ncrash C`);
  assert.deepEqual([..."ABC"].map((name) => wordsOf(read(), "actor", `broker:${name}`)[1]),
    ["stopped", "killed", "unplugged"]);
  press("Plug in C");
  assert.deepEqual(presses, [{ name: "restart", broker: "C" }]);
});

test("a replaced leader is shown beside its successor, also as text", async () => {
  const { read, overview } = await play(`${CLUSTER}isolate A --controller\nwait 12s`);
  assert.equal(wordsOf(read(), "replica", "A/orders-0")[0], "zombie leader");
  assert.equal(wordsOf(read(), "replica", "B/orders-0")[0], "new leader");
  assert.match(overview.describe(Infinity).join("\n"),
    /broker A: cut off; fenced\n[^]*P0: A zombie leader, log end \d+; B leader/);
});

test("a partition without a leader names its eligible replicas", async () => {
  const { overview } = await play(`${CLUSTER}stop C\nwait 1s\nstop B\nwait 1s\nkill A\nwait 12s`);
  assert.match(overview.describe(Infinity).join("\n"),
    /P0: no leader; .*B offline, in ELR, log end \d+; C offline, log end/);
});

test("on a phone the faults are in a menu, which fits the picture", async () => {
  const { view, press, presses, box } = await play(CLUSTER, { width: 320, isCompact: true });
  press("Faults of C");
  const [{ props: { vars }, children }] = find(view(), "choices");
  const [x, y, w, h] = [..."xywh"].map((name) => parseFloat(vars[name]));
  assert.ok(contains(box, { x, y, w, h }));
  for (const item of children) item.props.onclick();
  assert.deepEqual(presses, ["stop", "kill", "crash", "isolate", "isolate-controller", "slow"]
    .map((name) => ({ name, broker: "C" })));
  assert.deepEqual(find(view(), "choices"), []);
});

test("the remedy is one press at any width, but not the second of a double-click", async () => {
  for (const width of [390, 1016]) {
    const { read, presses } = await play(`${CLUSTER}kill B\nwait 12s`, { width });
    const { buttons, texts } = read();
    const restart = buttons.find(({ name }) => name === "Restart B");
    restart.onclick({ detail: 2 });
    assert.deepEqual(presses, []);
    restart.onclick({ detail: 1 });
    assert.deepEqual(presses, [{ name: "restart", broker: "B" }]);
    assert.ok(texts.some(({ name }) => name === "B fenced"));
  }
});

test("three thin rows are one target, which enlarges them", async () => {
  const { read, press, presses } = await play("config mode=kafka replicas=5 partitions=12");
  press("Enlarge P3, P4, P5");
  assert.equal(read().tiles.length, 15);
  press("Records of P4");
  assert.deepEqual(presses, ["orders-4"]);
  press("All 12 partitions");
  assert.equal(read().tiles.length, 60);
});

test("a slider stays where it is held, presses once, and goes back if refused", async (t) => {
  const { read, presses } = await play(CLUSTER);
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const slider = (more) => read(more).sliders[0];
  slider().oninput({ target: { value: "0" } });
  t.mock.timers.runAll();
  assert.deepEqual([slider({ time: 6 }).value, presses], ["0", []]);
  slider().onchange({ target: { value: "0" } });
  assert.deepEqual(presses, [{ name: "load", producer: "till", rate: "0" }]);
  t.mock.timers.runAll();
  assert.equal(slider()["aria-valuetext"], "3/s");
});

test("records travel only while it runs, and not with reduced motion", async () => {
  const { view } = await play(CLUSTER);
  const travels = (frame) => {
    view({ time: 0 });
    return find(view(frame), "pill").length > 0;
  };
  assert.deepEqual([{ isRunning: true }, {}, { isRunning: true, isCalm: true }].map(travels),
    [true, false, false]);
});

test("a second of traffic leaves the fault buttons alone, and a fault does not", async () => {
  const { view, recording } = await play(`${CLUSTER}kill A`);
  const buttonAt = (ms) =>
    find(view({ time: recording.countAt(recording.startMs + ms) }), "fault-menu")[0];
  const first = buttonAt(3000);
  assert.equal(buttonAt(4000), first);
  assert.notEqual(buttonAt(5000), first);
});

test("the key event has a ring, and a guess has targets", async () => {
  const { read, recording } = await play(`${CLUSTER}kill A\nwait 12s`);
  const keyEvent = recording.events.findIndex(({ kind }) => kind === "elect");
  const chosen = [];
  const { rings, tiles, buttons } = read({ keyEvent, guess: { targets: ["B", "orders-1", ""],
    labels: ["B", "P1", "none"], said: null, choose: (i) => chosen.push(i) } });
  assert.deepEqual(tiles.filter((tile) => contains(rings[0], tile)).map(({ name }) => name),
    ["replica B/orders-0"]);
  buttons.filter((each) => each.class === "target").forEach((each) => each.onclick());
  assert.deepEqual(chosen, [0, 1]);
});

test("a fitted picture fills its box, and a file has nothing but the picture", async () => {
  const { view } = await play(CLUSTER);
  for (const height of [200, 700]) {
    const { props, children: [svg] } = view({ isFitted: true, height });
    assert.equal(Math.round(svg.props.height * props.vars["stage-scale"]), height);
  }
  assert.deepEqual(view({ isFile: true }).children.flatMap(({ tag }) => tag ?? []), ["svg"]);
});

test("a window of 1280 px with a scrollbar has the faults side by side", async () => {
  const { read } = await play(CLUSTER, { width: 929 });
  assert.ok(read().buttons.some(({ name }) => name === "Kill A"));
});

test("a lone broker that is down is in no list", async () => {
  const { read } = await play("config mode=kafka\nkill A\nwait 12s");
  assert.equal(wordsOf(read(), "replica", "A/orders-0")[0], "offline");
});

test("a long name takes its glyph's room, and a second line, before it is cut", async () => {
  for (const name of ["checkout", "order-service", "payments-gateway-eu"]) {
    const { read } = await play(`config mode=kafka\nproducer ${name}\nload 1/s\nwait 1s`,
      { width: 720, without: ["elect", "load"] });
    assert.ok(read().texts.map((text) => text.name).join("").includes(name), name);
  }
});

test("on a phone, a producer's role gives way to its name", async () => {
  const { read } = await play(CLUSTER.replace("till", "scanner"), { ...LESSON, width: 288 });
  assert.equal(wordsOf(read(), "actor", "producer:scanner")[0], "scanner");
});

const TWO_GROUPS = `config mode=kafka replicas=3 offsets.topic.replication.factor=3
producer till\nload 20/s\nwait 3s\nload 0
consumer kitchen --group cooks --rate 2/s max.poll.records=2 auto.offset.reset=earliest
consumer accounts --group office --rate 2/s --commit after max.poll.records=2 \
auto.offset.reset=earliest\nwait 10s\n`;

test("the wires of a lone partition start at its leader, and follow an election", async () => {
  const one = TWO_GROUPS.replace(/consumer accounts.*\n/, "");
  for (const [script, width] of [[TWO_GROUPS, 762], [one, 762], [one, 390]]) {
    const { read, recording } = await play(`${script}kill A\nwait 15s`, { ...LESSON, width });
    const killed = recording.events.findIndex(({ kind }) => kind === "kill");
    for (const [time, leader] of [[killed, "A"], [Infinity, "B"]]) {
      const { lines, actors } = read({ time });
      const card = actors.find(({ name }) => name === `actor broker:${leader}`);
      assert.ok(lines.length > 0);
      for (const { points: [[x, y]] } of lines) assert.ok(contains(card, { x, y, w: 0, h: 0 }));
    }
  }
});

test("consumers that cannot commit say why, and how far they have read", async () => {
  for (const [width, height] of [[762, 400], [390, 0]]) {
    const scene = (await play(`${TWO_GROUPS}kill C\nwait 6s`, { ...LESSON, width, height })).read();
    assert.deepEqual(wordsOf(scene, "actor", "consumer:kitchen"),
      ["kitchen", "P0 · position 26", "no coordinator"]);
    assert.deepEqual(wordsOf(scene, "actor", "consumer:accounts"),
      ["accounts", "P0 · position 14", "blocked in commit"]);
  }
});
