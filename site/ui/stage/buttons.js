// The real controls that lie over the picture: faults, cells, paging and the menu of partitions.

import { button, select } from "../base/controls.js";
import { h } from "../base/dom.js";
import { at } from "./canvas.js";
import { cellOf, copyAt } from "./cells.js";
import { targetOf } from "./emphasis.js";
import { clamp } from "./geometry.js";
import { BUTTON } from "./layout.js";
import { icon, label } from "./shapes.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Guess } from "./emphasis.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */
/** @import { Fault, Frame } from "./stage.js" */

/** @type {Record<string, number | undefined>} */
const ARROWS = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

/**
 * Returns a cache key for the faults of all actors. They can change within a moment: pausing in the
 * past disables them, for example.
 * @param {Moment} moment
 * @param {NonNullable<Frame["faults"]>} faultsOf
 */
export function faultsKey({ layout, seats }, faultsOf) {
  const actors = [...layout.cards.keys(), ...seats.keys()];
  return JSON.stringify(actors.map((actor) => faultsOf(actor)));
}

/**
 * Draws each broker's faults. Where they are folded, one button opens them in a row.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {NonNullable<Frame["faults"]>} faultsOf
 * @param {{ broker: string, open(broker: string): void }} menu
 */
export const faultButtons = (t, { layout, cast }, faultsOf, menu) =>
  [...layout.cards].map(([id, card]) => {
    const faults = faultsOf(id);
    const name = cast.nameOf(id);
    const middle = card.y + (layout.isCluster ? card.h / 2 + layout.titleLift : 27);
    const folded = { x: layout.buttons, y: middle - BUTTON.folded / 2, w: BUTTON.folded,
      h: BUTTON.folded };
    /** @type {(fault: Fault, box: Box, isBare?: boolean) => Child} */
    const faultButton = (fault, box, isBare) => button(
      [icon(fault.icon), !isBare && h("span", null, fault.label)], () => {
        menu.open("");
        fault.press();
      }, { "class": "fault", "vars": at(box), "disabled": fault.disabled,
        "isSingle": cast.uses.has("overview"),
        "aria-label": `${fault.label} ${name}`, "title": isBare && fault.label });
    const row = (/** @type {number} */ x) => faults.map((fault, i) => faultButton(fault,
      { x: x + i * BUTTON.w, y: middle - BUTTON.h / 2, w: BUTTON.w - 2, h: BUTTON.h }));
    const [first] = faults;
    if (!first || !layout.isFolded) return row(layout.buttons);
    if (faults.length === 1) return faultButton(first, folded, true);
    const isOpen = menu.broker === id;
    /** @param {any} event a button of the row is about to go */
    const refocus = (event) => {
      if (event.type === "keydown" && event.key !== "Escape") return;
      event.currentTarget.firstElementChild.focus();
      if (event.type === "keydown") menu.open("");
    };
    return h("span", { class: "faults", onclick: refocus, onkeydown: refocus },
      button([icon(isOpen ? "back" : "next"), h("span", null, t("stage.faults.short"))],
        () => menu.open(isOpen ? "" : id), { "class": "fault", "vars": at(folded),
          "aria-label": t("stage.faults", { name }), "aria-expanded": isOpen }),
      isOpen && row(Math.min(layout.buttonsEnd, layout.width - faults.length * BUTTON.w)));
  });

/**
 * Draws each member's fault. A compact tile has no room for a button, so all of it is one.
 * @param {Moment} moment
 * @param {NonNullable<Frame["faults"]>} faultsOf
 */
export const memberButtons = ({ seats, cast, state }, faultsOf) =>
  [...seats].map(([id, seat]) => {
    const [fault] = faultsOf(id);
    if (!seat.button || !fault || !state.members.has(id)) return null;
    const name = `${fault.label} ${cast.nameOf(id)}`;
    const isCompact = seat.button === seat.box;
    return button(!isCompact && [icon(fault.icon), h("span", null, fault.label)], fault.press,
      { "class": isCompact ? "cell" : "fault", "vars": at(seat.button),
        "key": id, "disabled": fault.disabled, "aria-label": name, "title": name });
  });

/**
 * Draws a button over each target of a guess.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Guess} guess
 * @param {(choice: number) => void} choose
 */
export const guessButtons = (t, moment, { targets, labels }, choose) => targets.map((target, i) => {
  const box = targetOf(moment, target);
  return box && button(null, () => choose(i), { "class": "target", "vars": at(box),
    "aria-label": t("stage.guess", { choice: labels[i] }) });
});

