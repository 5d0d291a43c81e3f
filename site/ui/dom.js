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
  const children = flatten(content);
  const nodes = [...parent.childNodes];
  for (const extra of nodes.splice(children.length)) extra.remove();
  children.forEach((child, i) => {
    const old = nodes[i];
    const node = patch(parent, old, child);
    if (!old) parent.append(node);
    else if (node !== old) old.replaceWith(node);
  });
}

/**
 * @param {Element | ShadowRoot} parent
 * @param {Node | undefined} node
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
  const isSVG = tag === "svg" || /** @type {Element} */ (parent).namespaceURI === SVG;
  const element = /** @type {HTMLElement} */ (isReused ? node
    : isSVG ? document.createElementNS(SVG, tag) : document.createElement(tag));
  if (isReused && props.mount) return element;
  render(element, next.children); // first, because a select's value needs its options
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
  for (const name of Object.keys({ ...old, ...props })) {
    const value = props[name];
    const isLive = LIVE.includes(name);
    if (name === "key" || name === "mount") continue;
    if (value === (isLive ? Reflect.get(element, name) : old[name])) continue;
    if (isLive || name.startsWith("on")) Reflect.set(element, name, value ?? "");
    else if (name === "vars") {
      // eslint-disable-next-line no-restricted-properties
      for (const key in value) element.style.setProperty(`--${key}`, value[key]);
    } else if (name.startsWith("aria-") && typeof value === "boolean") {
      element.setAttribute(name, String(value));
    } else if (value === false || value === null || value === undefined) {
      element.removeAttribute(name);
    } else element.setAttribute(name, value === true ? "" : value);
  }
}
