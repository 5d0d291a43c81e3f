// Draws the shop, with the same elements as its still picture in templates/home.html.

import { h } from "../base/dom.js";
import { icon } from "../stage/shapes.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Shop } from "./shop.js" */

/** The pile has no room for more. */
const MAX_SLIPS = 39;

/** @type {(iconName: string, name: string, status: string) => Child} */
const portraitView = (iconName, name, status) =>
  [icon(iconName, 36), h("p", null, h("b", null, name), h("small", null, status))];

/** @type {(t: Translate, shop: Shop) => Child} */
function tillView(t, { till, sent, waiting }) {
  const status = waiting > 0 ? t("showcase.waiting", { n: waiting })
    : t("showcase.sent", { n: sent });
  const slips = Array.from({ length: Math.min(waiting, MAX_SLIPS) }, () => h("i"));
  return h("div", { class: waiting > 0 ? "shop-client is-waiting" : "shop-client" },
    portraitView("till", till, status), h("div", { class: "shop-pile" }, slips));
}

/** @type {(t: Translate, broker: Shop["brokers"][number]) => Child} */
function brokerView(t, { name, up, count, newest }) {
  return h("div", { class: up ? "shop-broker" : "shop-broker is-down" },
    h("p", null, icon(up ? "broker" : "kill", 20), h("b", null, t("showcase.broker", { name })),
      !up && h("small", null, t("stage.status.killed")),
      h("small", null, t("showcase.orders", { n: count }))),
    h("div", { "class": "shop-orders", "aria-hidden": true },
      newest.map((order) => h("span", { "data-tint": order.tint }, order.name))));
}

/** @param {number} crossed how many orders have; each new number starts the animation again */
const wireView = (crossed) => h("div", { class: "shop-wire" }, h("i", { key: crossed }));

/** @type {(t: Translate, shop: Shop) => Child} */
export function shopView(t, shop) {
  return h("div", { class: "shop", part: "picture" },
    tillView(t, shop),
    wireView(shop.acknowledged),
    h("div", { class: "shop-brokers" }, shop.brokers.map((broker) => brokerView(t, broker))),
    wireView(shop.made),
    h("div", { class: "shop-client" },
      portraitView("bowl", shop.kitchen, t("showcase.made", { n: shop.made }))));
}
