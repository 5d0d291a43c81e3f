// Lists the APIs and CSS features of a bundle that some browser lacks, by MDN's compatibility data.

import { createRequire } from "node:module";

import { parse as parseScript } from "acorn";
import { parse as parseStyle, walk as walkStyle } from "css-tree";

export const bcd = createRequire(import.meta.url)("@mdn/browser-compat-data");

/** Returns the first version of a browser that has a feature without a prefix or a flag. */
export function firstVersion(feature, browser) {
  const versions = [feature.__compat.support[browser]].flat()
    .filter((each) => !each.flags && !each.prefix && !each.alternative_name)
    .filter((each) => !each.version_removed || each.partial_implementation)
    .map(({ version_added: added }) => parseFloat(String(added).replace("≤", "")) || Infinity);
  return Math.min(...versions);
}

/**
 * A bundle has no types, so a member is known by its name alone. That is looked up in JavaScript's
 * own objects and in these, since exotic interfaces have members with every common name.
 */
const COMMON_INTERFACES = new RegExp("^(HTML\\w*Element|SVG(SVG|Graphics)?Element|Element|Node|"
  + "Document|ShadowRoot|ElementInternals|Window|Navigator|Location|History|Performance|Blob|File|"
  + "Request|Response|Headers|URL|URLSearchParams|AbortSignal|ReadableStream|StorageManager|"
  + "Cache|CSSStyleSheet|Selection|Range|(Keyboard|Mouse|Pointer)?Event)$");

const interfaces = { ...bcd.api, ...bcd.javascript.builtins };

/** The members of those, by name. */
const members = new Map();
for (const [owner, features] of Object.entries(interfaces)) {
  const isCommon = owner in bcd.javascript.builtins || COMMON_INTERFACES.test(owner);
  for (const [name, feature] of Object.entries(features)) {
    const isConstructor = name === owner;
    if (!isCommon || isConstructor || !feature.__compat) continue;
    members.set(name, [...members.get(name) ?? [], feature]);
  }
}

const own = (table, name) => Object.hasOwn(table ?? {}, name) ? table[name] : undefined;

/** Finds a CSS function, which may be listed under its type. */
function findFunction(types, name) {
  return own(types, name) ?? Object.entries(types).filter(([key]) => key !== "__compat")
    .map(([, inner]) => findFunction(inner, name)).find(Boolean);
}

/** Calls `use` with the name and the data of each feature of a style sheet. */
function visitStyle(text, use) {
  const { properties, selectors, types, "at-rules": atRules } = bcd.css;
  walkStyle(parseStyle(text, { parseCustomProperty: true }), function (node) {
    const { type, name, property, unit } = node;
    const around = this.declaration?.property;
    if (type === "Declaration") use(property, own(properties, property));
    if (type === "Identifier") use(`${around}: ${name}`, own(own(properties, around), name));
    if (type === "Function") use(`${name}()`, findFunction(types, name));
    if (type === "Dimension") use(`unit ${unit}`, own(types.length, unit));
    if (type === "Atrule") use(`@${name}`, own(atRules, name));
    if (type === "Feature") use(`@media (${name})`, own(atRules.media, name));
    if (type.startsWith("Pseudo")) use(`:${name}`, own(selectors, name));
    // The parser leaves a nested rule without & as it is.
    const isNested = type === "NestingSelector" || type === "Raw" && node.value.includes("{");
    if (isNested) use("nesting", selectors.nesting);
  });
}

/** Returns the nodes of a syntax tree. */
function* nodesOf(node) {
  if (node?.type) yield node;
  for (const child of Object.values(node ?? {})) {
    if (typeof child === "object") yield* nodesOf(child);
  }
}

/** The elements carry their style sheets as strings. */
const STYLE_SHEET = /^[^"{]+\{(?:[^"{]+\{)*[-a-z]+:[^]*\}\s*$/;

/** Calls `use` with the name of each feature of a script, and the data of what it may be. */
function visitScript(text, use) {
  const tree = parseScript(text, { ecmaVersion: "latest", sourceType: "module" });
  for (const { type, name, object, property, computed, value } of nodesOf(tree)) {
    if (type === "Identifier" && name.length > 3) use(name, own(interfaces, name));
    if (type === "MemberExpression" && !computed && property.type === "Identifier") {
      const owner = own(interfaces, object.name);
      const feature = own(owner, `${property.name}_static`) ?? own(owner, property.name);
      if (feature) use(`${object.name}.${property.name}`, feature);
      else use(`.${property.name}`, ...members.get(property.name) ?? []);
    }
    const string = type === "TemplateElement" ? value.cooked : value;
    if (typeof string === "string" && STYLE_SHEET.test(string)) visitStyle(string, use);
  }
}

/**
 * Returns the names of the features that a file uses and one of the browsers lacks.
 * @param {string} name ends with .css, or else it is a script's
 * @param {string} text
 * @param {Record<string, number>} browsers versions, by MDN's names
 */
export function newerFeatures(name, text, browsers) {
  const isNewer = (feature) => Object.entries(browsers)
    .some(([browser, version]) => firstVersion(feature, browser) > version);
  const found = new Set();
  (name.endsWith(".css") ? visitStyle : visitScript)(text, (feature, ...candidates) => {
    const known = candidates.filter((each) => each?.__compat);
    if (known.length > 0 && known.every(isNewer)) found.add(feature);
  });
  return [...found];
}
