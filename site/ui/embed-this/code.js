// Writes an element as code for another page: as HTML, and as an iframe. It needs no DOM.

/** @import { Change, IncidentSource, Label } from "../incident/markup.js" */
/** @import { Content, Lesson, Step } from "../source/lesson.js" */

/**
 * An excerpt has the numbers of its steps, in a guide that has others too.
 * @typedef {Partial<Omit<Lesson, "expected">> & { incident?: IncidentSource }
 *   & { attributes: Record<string, string>, excerpt?: { steps: string } }} Embed
 */

/**
 * HTML ignores a tag's case. Vue removes a script tag in lower case, and MDX takes a tag that
 * begins with a capital for a component. The name is computed because, spelled out, it would end
 * this code in the single file, where it is inline. React warns of the case in development.
 */
const SCRIPT = `s${"cript".toUpperCase()}`;
const BLOCK = /^(p|div|pre|[uo]l|li|blockquote|t(able|body|head|[rhd]))$/;
const INLINE = /^(b|strong|i|em|code|kbd|su[bp])$/;

/** @param {string} character */
const reference = (character) =>
  ({ "&": "&amp;", "<": "&lt;" })[character] ?? `&#${character.charCodeAt(0)};`;

/**
 * Escapes what HTML, a Markdown processor or a site's templates would change in a block of HTML.
 * @param {string} text
 */
