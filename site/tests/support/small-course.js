// A repository whose course has three pages, for a test that needs a build of its own.

import { cpSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const repository = fileURLToPath(new URL("../../..", import.meta.url));

/** What the bundles and every page need of site/content. */
const SHARED_CONTENT = ["en/messages", "th/messages", "examples.json", "presets", "scenarios",
  "script"];

/** The JSON files in site/content whose entries would name pages of the real course. */
const EMPTY_LISTS = ["glossary", "search/asks", "search/logged", "search/manual-asks",
  "search/uncovered", "search/words"];

const DEMOS = ["03-produce", "07-idem", "recovery"]
  .map((name) => `## Demo ${name} {#demo-${name}}\n\n:::golden ${name}`).join("\n\n");

const pageOf = (body) => `---\ntitle: Tea\ndescription: Tea\n---\n\n# Tea {#top}\n\n${body}\n`;

/** The paths in a folder of the real repository, apart from some. */
const allBut = (folder, ...left) => readdirSync(join(repository, folder))
  .filter((name) => !left.includes(name)).map((name) => `${folder}/${name}`);

/**
 * Makes the repository in a new folder. Its Go code is the real one, which is compiled already.
 * @param {string} root
 */
export function makeSmallCourse(root) {
  const inRoot = (path) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    return join(root, path);
  };
  const linked = ["go.mod", "go.sum", "LICENSE", "package.json", "engine", "wasm", "scripts"];
  for (const path of linked) symlinkSync(join(repository, path), inRoot(path));
  const copied = [...allBut("site", "content", "docs", "node_modules", "tests", "test-results"),
    ...SHARED_CONTENT.map((name) => `site/content/${name}`)];
  for (const path of copied) cpSync(join(repository, path), inRoot(path), { recursive: true });

  const pages = { index: "A small course.", demos: DEMOS, check: ":::audit" };
  writeFileSync(inRoot("site/content/pages.json"), JSON.stringify(Object.keys(pages)));
  for (const [name, body] of Object.entries(pages)) {
    writeFileSync(inRoot(`site/content/th/${name}.md`), pageOf(body));
    writeFileSync(inRoot(`site/content/en/${name}.md`), pageOf(body));
  }
  for (const name of EMPTY_LISTS) writeFileSync(inRoot(`site/content/${name}.json`), "{}");
  writeFileSync(inRoot("site/docs/README.md"), "# Manual\n\nThe manual of a small course.\n");
}
