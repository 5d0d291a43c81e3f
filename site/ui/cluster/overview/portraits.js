// A lesson's clients: a round portrait and a few words each, and a pile for a producer.

import { h } from "../../base/dom.js";
import { curve, detour, middleOf, rightOf } from "../../stage/geometry.js";
import { glyph, label, rect } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";
import { drawPile, pileOf, pileWords } from "./pile.js";
import { memberWords, membersOf, rateText } from "./words.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Canvas } from "../../stage/canvas.js" */
/** @import { Box, Point } from "../../stage/geometry.js" */
/** @import { Portrait } from "./lesson-layout.js" */
/** @import { Scene } from "./overview.js" */
/** @import { Pile } from "./pile.js" */

const NAME_SIZE = 15;
const LINE_HEIGHT = 17;
/** The least lag that fills a bar, so that a small one looks small. */
const MIN_LAG_SCALE = 30;

/**
 * Draws a line of a portrait's words. Line 0 is its name.
 * @param {Portrait} portrait
 * @param {number} line
 * @param {string | string[]} text
 * @param {Parameters<typeof label>[3]} style
 */
function lineView({ words, anchor }, line, text, style) {
  const x = words.x + { start: 0, middle: words.w / 2, end: words.w }[anchor];
  return label(text, x, words.y + 9 + line * LINE_HEIGHT, { anchor, max: words.w, ...style });
}

/** @type {(scene: Scene, id: string, portrait: Portrait, nameWidth: number) => Child} */
function faceView({ cast, icons }, id, portrait, nameWidth) {
  const { disc } = portrait;
  const name = cast.fit(cast.nameOf(id), nameWidth, NAME_SIZE);
  return [
    rect(disc, disc.w / 2, "sheet", "hair"),
    glyph(cast.iconOf(id, icons), disc.x + disc.w / 2, middleOf(disc), disc.w * 0.64, "indigo"),
    lineView(portrait, 0, name, { size: NAME_SIZE, weight: 700, max: nameWidth }),
  ];
}

/**
 * Returns what matters most about a producer: its error, how its wait ended, or else its rate.
 * @param {Scene} scene
 * @param {string} id
 * @param {Pile} pile
 */
function producerStatus({ t, state }, id, pile) {
  const { lastError, rate } = state.senders.get(id) ?? {};
  if (state.actors.get(id)?.up === false) {
    return { forms: [t("stage.status.killed")], colour: "cut", weight: 700 };
  }
  if (lastError) {
    const forms = [lastError, lastError.replace(/Exception$/, "")];
    return { forms, colour: "differs", weight: 400 };
  }
  if (pile.isAcknowledged) {
    const key = pile.total === 1 ? "acked" : "all-acked";
    const text = t(`cluster.overview.pile.${key}`, { n: pile.total });
    return { forms: [text], colour: "same", weight: 700 };
  }
  const text = rate ? t("cluster.overview.sending", { rate: rateText(t, rate) }) : "";
  return { forms: [text], colour: "soft", weight: 400 };
}

/** @type {(scene: Scene, id: string, portrait: Portrait, pile: Pile, room: Box) => Child} */
function producerView(scene, id, portrait, pile, room) {
  const { t, cast, layout } = scene;
  const { words } = portrait;
  const { forms, ...style } = producerStatus(scene, id, pile);
  const { amount, verb } = pileWords(scene, id, pile);
  const { view, reach } = drawPile(scene, pile, room);
  if (layout.isWide) {
    const x = room.x + room.w / 2;
    const top = room.y + room.h - reach;
    return [faceView(scene, id, portrait, words.w), view,
      lineView(portrait, 1, t("stage.role.producer"), { colour: "soft" }),
      lineView(portrait, 2, forms, style),
      pile.total > 0 && [label(amount, x, top - 28, { size: 14, weight: 700, max: words.w }),
        label(verb, x, top - 11, { colour: "soft", max: words.w })]];
  }
  const hasPile = pile.total > 0;
  // The name gives way only to the pile's count.
  const reserved = hasPile ? measure(`${pile.total}`) + 8 : 0;
  const nameWidth = Math.min(measure(cast.nameOf(id), NAME_SIZE, 700), words.w - reserved);
  const rest = Math.max(words.w - nameWidth - 8, 0);
  const beside = hasPile ? [`${amount} ${verb}`, `${pile.total} ${verb}`, `${pile.total}`]
    : [t("stage.role.producer"), ""];
  return [faceView(scene, id, portrait, nameWidth), view,
    label(beside, words.x + nameWidth + 8, words.y + 10,
      { anchor: "start", colour: hasPile ? "ink" : "soft", max: rest }),
    lineView(portrait, hasPile ? 3 : 1, forms, style)];
}

