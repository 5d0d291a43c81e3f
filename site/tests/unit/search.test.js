// The search finds the answers to a beginner's questions, in the index of the built site.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Search } from "../../pages/search/rank.js";
import { distance, stem } from "../../pages/search/words.js";
import { queries, searchIndex } from "../support/search.js";
import { ciTest } from "../support/tier.js";

const [en, th] = await Promise.all(["en", "th"].map(searchIndex));
const searches = { en: new Search(en), th: new Search(th) };

const places = (lang, query) =>
  searches[lang].find(query).found.map(({ entry }) => entry.href.replace(".html", ""));

const uncovered = (lang, query) => searches[lang].find(query).uncovered?.id;

// The prose changes, so a few answers may slip without failing the test.
for (const lang of ["en", "th"]) {
  ciTest(`${lang}: nine in ten questions have their answer among the first three results`, () => {
    const all = Object.entries(queries[lang]);
    const missed = all.filter(([query, answers]) => !places(lang, query).slice(0, 3).some((place) =>
      answers.split(" ").some((answer) => place === answer || place.startsWith(`${answer}#`))));
    assert.ok(missed.length <= all.length / 10, missed.map(([query, answers]) =>
      `${query}: want ${answers}, got ${places(lang, query).slice(0, 3)}`).join("\n"));
  });

  ciTest(`${lang}: none of those questions is called uncovered, and few get a caveat`, () => {
    const all = Object.keys(queries[lang]);
    const doubted = all.filter((query) => !searches[lang].find(query).isAnswered);
    assert.deepEqual(doubted.filter((query) => uncovered(lang, query)), []);
    assert.ok(doubted.length <= all.length / 30, doubted.join("\n"));
  });

  test(`${lang}: a frequent question finds its answer first`, () => {
    for (const [query, answer] of Object.entries(queries.first)) {
      assert.equal(places(lang, query)[0], answer, query);
    }
  });

  test(`${lang}: a pattern's name finds the workshop's level for it`, () => {
    const levels = { "outbox": "outbox", "dual write": "outbox", "idempotent consumer": "points" };
    for (const [query, level] of Object.entries(levels)) {
      assert.ok(places(lang, query).slice(0, 3).includes(`workshop-${level}`), query);
    }
  });

  test(`${lang}: a subject that is not covered is named, however it is asked about`, () => {
    const subjects = {
      connect: ["Kafka Connect", "kafka-connect", "Debezium"],
      schemas: ["schema registry"],
      security: ["ACLs", "acl", "SASL_SSL", "RBAC", "เข้ารหัส"],
      mirroring: ["MirrorMaker"],
      streams: ["Kafka Streams", "ksqlDB"],
      kubernetes: ["kubernetes", "k8s"],
    };
    const forms = ["_", "how do I use _ with a topic?", "_ คืออะไร", "ตั้งค่า_ยังไง"];
    for (const [id, names] of Object.entries(subjects)) {
      const asked = names.flatMap((name) => forms.map((form) => form.replace("_", name)));
      for (const query of asked) assert.equal(uncovered(lang, query), id, query);
    }
    assert.equal(places(lang, "how do I use Kafka Connect?")[0], "questions#ecosystem");
    for (const query of ["kafka connection refused", "cannot connect to kafka", "ISR", "tomstone",
      "Kafka connect timeout", "I am losing messages",
      "RecordTooLargeException at com.acme.Xylophone"]) {
      assert.equal(uncovered(lang, query), undefined, query);
    }
  });

  test(`${lang}: a client's message leads to its answer, also at the end of a stack trace`, () => {
    const trace = `12:00 ERROR [xyz-7] ${"at com.acme.Billing.run(Billing.java:42) ".repeat(30)}`;
    for (const [message, answer] of Object.entries(queries.pasted)) {
      for (const query of [message, `${trace}Caused by: ${message.replaceAll(" ", "\n ")}`]) {
        assert.equal(places(lang, query)[0], answer, message);
        assert.equal(searches[lang].find(query).isAnswered, true, message);
      }
    }
  });

  test(`${lang}: an exception's name alone finds a question about it`, () => {
    const pasted = Object.entries(queries.pasted);
    for (const name of new Set(pasted.join().match(/\w+Exception/g))) {
      const first = places(lang, name).slice(0, 3);
      assert.ok(pasted.some(([text, answer]) => text.startsWith(name) && first.includes(answer)),
        `${name}: got ${first}`);
    }
  });

  test(`${lang}: a download, a demo and a chapter are found by what readers call them`, () => {
    for (const [place, ...asked] of [
      ["downloads#course", "offline", "ออฟไลน์", "read the course offline"],
      ["downloads#binaries", "prebuilt binary"],
      ["demos#recovery", "recovery demo", "เดโม recovery"],
      ["demos#dedup", "dedup-demo", "idem-demo"],
      ["03-produce", "บทที่ ๓", "chapter 03"],
      ["08-replication", "chapter 8", "ch. 8", "บทที่๘"],
      ["12-producer", "บทที่ ๑๒"],
    ]) {
      for (const query of asked) assert.equal(places(lang, query)[0], place, query);
    }
  });

  test(`${lang}: an error's number stands for its name, and no other number does`, () => {
    for (const [query, name] of [["error 45", "out of order sequence number"],
      ["เจอ error ๑๙", "not enough replicas"], ["error_code=27", "REBALANCE_IN_PROGRESS"],
      ["error 1", "offset out of range"], ["error -1", "unknown server error"]]) {
      assert.deepEqual(places(lang, query), places(lang, name), query);
    }
    assert.ok(places(lang, "error 45").slice(0, 3).some((place) => place.startsWith("07-idem")));
    for (const query of ["exit code 1", "error -45", "ERROR 1 --- [main] consumer lag"]) {
      assert.ok(!places(lang, query).some((place) => place.startsWith("reference#error-")), query);
    }
  });

  test(`${lang}: a lesson's subject alone finds the lesson before its sections`, () => {
    for (const [query, first] of [["idempotent", "07-idem"], ["กันซ้ำ", "07-idem"],
      ["compaction", "06-compaction"], ["fetching", "04-fetch"],
      ["idempotence does not work", "07-idem#not-covered"]]) {
      const [lesson] = first.split("#");
      assert.equal(places(lang, query).find((place) => place.startsWith(lesson)), first, query);
    }
  });

  test(`${lang}: a name leads to its row of the reference`, () => {
    for (const [query, id] of [
      ["max.poll.interval.ms", "setting-max-poll-interval-ms"],
      ["what should session.timeout.ms be?", "setting-session-timeout-ms"],
      ["log.retention.hours=1", "setting-retention-ms"],
      ["enable.idempotence", "setting-enable-idempotence"],
      ["group.instance.id", "option-instance"],
      ["MaxPollIntervalMs", "setting-max-poll-interval-ms"],
      ["queue.buffering.max.ms", "setting-linger-ms"],
      ["--crash-after", "option-crash-after"],
      ["เจอ NOT_ENOUGH_REPLICAS", "error-not-enough-replicas"],
      ["org.apache.kafka.common.errors.OffsetOutOfRangeException: at", "error-offset-out-of-range"],
      ["RecordTooLargeException", "error-message-too-large"],
    ]) assert.equal(places(lang, query)[0], `reference#${id}`, query);
  });
}