const escape = (text) => text.replace(/[&<`\t\n]|\{(?=[{%#])/g, reference);

/**
 * Also escapes what MDX would change between tags, where it reads Markdown and expressions.
 * @param {string} text
 */
const escapeText = (text) => escape(text).replace(/[{*[\\~$]|[a-z\d]_(?=[a-z\d])|_/gi,
  (found) => found.length > 1 ? found : reference(found)); // inside a word, _ means nothing

/**
 * Begins an indented line. MDX must not take it for a heading, a list or another block, even in
 * the value of an attribute.
 * @param {string} line
 */
const newLine = (line) => `\n    ${line.replace(/^(?:[#>+*=|:_~-]|\d(?=\d*[.)]))/, reference)}`;

/** @type {(tag: string, attributes: Record<string, string | undefined>) => string} */
const startTag = (tag, attributes) => `<${tag}${Object.entries(attributes).map(([name, value]) =>
  value ? ` ${name}="${escape(value).replaceAll('"', "&quot;")}"` : "").join("")}>`;

/** Returns the lines that are not blank: in Markdown, a blank one would end the HTML. */
const linesOf = (script = "") => script.match(/[^ \t\r\n][^\r\n]*/g) ?? [];
const compact = (script = "") => linesOf(script).join("\n");

/**
 * Writes words on one line, without what works only in their own site: footnote marks, relative
 * links and classes.
 * @param {Content} content
 * @param {"html" | "pre" | "text"} form
 * @returns {string}
 */
const write = (content, form) => content.map((node) => {
  if (typeof node === "string") {
    const text = form === "pre" ? node : node.replace(/[ \t\r\n]+/g, " ");
    return form === "text" ? text : escapeText(text);
  }
  const { tag, props: { href, src, alt = "", class: kind }, children } = node;
  if (tag === "sup" && kind === "source" || tag === "style") return "";
  const inner = write([alt, ...children], tag === "pre" && form === "html" ? tag : form);
  if (form === "text") return BLOCK.test(tag) || tag === "br" ? ` ${inner} ` : inner;
  const isAbsolute = /^https?:/.test(href ?? src ?? "");
  if (tag === "br" || tag === "img" && isAbsolute) {
    return startTag(tag, { src, alt }).replace(/>$/, " />");
  }
  return BLOCK.test(tag) || INLINE.test(tag) || tag === "a" && isAbsolute
    ? `${startTag(tag, { href })}${inner}</${tag}>` : inner;
}).join("");

/** @type {(content: Content) => string} a lone paragraph needs no tag */
const htmlOf = (content) =>
  write(content, "html").trim().replace(/^<p>((?:(?!<p>).)*)<\/p>$/, "$1");
/** @type {(content: Content) => string} */
const textOf = (content) => write(content, "text").trim().replace(/ +/g, " ");

/**
 * Writes a part of a lesson. A <p> cannot contain blocks.
 * @type {(slot: string, html: string, data?: Record<string, string | undefined>,
 *   tag?: string) => string}
 */
function part(slot, html, data, tag = "p") {
  const name = html.match(/<\w+/g)?.some((each) => BLOCK.test(each.slice(1))) ? "div" : tag;
  const [first, ...rest] = startTag(name, { slot, ...data }).split("&#10;");
  return `${first}${rest.map(newLine).join("")}${html}</${name}>`;
}

/** @type {(slot: string, script?: string) => string} */
const pre = (slot, script) => compact(script) && `${startTag("pre", { slot })}${
  linesOf(script).map((line) => newLine(escapeText(line))).join("")}\n  </pre>`;

/**
 * Joins the lines of a step so that MDX reads them as one paragraph: the first is beside the
 * opening tag, and none consists of tags alone.
 * @param {string[]} lines
 */
function paragraph([first = "", ...rest]) {
  const hasText = (/** @type {string} */ line) => line.replace(/<.*?>/g, "").trim() !== "";
  return [first, ...rest].every(hasText) ? first + rest.map(newLine).join("")
    : [first, ...rest].join(" ");
}

/** @param {Step} step */
const stepHTML = ({ label, note, run, expect, keyEvent, open, question, choices }) => part("step",
  paragraph([`<b>${htmlOf(label)}</b>`,
    choices[0] ? part("question", htmlOf(question), {}, "span") : "",
    ...choices.map((choice) => part("choice", htmlOf(choice.label),
      { "data-on": choice.on, "data-expect": compact(choice.expect) }, "span")),
    htmlOf(note)].filter(Boolean)),
  { "data-key-event": keyEvent, "data-open": open, "data-expect": compact(expect),
    "data-run": compact(run) });

/** @param {Label} label */
const labelHTML = ({ text, aside }) =>
  escapeText(text) + (aside && ` <small>${escapeText(aside)}</small>`);

/** @param {Change} change */
function changeHTML({ label, about, choices }) {
  const lines = choices.map((choice) => {
    const { set, run } = choice;
    const cost = set || run ? part("cost", htmlOf(choice.cost), {}, "span") : "";
    const data = { "data-set": set, "data-run": run };
    return part("choice", labelHTML(choice.label) + cost, data, "span");
  });
  if (about) lines.unshift(part("about", escapeText(about), {}, "span"));
  return part("change", paragraph([`<b>${labelHTML(label)}</b>`, ...lines]));
}

/**
 * Returns an incident's children. Only the alert may show before the element is defined.
 * @param {IncidentSource} incident
 * @param {string[]} others its script, goal, hints and explanation
 */
function incidentHTML({ alert, at, charts, changes }, others) {
  const clock = alert.props["data-clock"];
  const data = { "data-at": at, "data-clock": clock, "data-charts": charts.join(" "),
    "data-max-changes": alert.props["data-max-changes"] };
  return [part("alert", htmlOf(alert.children), data),
    "<div hidden>", ...others, ...changes.map(changeHTML), "</div>"];
}

/**
 * Returns the parameters that embed/iframe/frame-incident.js reads, in their order.
 * @param {IncidentSource} incident
 * @returns {Record<string, string | Content | undefined>[]}
 */
function incidentParameters({ alert, at, charts, changes }) {
  const ofChoice = (/** @type {Change["choices"][0]} */ { label, set, run, cost }) =>
    ({ choice: label.text, aside: label.aside, set, run, cost: set || run ? cost : "" });
  return [
    { alert: alert.children, at, clock: alert.props["data-clock"], charts: charts.join(" ") },
    { "max-changes": alert.props["data-max-changes"] },
    ...changes.flatMap(({ label, about, choices }) =>
      [{ change: label.text, aside: label.aside, about }, ...choices.map(ofChoice)]),
  ];
}

/**
 * Adds a colon to the bold heading of an incident's explanation, since an iframe gets plain text.
 * @param {Lesson["explanation"][0]} explanation
 */
function withColon(explanation) {
  const [first, ...rest] = explanation.children;
  const hasHeading = typeof first === "object" && first.tag === "b";
  return hasHeading ? { ...explanation, children: [first, ": ", ...rest] } : explanation;
}

/**
 * Returns the HTML. Markdown leaves the inside of a <div> alone, and v-pre tells Vue to. The
 * empty value and the capital in crossOrigin are for React, which renders MDX.
 * @param {string} tag
 * @param {Embed} embed
 * @param {{ script: string, integrity?: string }} site
 */
export function elementCode(tag, embed, { script: src, integrity }) {
  /** @type {(slot: string, parts?: Lesson["task"]) => string[]} */
  const words = (slot, parts = []) => parts.map(({ children }) => part(slot, htmlOf(children)));
  // Without scripts, these would give the answer away.
  const folded = [pre("goal", embed.goal), ...words("hint", embed.hints),
    pre("solution", embed.solution), ...words("explanation", embed.explanation)];
  const lesson = [words("task", embed.task), pre("setup", embed.setup), pre("", embed.script),
    embed.steps?.map(stepHTML), folded.some(Boolean) && ["<details>", ...folded, "</details>"]];
  const children = embed.incident
    ? incidentHTML(embed.incident, [pre("", embed.script), ...folded]) : lesson;
  return ['<div v-pre="">',
    `${startTag(`${SCRIPT} defer`, { src, integrity, crossOrigin: integrity && "anonymous" })
    }</${SCRIPT}>`,
    startTag(tag, embed.attributes), ...children.flat().filter(Boolean).map((each) => `  ${each}`),
    `</${tag}>`, "</div>"].join("\n");
}

/**
 * Returns the iframe, whose fragment embed/iframe/frame-lesson.js reads.
 * @param {Embed} embed
 * @param {string} page the URL of embed.html
 */
export function frameCode(embed, page) {
  const { attributes, setup, script, goal, solution, task, hints: hint, incident } = embed;
  const explanation = incident ? embed.explanation?.map(withColon) : embed.explanation;
  const fragment = new URLSearchParams();
  /** @param {Record<string, string | Content | undefined>} values */
  const add = (values) => Object.entries(values).forEach(([name, value]) => {
    const text = typeof value === "object" ? textOf(value) : compact(value);
    if (text || name === "step" || name === "choice") fragment.append(name, text);
  });
  add({ ...attributes, setup, script, goal, solution });
  for (const [slot, parts = []] of Object.entries({ task, hint, explanation })) {
    for (const { children } of parts) add({ [slot]: children });
  }
  for (const { label, run, note, keyEvent, open, question, choices } of embed.steps ?? []) {
    add({ step: label, run, watch: note, "key-event": keyEvent, open, question });
    for (const { label: choice, expect, on } of choices) add({ choice, expect, on });
  }
  if (incident) incidentParameters(incident).forEach(add);
  // Without allow-same-origin, WebKit blocks the frame's scripts under a policy of 'self'.
  return `${startTag("iframe", { src: `${page}#${fragment}`, title: "kaen-log", width: "100%",
    height: "720", loading: "lazy", sandbox: "allow-scripts allow-same-origin allow-downloads",
  })}</iframe>`;
}
