// The faults of the brokers and the controller, and their remedies: as buttons or in a menu.

import { controlOf } from "../../base/control-table.js";
import { button } from "../../base/controls.js";
import { h } from "../../base/dom.js";
import { at } from "../../stage/canvas.js";
import { clamp } from "../../stage/geometry.js";
import { icon } from "../../stage/shapes.js";
import { TARGET } from "./layout.js";
import { troubleOf } from "./words.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Controls, Scene } from "./overview.js" */

/** @typedef {{ name: string, subject?: string, disabled: boolean, press(): void }} Choice */
/**
 * @typedef {object} MenuSpec
 * @property {string} id
 * @property {Box} box of its button
 * @property {Choice[]} choices
 * @property {string} [subject] ends the name of each choice that has no subject of its own
 * @property {string} [title] with a title, the button lies over the picture, which draws it
 * @property {boolean} [isRemedy] for a broker that is down: it takes one press, and has no menu
 */
/** @typedef {{ open: string, set(id: string): void }} Menus which one is open */

const OF_BROKER =
  ["stop", "kill", "crash", "restart", "isolate", "isolate-controller", "slow", "heal", "elect"];
export const OF_CONTROLLER = ["crash-controller", "restart-controller", "elect-preferred"];
/** @type {Record<string, string>} the icons that are not those in the table of controls */
const ICONS = { "plug": "restart", "isolate-controller": "fenced", "consumer-settings": "tools" };
/** @type {Record<string, string>} what has brought a broker down */
const CAUSES = { stopped: "stop", killed: "kill", off: "crash" };
const ITEM_WIDTH = 224;

const iconOf = (/** @type {Choice} */ { name }) => icon(ICONS[name] ?? controlOf(name).icon);

/** @type {(controls: Controls, names: string[], fields?: Record<string, string>) => Choice[]} */
export const offered = (controls, names, fields = {}) => names.flatMap((name) => {
  const control = controls.get(name, fields);
  return control ? { name, disabled: control.disabled, press: () => control.press() } : [];
});

/**
 * Returns the choices behind each of a broker's buttons. A remedy takes the place of its fault, and
 * so keeps the focus.
 * @param {Controls} controls
 * @param {string} broker
 * @param {{ trouble?: string, isolated?: boolean | undefined, isAlone: boolean }} condition
 */
export function slotsOf(controls, broker, { trouble = "", isolated, isAlone }) {
  const get = (/** @type {string[]} */ ...names) => offered(controls, names, { broker });
  const [power, restart, heal] = [get("stop", "kill", "crash"), get("restart"), get("heal")];
  const cuts = get("isolate", "isolate-controller", "slow");
  const needsHealing = isolated || trouble === "slow";
  const link = needsHealing && heal.length > 0 || cuts.length === 0 ? heal : cuts;
  const slots = [...power.length > 0 ? power.map((each) => [each]) : [restart],
    ...isAlone && !needsHealing ? [] : [link, get("elect")]].filter(({ length }) => length > 0);
  if (!CAUSES[trouble] || !restart[0]) return slots;
  const place = Math.max(0, power.findIndex(({ name }) => name === CAUSES[trouble]));
  const remedy = { ...restart[0], name: trouble === "off" ? "plug" : "restart" };
  return slots.map((_, i) => i === place ? [remedy] : []);
}

/**
 * Places a menu under its button, or else over it, in two columns if the picture is low.
 * @type {(layout: Scene["layout"], opener: Box, count: number) => Box}
 */
function menuBox({ width, height }, opener, count) {
  const below = opener.y + opener.h;
  const columns = count * TARGET + 4 > Math.max(height - below, opener.y) && count > 1 ? 2 : 1;
  const w = Math.min(columns * ITEM_WIDTH, width - 8);
  const tall = Math.min(Math.ceil(count / columns) * TARGET + 2, height - 4);
  const y = below + tall > height - 2 && opener.y > tall ? opener.y - tall : below;
  return { x: clamp(opener.x + (opener.w - w) / 2, 4, width - w - 4),
    y: clamp(y, 2, height - tall - 2), w, h: tall };
}

/**
 * Draws a button that opens its choices, or that is the only one.
 * @param {Scene} scene
 * @param {Menus} menus
 * @param {MenuSpec} spec
 */