test("filler, tags, versions and a client's name do not change the results", () => {
  const noisy = "[Question] Sarama v1.38.1: is it possible to be able to delay a message, please?";
  assert.deepEqual(places("en", noisy), places("en", "delay message"));
});

test("a hint names a subject only if no entry matches well", () => {
  assert.equal(uncovered("en", "docker volume ownership"), "docker");
  assert.equal(uncovered("en", "cannot connect from outside docker"), undefined);
  assert.equal(uncovered("en", "kafkajs middleware hooks"), "library");
  assert.equal(uncovered("en", "kafkajs duplicate messages"), undefined);
});

test("a question is answered although it names a platform or an uncovered subject", () => {
  for (const [query, answer] of [
    ["duplicates after rebalance on AWS MSK", "questions#duplicates"],
    ["consumer lag in Django", "questions#lag"],
    ["consumer lag keeps growing but cpu is low", "questions#growing-lag"],
    ["skip a poison pill avro message", "questions#bad-record"],
  ]) {
    assert.equal(places("en", query)[0], answer);
    assert.match(searches.en.find(query).notice, /^These results are about Kafka in general/);
  }
  assert.equal(uncovered("en", "MSK pricing"), "hosted");
});

test("only an empty list is told plainly that the course does not cover a subject", () => {
  assert.match(searches.en.find("How do I set up SASL?").notice, /^This course does not cover/);
  for (const query of ["what is Kafka Connect?", "how can we remove one of our brokers?"]) {
    assert.match(searches.en.find(query).notice, /^These are the nearest matches\. If you mean/);
  }
});

