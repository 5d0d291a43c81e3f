// A minimal renderer. Views describe their elements with h(), and render() updates the DOM in
// place, so focus and selection survive. Strings only ever become text nodes.

/** @typedef {{ tag: string, props: Record<string, any>, children: (VNode | string)[] }} VNode */
/** @typedef {VNode | string | number | false | null | undefined | Children} Child */
/** @typedef {{ readonly [index: number]: Child, length: number }} Children */

const SVG = "http://www.w3.org/2000/svg";
/** Props that the reader can change, and that are therefore compared with the DOM. */
const LIVE = ["value", "checked"];

/** @type {WeakMap<Node, VNode>} */
const rendered = new WeakMap();

/**
 * Describes an element. Props are attributes, except for:
 * - `on…`: event handlers
 * - `key`: a new value replaces the element
 * - `vars`: custom properties, which a strict CSP allows through the CSSOM
 * - `moveTo`: x and y in pixels, for an element that moves on every frame; `vars` would be slower
 * - `fadeTo`: the opacity of such an element
 * - `mount`: called with a new element, which is never updated afterwards
 * @param {string} tag
 * @param {VNode["props"] | null} [props]
 * @param {...Child} children
 * @returns {VNode}
 */
export function h(tag, props, ...children) {
  return { tag, props: props ?? {}, children: flatten(children) };
}

/**
 * An absent child becomes empty text, so that its siblings keep their positions.
 * @param {Child} child
 * @param {VNode["children"]} [list] to add to
 */
function flatten(child, list = []) {
  if (Array.isArray(child)) for (const each of child) flatten(each, list);
  else if (child === false || child === null || child === undefined) list.push("");
  else list.push(typeof child === "object" ? /** @type {VNode} */ (child) : String(child));
  return list;
}

/**
 * Makes the children of parent match the description.
 * @param {Element | ShadowRoot} parent
 * @param {Child} content
 */
export function render(parent, content) {
  patchChildren(parent, flatten(content));
}

/**
 * @param {Element | ShadowRoot} parent
 * @param {VNode["children"]} children
 * @param {VNode["children"]} [before] what they were, if that is known
 */
function patchChildren(parent, children, before) {
  let old = parent.firstChild;
  for (const [i, child] of children.entries()) {
    const next = old?.nextSibling ?? null;
    const node = old && child === before?.[i] ? old : patch(parent, old, child);
    if (!old) parent.append(node);
    else if (node !== old) old.replaceWith(node);
    old = next;
  }
  while (old && parent.childNodes.length > children.length) parent.lastChild?.remove();
}

/**
 * @param {Element | ShadowRoot} parent
 * @param {Node | null} node
 * @param {VNode | string} next
 */
function patch(parent, node, next) {
  if (typeof next === "string") {
    if (node?.nodeType !== 3) return document.createTextNode(next);
    if (node.nodeValue !== next) node.nodeValue = next;
    return node;
  }
  const { tag, props } = next;
  const old = node && rendered.get(node);
  if (node && old === next) return node; // a view has kept its description
  const isReused = old?.tag === tag && old.props.key === props.key;
  const element = /** @type {HTMLElement} */ (isReused ? node
    : tag === "svg" || /** @type {Element} */ (parent).namespaceURI === SVG
      ? document.createElementNS(SVG, tag) : document.createElement(tag));
  if (isReused && props.mount) return element;
  // First, because a select's value needs its options.
  patchChildren(element, next.children, isReused ? old.children : undefined);
  setProps(element, isReused ? old.props : {}, props);
  rendered.set(element, next);
  props.mount?.(element);
  return element;
}

/**
 * @param {HTMLElement} element
 * @param {VNode["props"]} old
 * @param {VNode["props"]} props
 */
function setProps(element, old, props) {
  const names = Object.keys(props);
  for (const name in old) if (!(name in props)) names.push(name);
  for (const name of names) {
    const value = props[name];
    const isLive = LIVE.includes(name);
    if (name === "key" || name === "mount") continue;
    if (value === (isLive ? Reflect.get(element, name) : old[name])) continue;
    if (isLive || name.startsWith("on")) Reflect.set(element, name, value ?? "");
    else if (name === "vars") {
      for (const key in value) {
        // eslint-disable-next-line no-restricted-properties
        if (value[key] !== old.vars?.[key]) element.style.setProperty(`--${key}`, value[key]);
      }
    } else if (name === "moveTo") {
      // eslint-disable-next-line no-restricted-properties
      element.style.transform = value ? `translate(${value[0]}px, ${value[1]}px)` : "";
    } else if (name === "fadeTo") {
      // eslint-disable-next-line no-restricted-properties
      element.style.opacity = value ?? "";
    } else if (name.startsWith("aria-") && typeof value === "boolean") {
      element.setAttribute(name, String(value));
    } else if (value === false || value === null || value === undefined) {
      element.removeAttribute(name);
    } else element.setAttribute(name, value === true ? "" : value);
  }
}
