// The example scenarios and the English demos, each with its golden output.

import { existsSync, readFileSync, readdirSync } from "node:fs";

const dir = new URL("../../content/scenarios/", import.meta.url);

export const examples = readdirSync(dir).filter((file) => file.endsWith(".klog")).flatMap((file) =>
  Object.entries({ en: ".txt", th: ".th.txt" })
    .map(([lang, suffix]) => ({ lang, golden: new URL(file.replace(/\.klog$/, suffix), dir) }))
    .filter(({ lang, golden }) => lang === "en" || existsSync(golden))
    .map(({ lang, golden }) => ({
      file, lang, script: readFileSync(new URL(file, dir), "utf8"), golden: readFileSync(golden),
    })));

export const englishGolden = (name) =>
  readFileSync(new URL(`../../../engine/demo/golden/en/${name}.txt`, import.meta.url));

/** Reaches a limit, but only after minutes in wasm. */
export const STUCK_FOR_A_WEEK = `config mode=kafka replicas=3 partitions=3
send bad
consumer ann --group cooks auto.offset.reset=earliest --fail-on bad
wait 7d
`;