/**
 * Draws a button over each cell. They are one stop for Tab, and the arrow keys go between them.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Frame["selected"]} selected
 * @param {NonNullable<Frame["onSelect"]>} onSelect
 */
export function cellButtons(t, moment, selected, onSelect) {
  const cells = moment.logs.flatMap((log) => moment.columns.shown.flatMap((column, slot) => {
    const copy = copyAt(log, column);
    return copy ? { log, copy, box: moment.cellBox(log.row, slot) } : [];
  }));
  const stop = cells.find(({ copy }) => copy.id === selected?.copy) ?? cells[0];
  /** @param {any} event */
  const onkeydown = (event) => {
    const step = ARROWS[event.key];
    if (!step) return;
    event.preventDefault();
    event.target[step < 0 ? "previousElementSibling" : "nextElementSibling"]?.focus();
  };
  return cells.length > 0 && h("div", { "role": "toolbar", "aria-label": t("stage.records"),
    onkeydown }, cells.map((each) => {
    const { log, copy, box } = each;
    const { value, word: standing, outcome, marker } = cellOf(t, moment, copy);
    const word = [standing, marker && t("stage.say.marker"),
      outcome && t(`stage.say.outcome.${outcome}`)].filter(Boolean).join(", ");
    const isSelected = copy.id === selected?.copy;
    const name = t("stage.record", { value, offset: copy.offset,
      log: moment.layout.rows.length > 1 && !moment.layout.isCluster ? log.replica.partition
        : moment.cast.nameOf(log.row.broker) });
    const selection = { record: copy.record, copy: copy.id };
    return button(null, () => onSelect(isSelected ? null : selection), {
      "class": "cell", "vars": at({ ...box, y: box.y - 3, h: box.h + 6 }),
      "tabindex": each === stop ? 0 : -1, "aria-pressed": isSelected,
      "aria-label": word ? `${name}, ${word}` : name });
  }));
}

/**
 * Draws the buttons that page through a log that does not fit, at the ends of the axis.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {(first: number) => void} show
 */
export function pageButtons(t, { layout, columns }, show) {
  const { start, slots, pitch, axis } = layout;
  const { first, hasLater } = columns;
  if (first === 0 && !hasLater) return null;
  return [-1, 1].map((step) => button(icon(step < 0 ? "back" : "next", 14),
    () => show(Math.max(first + step * Math.max(slots - 1, 1), 0)), {
      "class": "page", "disabled": step < 0 ? first === 0 : !hasLater,
      "aria-label": t(step < 0 ? "stage.page.earlier" : "stage.page.later"),
      "vars": at({ x: clamp(start + (step < 0 ? 0 : slots * pitch) - 12, 0, layout.width - 24),
        y: Math.max(axis - 14, 0), w: 24, h: 24 }),
    }));
}

/**
 * Makes the overview a button that brings the consumer into view.
 * @type {(t: Translate, moment: Moment, box: Box, show: (first: number) => void) => Child}
 */
export function overviewButton(t, { place, columns, cast }, box, show) {
  const name = place && t("stage.overview.show", { name: cast.nameOf(place.actor) });
  return place && button(null, () => show(columns.indexOf(Number(place.position) - 1)),
    { "class": "cell", "vars": at(box), "aria-label": name, "title": name });
}

/**
 * Names each set of partitions that the stage can show at once.
 * @param {Moment} moment
 */
const pagesOf = ({ cast: { partitions }, layout: { pageSize } }) =>
  Array.from({ length: Math.ceil(partitions.length / pageSize) }, (_, i) => {
    const names = partitions.slice(i * pageSize, (i + 1) * pageSize);
    return [...new Set([names[0], names.at(-1)])].join(" … ");
  });

/**
 * Draws the menu of partitions, if they do not all fit.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {(page: number) => void} show
 */
export function partitionMenu(t, moment, show) {
  const options = pagesOf(moment).map((name, i) => [`${i}`, name]);
  return options.length > 1 && h("div", { class: "partitions" },
    select(t("stage.partition"), `${moment.page}`, options, (value) => show(Number(value))));
}

/**
 * Says what that menu would, in a picture that has none.
 * @param {Translate} t
 * @param {Moment} moment
 */
export function partitionCaption(t, moment) {
  const [pages, { page, layout }] = [pagesOf(moment), moment];
  return pages.length > 1
    && label(`${t("stage.partition")} ${pages[page]} (${page + 1}/${pages.length})`, 12, 24,
      { anchor: "start", size: 14, max: layout.width - 24 });
}
