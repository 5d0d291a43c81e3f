// Random scenarios with every kind of actor, mark and fault. Some of their lines cannot run.

import assert from "node:assert/strict";

function dice(seed) {
  let state = seed * 2654435761 + 1 >>> 0;
  const below = (n) => (state = Math.imul(state, 1664525) + 1013904223 >>> 0, (state >>> 8) % n);
  const one = (...choices) => choices[below(choices.length)];
  const sometimes = (...choices) => below(3) === 0 ? ` ${one(...choices)}` : "";
  return { below, one, sometimes };
}

/** Returns a script with consumer groups that depends only on the seed. */
export function randomGroupScript(seed) {
  const { below, one, sometimes } = dice(seed);
  const names = ["kitchen1", "kitchen2", "k3", "a-member-with-a-long-name", "k5"]
    .slice(0, one(2, 3, 4, 4, 5));
  const start = (name) =>
    `consumer ${name} --group ${one("cooks", "cooks", "cooks", "the-back-office")}`
    + sometimes("--auto-commit");
  const send = () => `send table${below(6)}=tea table${below(6)}=${one("rice", "ข้าวซอยไก่")}`
    + sometimes("--drop ack", "--acks all");
  const lines = () => {
    const name = one(...names);
    const from = (...commands) => commands.map((each) => `${each} --from ${name}`).join("\n");
    return one(send(), `${start(name)}\nrebalance`, from("poll", "process"), from("poll", "commit"),
      `${from("poll")}\nfreeze ${name}\nwait 46s\nrebalance\nthaw ${name}\n${from("commit")}`,
      `leave ${name}\nrebalance`, "wait 301s", "restart coordinator", from("seek earliest"),
      `consumer ${one(name, "audit")}\npoll`, "topic bills", "crash A\nrebalance\nrestart A");
  };
  return [`config partitions=${one(1, 2, 3, 3, 4, 8)} replicas=${one(1, 1, 1, 3)}`
    + sometimes("partition.assignment.strategy=cooperative-sticky"), send(), ...names.map(start),
  "rebalance", ...Array.from({ length: 3 + below(4) }, lines), ""].join("\n");
}

/** Returns a script with transactions that depends only on the seed. */
export function randomTransactionScript(seed) {
  const { below, one, sometimes } = dice(seed);
  const producer = () => `producer ${one("till", "app", "a-producer-with-a-long-name")}`
    + ` --transactional${sometimes("--id till")}`;
  const consumer = () => `consumer ${one("app", "kitchen", "a-consumer-with-a-long-name")}`
    + one("", " --isolation read_committed") + sometimes("--group cooks", "--topic bills");
  const send = () => `send ${one("tea", "table1=rice table2=ข้าวซอยไก่", "40 --topic bills")}`
    + sometimes("--delay", "--drop ack");
  const end = () => `txn ${one("commit", "commit", "abort")}`
    + sometimes("--delay", "--drop ack", "--crash-after marker", "--crash-after prepare");
  const lines = () => one(`txn begin\n${send()}\n${send()}\n${end()}`,
    `txn begin\n${send()}`, end(),
    producer(), `${consumer()}\npoll`, "poll\nprocess --sms\ntxn offsets", "deliver", "wait 61s",
    "fetch 0 --isolation read_committed", "replicate", "crash A\nrestart A",
    "txn commit --from till");
  return [`config partitions=${one(1, 1, 2, 8)} replicas=${one(1, 1, 1, 3)}`
    + sometimes("transaction.version=1", "fsync=off"), "topic bills partitions=1", producer(),
  consumer(), "txn begin", send(), ...Array.from({ length: 4 + below(5) }, lines), ""].join("\n");
}

