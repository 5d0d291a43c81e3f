// A link to recognised values: "#acks=1&client=java". The client comes last, and so shows that the
// link is whole.

/** @import { Report } from "./answer.js" */

const CLIENTS = ["java", "spring", "librdkafka"];

/** @param {Report} report */
export const fragmentOf = ({ link, client }) =>
  `#${encodeURI([...link, `client=${client}`].join("&"))}`;

/**
 * Returns a link's settings: undefined if the address has none, and null if they are damaged.
 * @param {string} hash
 */
export function readFragment(hash) {
  const fragment = hash.slice(hash.lastIndexOf("#") + 1); // the single file's page comes first
  if (!fragment.includes("=")) return undefined;
  const pairs = [...new URLSearchParams(fragment)];
  const [name, client = ""] = pairs.pop() ?? [];
  return name === "client" && CLIENTS.includes(client)
    ? { client, text: pairs.map((pair) => pair.join("=")).join("\n") } : null;
}
