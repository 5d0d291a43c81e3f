// The built site's search, without a browser.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

import { unpack } from "../../runtime/unpack.js";
import { dist } from "./dist.js";

/**
 * Returns the index in a search script: its one long string of base64.
 * @param {"en" | "th" | "manual"} which
 * @returns {Promise<import("../../pages/search/corpus.js").Index>}
 */
export async function searchIndex(which) {
  const assets = join(dist, "assets");
  const prefix = which === "manual" ? "manual-search." : `search.${which}.`;
  const name = readdirSync(assets).find((each) => each.startsWith(prefix));
  const [packed] = readFileSync(join(assets, name), "utf8").match(/[\w+/=]{1000,}/);
  return JSON.parse(new TextDecoder().decode(await unpack(packed)));
}

/**
 * Model-written queries by language, each with the pages or "page#id" that answer it.
 * For both languages, "pasted" has clients' messages, and "first" has questions whose answer must
 * be the first result.
 * @type {Record<string, Record<string, string>>}
 */
export const queries = JSON.parse(
  readFileSync(new URL("../unit/search-queries.json", import.meta.url), "utf8"));