/** Returns a script that depends only on the seed. */
export function randomScript(seed) {
  const { below, one, sometimes } = dice(seed);
  const brokers = [..."ABCDE"].slice(0, one(1, 1, 1, 2, 3, 3, 4, 5));
  const isCompacted = below(4) === 0;
  const value = () => one("tea", "rice", "soup", "x", "ข้าวซอยไก่", '"khao soi with extra noodles"',
    '"<b>&</b>"');
  const record = () => (isCompacted || below(3) === 0 ? `table${below(8)}=` : "") + value();
  const send = () => `send ${Array.from({ length: one(1, 1, 1, 2, 3, 9) }, record).join(" ")}`
    + sometimes("--acks all", "--acks all", "--acks 0", "--acks 2")
    + sometimes("--drop ack", "--drop request", "--crash-after page-cache --keep 30");
  const producer = () => one("till", "bar", "p3", "a-producer-with-a-long-name");
  const lines = () => {
    const broker = one(...brokers);
    const inCluster = brokers.length === 1 ? [] : ["replicate", "replicate", `replicate ${broker}`,
      `elect ${broker} --unclean`, `isolate ${broker}`];
    return one(send(), send(), send(), "resend", ...inCluster,
      `producer ${producer()}${one("", " --idempotent")}\n${send()}`,
      `consumer ${one("kitchen", "accounts", "c3", "c4")}\npoll${sometimes("1", "2")}`,
      "poll\nprocess", "poll\ncommit", `crash ${broker}`, `restart ${broker}`,
      `crash ${broker}\ntear 20 --on ${broker}\nrestart ${broker}${sometimes("--no-truncate")}`,
      isCompacted ? `roll\ncompact${sometimes("--crash-after swap")}` : "wait 8d\nretain",
      `wait ${one("1s", "31s")}`, `lookup ${below(4)}`, "roll",
      `topic ${one("bills", "a-long-topic-name")}`,
      `fetch ${below(3)}${sometimes("--min-bytes 300 --max-wait 20s")}`);
  };
  return [`config replicas=${brokers.length}${isCompacted ? " cleanup.policy=compact" : ""}`
    + sometimes("fsync=off") + sometimes("partitions=2", "partitions=3", "partitions=8")
    + sometimes("segment.bytes=600 index.interval.bytes=50"),
  send(), ...Array.from({ length: 3 + below(8) }, lines), ""].join("\n");
}

/** Returns a script in Kafka mode that depends only on the seed. */
export function randomKafkaScript(seed) {
  const { below, one, sometimes } = dice(seed);
  const brokers = [..."ABCDE"].slice(0, one(1, 2, 3, 3, 3, 4, 5, 5));
  const producer = () => `producer ${one("till", "till", "a-producer-with-a-long-name")}`
    + sometimes("acks=1", "linger.ms=900", "buffer.memory=20000",
      "request.timeout.ms=1000 delivery.timeout.ms=3000");
  const member = () => one("kitchen1", "kitchen2", "k3", "k4", "a-member-with-a-long-name");
  const consumer = () => `consumer ${member()} --rate ${one(1, 5)}/s`
    + one(" --group cooks", " --group cooks", " --group cooks", " --group the-back-office", "");
  const lines = () => {
    const broker = one(...brokers);
    const down = `${one("stop", "kill", "crash")} ${broker}`;
    return `${one(down, down, `${down}\nwait 10s\nrestart ${broker}`, `isolate ${broker}`,
      `slow ${broker} 5s`, `kill ${one("till", member())}`, `${consumer()} --fail-on n9`,
      "topic orders min.insync.replicas=1", "reset cooks earliest",
      "isolate A --controller", "crash controller", `${producer()}\nsend table1=ข้าวซอยไก่`,
      consumer(), `${one("leave", "freeze")} ${member()}`, `load ${one(0, 1, 10)}/s`,
      "topic a-long-topic-name partitions=2\nsend tea --topic a-long-topic-name",
    )}\nwait ${one(1, 4, 11)}s`;
  };
  return [`config mode=kafka replicas=${brokers.length} partitions=${one(1, 2, 3, 3, 4, 5, 7, 12)}`
    + ` min.insync.replicas=${1 + below(brokers.length)}`
    + sometimes(`offsets.topic.replication.factor=${brokers.length}`), producer(),
  ...Array.from({ length: one(0, 1, 2, 3, 6) }, consumer), "load 2/s", "wait 4s",
  ...Array.from({ length: 3 + below(4) }, lines), ""].join("\n");
}

/** Plays a script without the lines that cannot run. */
export async function playable(klog, script, lang) {
  const { story, errors: [error] } = await klog.play(script, { lang, story: true });
  assert.notEqual(error?.code, "syntax", error?.message);
  return error ? playable(klog, script.split("\n").toSpliced(error.line - 1, 1).join("\n"), lang)
    : { script, story };
}