test("a request for code finds the lesson's code box", () => {
  for (const [lang, query, box] of [
    ["en", "python consumer example", "primer#code-readers"],
    ["en", "franz-go transaction example", "11-transactions#code-transactions"],
    ["en", "how to commit in confluent-kafka", "05-offsets#code-commits"],
    ["en", "CommitUncommittedOffsets in franz-go", "05-offsets#code-commits"],
    ["th", "ขอตัวอย่างโค้ด consumer ภาษา python", "primer#code-readers"],
  ]) {
    assert.ok(places(lang, query).slice(0, 3).includes(box), query);
    assert.ok(searches[lang].find(query).isAnswered, query);
  }
});

test("a long question gets no caveat over its answer", () => {
  const query = "Our nightly invoice importer sees duplicate messages whenever the billing team " +
    "ships a hotfix";
  assert.equal(places("en", query)[0], "questions#duplicates");
  assert.ok(searches.en.find(query).isAnswered);
});

test("a question in the course's own words can be uncovered", () => {
  assert.equal(uncovered("en", "how can we remove one of our brokers?"), "operations");
  assert.equal(uncovered("en", "why was my consumer removed from its group?"), undefined);
});

test("a poor match gets a caveat and the nearest entries, and no claim about its words", () => {
  const { notice, found } = searches.en.find("xylophone trombone bassoon partition");
  assert.equal(notice, `${en.messages.nearest} ${en.messages.unsure}`);
  assert.equal(found.length, 3);
});

test("a script command is among the first results only for its exact name", () => {
  const hasCommand = (query) =>
    searches.en.find(query).found.slice(0, 3).some(({ entry }) => entry.kind === "command");
  for (const name of ["commit", "seek", "send", "rebalance"]) {
    assert.ok(hasCommand(name), name);
    assert.ok(!hasCommand(`how do I ${name}?`), name);
  }
});

ciTest("every question finds itself, and is not called uncovered", () => {
  for (const [lang, { entries }] of Object.entries({ en, th })) {
    for (const entry of entries.filter(({ kind }) => kind === "question")) {
      const { found, uncovered: subject } = searches[lang].find(entry.title);
      assert.ok(found.slice(0, 3).some((each) => each.entry === entry), entry.title);
      assert.ok(!subject || subject.see.includes(entry.href), `${entry.title}: ${subject?.id}`);
    }
  }
});

ciTest("no heading or ask is about a subject that is listed as uncovered", () => {
  for (const { title, href, asks = [] } of en.entries.filter((entry) => entry.asks)) {
    const typed = searches.en.analyzer.words([title, ...asks].join(" and "));
    const subject = searches.en.coverage.named({ typed });
    assert.ok(!subject || subject.see.includes(href),
      `${href} covers "${subject?.id}": edit uncovered.json`);
  }
});

