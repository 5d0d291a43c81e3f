// What the front page shows of a running cluster: counts from the story's tables, and a sentence.
// The engine's own headlines need words, such as partition and leader, that only lessons explain.

/** @import { State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */

/** @typedef {ReturnType<typeof shopOf>} Shop */

/** As in shop.css and scripts/site/page/still.go. */
const SHOWN_ORDERS = 6;
const TINTS = 6;

/** @param {State} state */
export function shopOf({ actors, records, replicas, copies, reads, totals, samples }) {
  const withRole = (/** @type {string} */ wanted) =>
    [...actors].filter(([, { role }]) => role === wanted);
  const orders = [...records].map(([id, { name }], i) => ({ id, name, tint: i % TINTS }));
  // An order without an ack is drawn at the till only. In a broker it would leave gaps beside it.
  const stored = [...copies.values()].filter(({ standing, record }) =>
    standing !== "lost" && records.get(record)?.acknowledged);
  const brokers = withRole("broker").map(([actor, { name, up, fenced }]) => {
    const own = stored.filter(({ replica }) => replicas.get(replica)?.actor === actor);
    const ids = new Set(own.map(({ record }) => record));
    const newest = orders.filter(({ id }) => ids.has(id)).slice(-SHOWN_ORDERS);
    return { name, up, fenced, count: ids.size, newest };
  });
  const { acknowledged = 0, waiting = 0, lost = 0, failed = 0 } = totals.get("all") ?? {};
  // Every order waits a few milliseconds for its ack, which would make the sentence flicker.
  const isStalled = Boolean([...samples.values()].at(-1)?.oldestWaitingMs);
  return {
    till: withRole("producer")[0]?.[1].name ?? "",
    kitchen: withRole("consumer")[0]?.[1].name ?? "",
    brokers, acknowledged, lost, failed,
    sent: orders.length,
    waiting: isStalled ? waiting : 0,
    made: [...reads.values()].filter(({ processed }) => processed).length,
  };
}

/** @type {(t: Translate, shop: Shop) => string} */
export function sentenceOf(t, { brokers, acknowledged, waiting, lost, failed }) {
  const dead = brokers.find(({ up }) => !up);
  const behind = brokers.find(({ count }) => count < acknowledged);
  const name = (dead ?? behind)?.name ?? "";
  const harm = t(failed > 0 ? "showcase.failed" : "showcase.lost", { lost, failed });
  if (waiting > 0) return t(dead ? "showcase.stalled" : "showcase.still-stalled", { name });
  if (dead?.fenced) return `${t("showcase.taken-over", { name })} ${harm}`;
  if (dead) return t("showcase.killed", { name });
  if (behind) return t("showcase.behind", { name });
  return `${t("showcase.copied")} ${harm}`;
}
