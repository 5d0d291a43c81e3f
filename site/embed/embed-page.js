// The script of embed.html, the page for iframes. The fragment holds the element's attributes, as
// in embed.html#demo=dedup&seq=7..9 or embed.html#preset=retry.

import "./demo-classic.js";

import { KlogDemoElement, KlogPlaygroundElement } from "./element.js";

/** A link must not make the page load other files. */
const FORBIDDEN = ["base", "worker-url", "src", "expected"];

function update() {
  const given = new URLSearchParams(location.hash.slice(1));
  const isPlayground = ["preset", "script", "goal", "controls", "views"].some((name) =>
    given.has(name));
  const [tag, { observedAttributes }] = isPlayground
    ? ["klog-playground", KlogPlaygroundElement] : ["klog-demo", KlogDemoElement];
  document.documentElement.lang = given.get("lang") ?? navigator.language;
  const element = document.querySelector(tag) ?? document.createElement(tag);
  for (const name of observedAttributes.filter((each) => !FORBIDDEN.includes(each))) {
    const value = given.get(name);
    if (value === null) element.removeAttribute(name);
    else element.setAttribute(name, value);
  }
  if (!element.isConnected) document.getElementById("frame")?.replaceChildren(element);
  const theme = given.get("theme") ?? "";
  document.querySelector("meta[name=color-scheme]")
    ?.setAttribute("content", /^(light|dark)$/.test(theme) ? theme : "light dark");
}

window.addEventListener("hashchange", update);
update();