/**
 * Returns the two lines under a consumer's name, and how full its bar of lag is. Its rate and its
 * lag would distract from a story in which it always keeps up. A pile of the lag replaces the bar.
 * @param {Scene} scene
 * @param {string} id
 */
function consumerWords(scene, id) {
  const { t, state, runs, isKafka } = scene;
  const { status, colour } = memberWords(scene, id);
  const isWell = colour === "ink";
  const showsLag = !isKafka || runs.some(({ history }) => history.hasRisingLag);
  const { rate, lag = 0 } = state.members.get(id) ?? {};
  const scale = Math.max(MIN_LAG_SCALE, ...runs.map(({ history }) => history.highestLag));
  const pace = rateText(t, rate);
  return {
    role: showsLag && rate ? [t("cluster.overview.handling", { rate: pace }), pace]
      : t("stage.role.consumer"),
    status: isWell && !showsLag ? "" : status,
    lagPart: showsLag && !scene.layout.lag ? Number(lag) / scale : 0,
    look: isWell ? { colour: "soft" } : { colour, weight: 700 },
  };
}

/** @type {(portrait: Portrait, part: number, colour: string) => Child} */
function lagBarView({ words }, part, colour) {
  const track = { x: words.x + 4, y: words.y + 3 * LINE_HEIGHT + 2, w: words.w - 8, h: 9 };
  return [rect(track, 3, "sheet", "hair"), rect({ ...track, w: track.w * part }, 3, colour)];
}

/**
 * @param {Scene} scene
 * @param {Canvas} canvas keeps each portrait until what it shows changes
 */
export function portraitsView(scene, canvas) {
  const { cast, state, layout, scales } = scene;
  const present = [...cast.groups.keys()].flatMap((group) => membersOf(scene, group));
  return [...layout.portraits].map(([id, portrait]) => {
    /** @type {(inputs: unknown[], draw: () => Child) => Child} */
    const keep = (inputs, draw) => canvas.keep(id, [portrait, JSON.stringify(inputs)],
      () => h("g", { "data-actor": id }, draw()));
    const room = portrait.pile;
    if (room) {
      const pile = pileOf(scene, id);
      return keep([pile, scales.pile, state.senders.get(id), state.actors.get(id)?.up],
        () => producerView(scene, id, portrait, pile, room));
    }
    if (!present.includes(id)) return null;
    const words = consumerWords(scene, id);
    return keep([words], () => [
      faceView(scene, id, portrait, portrait.words.w),
      lineView(portrait, 1, words.role, { colour: "soft" }),
      lineView(portrait, 2, words.status, words.look),
      words.lagPart > 0 && lagBarView(portrait, words.lagPart, words.look.colour),
    ]);
  });
}

/**
 * Returns the path that records take between a client and a partition's row.
 * @param {Portrait} portrait
 * @param {Box} row
 * @returns {Point[]}
 */
export function portraitWire({ disc, pile, wireX }, row) {
  const isProducer = pile !== undefined;
  const [discY, rowY] = [middleOf(disc), middleOf(row)];
  if (wireX === undefined) {
    return isProducer ? curve([rightOf(disc), discY], [row.x, rowY])
      : curve([rightOf(row), rowY], [disc.x, discY]);
  }
  return isProducer ? detour([disc.x, discY], wireX, [row.x, rowY])
    : detour([rightOf(row), rowY], wireX, [rightOf(disc), discY]);
}
