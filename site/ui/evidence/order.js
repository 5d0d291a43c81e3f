// The order of names in charts and tables.

/** @param {string} name */
const sortKey = (name) => name.replace(/\d+/g, (digits) => digits.padStart(10, "0"));

/**
 * Puts "orders-2" before "orders-10", and Kafka's internal topics last.
 * @param {string} a
 * @param {string} b
 */
export function compareNames(a, b) {
  if (a === b) return 0;
  if (a.startsWith("__") !== b.startsWith("__")) return a.startsWith("__") ? 1 : -1;
  return sortKey(a) < sortKey(b) ? -1 : 1;
}