test("a word is found from its start, and despite a typo", () => {
  for (const typed of ["tombst", "tombstnoe", "tomstone", "TOMBSTONES"]) {
    assert.deepEqual(places("en", typed), places("en", "tombstone"), typed);
  }
  assert.deepEqual(places("th", "ข้อความซ\u0e33\u0e49"), places("th", "ข้อความซ้ำ"));
});

test("what the course lacks finds nothing, and odd input does no harm", () => {
  for (const query of ["xylophone", "พิซซ่า"]) assert.deepEqual(places("en", query), [], query);
  for (const query of ["", "?!", "🙂", "(.*)+[", "why does my"]) {
    assert.equal(searches.en.find(query).notice, en.messages.suggestions, query);
  }
  assert.ok(places("en", "lag ".repeat(10_000)).includes("questions#lag"));
});

test("a snippet starts at the sentence with the match, and marks it", () => {
  const text = `${"Nothing to see here. ".repeat(20)}A retry writes it twice. ซ้ำอีก`;
  const entries = [{ kind: "section", href: "a", title: "A", text }];
  const search = new Search({ ...en, entries });
  const [{ snippet }] = search.find("duplicates").found;
  assert.deepEqual(snippet.slice(1), ["twice", ". ", "ซ้ำ", "อีก"]);
  assert.equal(snippet[0], "A retry writes it ");
});

test("an answer's snippet is its opening only if the query adds nothing to its title", () => {
  const text = `Blame a retry. ${"Nothing to see here. ".repeat(20)}A rebalance makes duplicates. `
    + `It goes on ${"and on ".repeat(30)}until a tombstone comes.`;
  const entry = { kind: "question", href: "a", title: "Why duplicates?", text };
  const terms = en.entries.filter(({ kind }) => kind === "term"); // to give the words their weights
  const search = new Search({ ...en, entries: [entry, ...terms] });
  const shown = (query) =>
    search.find(query).found.find((each) => each.entry === entry).snippet.join("");
  assert.match(shown("duplicates"), /^Blame a retry/);
  assert.match(shown("duplicates after a rebalance"), /^A rebalance makes/);
  assert.match(shown("duplicates tombstone"), /^… .{0,40}tombstone comes\.$/);
});

test("no quiz and no list of references is in the index", () => {
  assert.deepEqual(en.entries.filter(({ href }) => /#(questions|references)$/.test(href)), []);
});

test("an answer's closing links are not in the index", () => {
  for (const { href, text } of [...en.entries, ...th.entries]) {
    assert.doesNotMatch(text, /Learn more:|อ่านต่อ:/, href);
  }
});

test("the forms of a word have one stem", () => {
  for (const forms of ["duplicate duplicates duplicated duplication", "commit committed commits",
    "retry retries retried retrying", "not can't doesn’t cannot isnt", "process processes"]) {
    assert.equal(new Set(forms.split(" ").map(stem)).size, 1, forms);
  }
  assert.notEqual(stem("nothing"), stem("not"));
});

test("a swap of two letters is one mistake", () => {
  assert.deepEqual(["ofsfet", "ofset", "offsets", "onset"].map((w) => distance(w, "offset", 2)),
    [1, 1, 1, 2]);
});

for (const [lang, index] of Object.entries({ en, th })) {
  test(`${lang}: an incident is found by its title`, () => {
    const incidents = index.entries.filter(({ kind }) => kind === "incident");
    assert.equal(incidents.length, 10);
    for (const { title, href } of incidents) {
      assert.ok(places(lang, title).includes(href.replace(".html", "")), title);
    }
  });

  ciTest(`${lang}: no incident is among the first three results for a question`, () => {
    const isIncident = (place) => place.startsWith("on-call-");
    const displaced = Object.keys(queries[lang])
      .filter((query) => places(lang, query).slice(0, 3).some(isIncident));
    assert.deepEqual(displaced, []);
  });
}
