// A link to recognised values: "#acks=1&client=java". The client comes last, and so shows that the
// link is whole. What the reader has changed or tried stays apart from the values of their text,
// as in "#acks=1&try:acks=true&client=java".

const CLIENTS = ["java", "spring", "librdkafka"];

/** The engine's prefixes, for a measure of a remedy and for the answer to a question. */
const OF_ENGINE = /^(try|answer):/;
/** In a request, a field's value has no prefix. */
const OF_FIELD = "set:";

/**
 * @typedef {object} Linked
 * @property {string[]} values each NAME=VALUE of the text
 * @property {Record<string, string>} changes as in a request
 * @property {string} client
 */

/** @param {Linked} linked */
export function fragmentOf({ values, changes, client }) {
  const changed = Object.entries(changes).map(([name, value]) =>
    `${OF_ENGINE.test(name) ? "" : OF_FIELD}${name}=${encodeURIComponent(value)}`);
  return `#${[...values.map(encodeURI), ...changed, `client=${client}`].join("&")}`;
}

/**
 * Returns a link's settings: undefined if the address has none, and null if they are damaged.
 * @param {string} hash
 */
export function readFragment(hash) {
  const fragment = hash.slice(hash.lastIndexOf("#") + 1); // the single file's page comes first
  if (!fragment.includes("=")) return undefined;
  const pairs = [...new URLSearchParams(fragment)];
  const [lastName, client = ""] = pairs.pop() ?? [];
  if (lastName !== "client" || !CLIENTS.includes(client)) return null;
  const lines = [];
  /** @type {Linked["changes"]} */
  const changes = {};
  for (const [name, value] of pairs) {
    if (name.startsWith(OF_FIELD)) changes[name.slice(OF_FIELD.length)] = value;
    else if (OF_ENGINE.test(name)) changes[name] = value;
    else lines.push(`${name}=${value}`);
  }
  // A request with that field asks for something else than a report.
  return "play" in changes ? null : { client, text: lines.join("\n"), changes };
}

/**
 * Returns the steps that make a link's changes, each for one Undo. A remedy overrides the others.
 * @param {import("../../ui/types.js").Translate} t
 * @param {Linked["changes"]} changes
 * @returns {import("./state.js").Step[]}
 */
export function stepsOf(t, changes) {
  const settingOf = (/** @type {string} */ name) => name.replace(OF_ENGINE, "");
  const entries = Object.entries(changes);
  const measures = entries.filter(([name]) => name.startsWith("try:"));
  const steps = entries.filter((entry) => !measures.includes(entry)).map(([name, value]) =>
    ({ request: { [name]: value }, summary: `${settingOf(name)}=${value}` }));
  if (measures.length === 0) return steps;
  const settings = measures.map(([name]) => settingOf(name)).join(", ");
  const summary = t("audit.linked-remedy", { settings });
  return [...steps, { kind: "remedy", request: Object.fromEntries(measures), summary }];
}
