// The records that took an offset after a consumer had read another record there.

/** @import { State } from "../player/recording.js" */

/**
 * Returns those that are behind the consumer's position, and that it has never been sent.
 * @param {State} state
 * @param {string} id of a consumer
 * @returns {string[]}
 */
export function missedBy({ reads, records, copies, replicas, partitions, assignments }, id) {
  const own = [...reads.values()].filter(({ actor }) => actor === id);
  const sent = new Set(own.map(({ record }) => record));
  const used = new Set(own.map((read) => `${records.get(read.record)?.partition} ${read.offset}`));
  const positions = new Map([...assignments.values()].filter(({ actor }) => actor === id)
    .map(({ partition, position }) => [partition, Number(position)]));
  return [...copies.values()].filter(({ record, replica, offset, standing }) => {
    const { partition = "", actor } = replicas.get(replica) ?? {};
    return !sent.has(record) && !records.get(record)?.marker && standing !== "lost"
      && actor === partitions.get(partition)?.leader && used.has(`${partition} ${offset}`)
      && Number(offset) < (positions.get(partition) ?? 0);
  }).map(({ record }) => record);
}
