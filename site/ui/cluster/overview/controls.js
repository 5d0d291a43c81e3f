// The overview's other controls: the clients' sliders and buttons, the rows, and a guess's targets.

import { choicesOf } from "../../base/control-table.js";
import { button } from "../../base/controls.js";
import { h } from "../../base/dom.js";
import { at } from "../../stage/canvas.js";
import { rightOf } from "../../stage/geometry.js";
import { icon } from "../../stage/shapes.js";
import { targetOf } from "./emphasis.js";
import { TARGET } from "./layout.js";
import { membersOf, rateText } from "./words.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Guess } from "../../stage/emphasis.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Translate } from "../../types.js" */
/** @import { Control, Controls, Scene } from "./overview.js" */

/** How long a released thumb waits for the story to follow. After a refusal it then goes back. */
const HOLD_MS = 1500;

export class Sliders {
  /**
   * @param {Translate} t
   * @param {() => void} update
   */
  constructor(t, update) {
    this.t = t;
    this.update = update;
    /** @private @type {{ id: string, rate: number } | null} where the reader holds a thumb */
    this.held = null;
  }

  /**
   * @param {Control} control
   * @param {{ id: string, box: Box, word: string, name: string, rate: number | null }} spec
   */
  view(control, { id, box, word, name, rate: actual }) {
    const stops = choicesOf("rate").map(Number);
    const max = stops.length - 1;
    const rate = this.held?.id === id ? this.held.rate : actual;
    const place = rate === null ? max : stops.findLastIndex((stop) => stop <= rate);
    const text = rateText(this.t, rate);
    const hold = (/** @type {Sliders["held"]} */ held) => {
      this.held = held;
      this.update();
    };
    const release = () => {
      const { held } = this;
      setTimeout(() => this.held === held && hold(null), HOLD_MS);
    };
    return h("label", { class: "rate-slider", vars: { ...at(box), part: place / max } },
      h("span", null, word), h("b", null, text),
      h("input", { "type": "range", "min": 0, max, "value": `${place}`,
        "aria-label": `${word} (${name})`, "aria-valuetext": text,
        "aria-disabled": control.disabled, "onpointerup": release, "onpointercancel": release,
        "oninput": (/** @type {any} */ { target }) => hold({ id, rate: stops[target.value] ?? 0 }),
        "onchange": (/** @type {any} */ { target }) => {
          control.press({ rate: `${stops[target.value]}` });
          release();
        } }));
  }
}

/** @type {(scene: Scene, controls: Controls, sliders: Sliders) => Child} */
export const producerControls = ({ t, cast, state, layout }, controls, sliders) =>
  h("div", null, [...layout.producers].map(([id, { slider: box }]) => {
    const name = cast.nameOf(id);
    const control = controls.get("load", { producer: name });
    return box && control && sliders.view(control, { id, box, name,
      word: t("cluster.overview.sends"), rate: state.senders.get(id)?.rate ?? 0 });
  }));

/** @type {(scene: Scene, controls: Controls, sliders: Sliders) => Child} */
export function groupControls(scene, controls, sliders) {
  const { t, cast, state, layout, icons } = scene;
  return h("div", null, [...layout.groups.values()].map(({ name, slider, buttons }) => {
    const newest = membersOf(scene, name).findLast((id) => state.actors.get(id)?.up);
    const id = newest ?? cast.groups.get(name)?.findLast((each) => state.actors.has(each)) ?? "";
    const member = name ? cast.nameOf(id) : "";
    const kind = cast.iconOf(cast.groups.get(name)?.[0] ?? "", icons) === "bowl" ? "kitchen"
      : "consumer";
    const [rate, add] = [controls.get("rate", { member }), controls.get("add-member", { member })];
    const leave = name !== "" && controls.get("leave", { member });
    const removes = t("cluster.overview.remove", { name: member });
    const adds = t(`cluster.overview.add.${kind}`);
    return [
      slider && rate && sliders.view(rate, { id: name, box: slider, name,
        word: t(`cluster.overview.each.${kind}`), rate: state.members.get(id)?.rate ?? null }),
      buttons && add && button([icon("plus", 16), adds], () => add.press(), {
        "class": "fault wide", "disabled": add.disabled,
        "aria-label": layout.groups.size > 1 ? `${adds} (${name})` : adds,
        "vars": at({ ...buttons, w: buttons.w - (leave ? TARGET : 0) }) }),
      buttons && leave && button(icon("minus", 20), () => leave.press(),
        { "class": "fault", "disabled": !newest || leave.disabled,
          "aria-label": removes, "title": removes,
          "vars": at({ ...buttons, x: rightOf(buttons) - TARGET, w: TARGET }) }),
    ];
  }));
}

/**
 * Makes each row a button, or each band of thin rows. The band that is enlarged keeps its button,
 * and with it the focus, as the way back.
 * @param {Scene} scene
 * @param {(partition: string) => void} open
 * @param {(band: number | null) => void} enlarge
 */
export function rowControls({ t, cast, state, rows, bands, back }, open, enlarge) {
  const all = t("cluster.overview.all", { n: cast.partitions.length });
  return h("div", null, bands.map(({ ids, box }, i) => back
    ? rows.has(ids[0] ?? "") && button([icon("back", 16), t("cluster.overview.all.short")],
      () => enlarge(null), { "class": "fault", "vars": at(back), "aria-label": all })
    : button(null, () => enlarge(i), { "class": "cell", "vars": at(box), "aria-label":
      t("cluster.overview.enlarge", { list: ids.map((id) => cast.labelOf(id)).join(", ") }) })),
  (back || bands.length === 0) && [...rows].map(([id, box]) => state.partitions.has(id)
    && button(null, () => open(id), { "class": "cell", "vars": at(box), "data-partition": id,
      "isSingle": true, "aria-label": t("cluster.overview.open", { name: cast.labelOf(id) }) })));
}

/** @type {(scene: Scene, guess: Guess) => Child} */
export const guessControls = (scene, { targets, labels, choose }) =>
  h("div", null, choose && targets.map((target, i) => {
    const box = targetOf(scene, target);
    return box && button(null, () => choose(i), { "class": "target",
      "vars": { ...at(box), r: "10px" },
      "aria-label": scene.t("stage.guess", { choice: labels[i] }) });
  }));