export function faultButton({ t, layout }, menus, spec) {
  const { id, box, choices, subject = "", title, isRemedy } = spec;
  const [first] = choices;
  if (!first) return null;
  const wordOf = (/** @type {Choice} */ { name }) => t(`cluster.overview.do.${name}`);
  const nameOf = (/** @type {Choice} */ choice) =>
    `${wordOf(choice)} ${choice.subject ?? subject}`.trim();
  const isHeading = Boolean(title) && !isRemedy;
  // "Isolate" would not lead a reader to a slow follower.
  const isMixed = choices.slice(1).some((choice) => choice.name === "slow");
  const ownName = isMixed ? t("cluster.overview.more-faults", { name: subject }) : nameOf(first);
  const name = isHeading ? title : ownName;
  const isMenu = isHeading || choices.length > 1;
  const isOpen = isMenu && menus.open === id;
  const onblur = (/** @type {any} */ { target, relatedTarget: next }) => {
    if (isOpen && next && !target.closest(".fault-menu").contains(next)) menus.set("");
  };
  const items = () => choices.map((choice) => {
    const hint = t(`cluster.overview.hint.${choice.name}`);
    return button([iconOf(choice),
      h("span", null, h("b", null, nameOf(choice)), " ", h("small", null, hint))], () => {
      menus.set("");
      choice.press();
    }, { disabled: choice.disabled, isSingle: true, onblur });
  });
  // The focus goes to the opener before an item disappears. Safari gives none to a pressed button.
  const refocus = (/** @type {any} */ event) => event.currentTarget.firstElementChild.focus();
  const onkeydown = (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== "Escape" || !isOpen) return;
    event.stopPropagation();
    refocus(event);
    menus.set("");
  };
  const mark = isMixed ? icon("more") : iconOf(first);
  const word = h("span", null, isMixed ? t("cluster.overview.more-faults.short") : wordOf(first));
  return h("div", { class: "fault-menu", onclick: refocus, onkeydown },
  button(!title && [mark, word],
    isMenu ? () => menus.set(isOpen ? "" : id) : first.press, {
      "class": title ? "cell opener" : box.w > 110 ? "fault wide" : "fault", "vars": at(box),
      "disabled": !isHeading && choices.every(({ disabled }) => disabled), "isSingle": true, onblur,
      "aria-label": name, "aria-expanded": isMenu ? isOpen : null,
      "title": title ? name : !isMenu && t(`cluster.overview.hint.${first.name}`) }),
  isOpen && [h("div", { class: "backdrop", onclick: () => menus.set("") }),
    h("div", { class: "choices", vars: at(menuBox(layout, box, choices.length)) }, items())]);
}

/**
 * Returns a text that changes whenever the buttons of a layout do.
 * @type {(scene: Scene, controls: Controls, menus: Menus) => string}
 */
export function faultsKey({ cast, state }, controls, menus) {
  const brokers = cast.brokers.map((id) =>
    [state.actors.get(id), offered(controls, OF_BROKER, { broker: cast.nameOf(id) })]);
  const controller = [state.controllers.get("controller"), offered(controls, OF_CONTROLLER)];
  return JSON.stringify([menus.open, controller, brokers]);
}

/** @type {(scene: Scene, controls: Controls, menus: Menus) => Child} */
export function faultsView(scene, controls, menus) {
  const { t, cast, state, layout } = scene;
  const { controller, cards, head } = layout;
  const isUp = state.controllers.get("controller")?.up;
  const remedies = isUp ? [] : offered(controls, ["restart-controller"]);
  const faults = offered(controls, ["crash-controller", "elect-preferred"]);
  return h("div", null,
    controller && faultButton(scene, menus, { id: "controller",
      box: { ...controller, y: controller.y - 5, h: TARGET },
      title: t("stage.faults", { name: t("cluster.overview.controller") }),
      choices: [remedies, faults].find(({ length }) => length > 0)
        ?? offered(controls, OF_CONTROLLER) }),
    [...cards].map(([id, card]) => {
      const subject = cast.nameOf(id);
      const slots = slotsOf(controls, subject, { trouble: troubleOf(scene, id),
        isolated: state.actors.get(id)?.isolated, isAlone: cards.size === 1 });
      if (layout.isFolded) {
        const choices = slots.flat();
        const isRemedy = state.actors.get(id)?.up === false
          && choices.every(({ name }) => name === "restart" || name === "plug");
        return faultButton(scene, menus, { id, subject, box: { ...card, h: head },
          choices, isRemedy, title: t("stage.faults", { name: subject }) });
      }
      const shown = slots.filter(({ length }) => length > 0);
      // Of four, the first two have short words, and leave the spare room to the others.
      const short = shown.length === 4 ? 2 : 0;
      const spare = (card.w - shown.length * TARGET) / (shown.length - short);
      const edge = (/** @type {number} */ i) =>
        card.x + i * TARGET + Math.max(i - short, 0) * spare;
      return slots.map((choices) => {
        const i = shown.indexOf(choices);
        return faultButton(scene, menus, { id, subject, choices, box: { x: edge(i),
          y: card.y + card.h - TARGET - 6, w: edge(i + 1) - edge(i), h: TARGET } });
      });
    }));
}
