// The pictures of the course's guides, as the lesson layout draws them, without a browser.

import { after } from "node:test";

import { parseElement } from "../../cli/read/html.js";
import { choosePicture, shapeOf } from "../../ui/cluster/choice.js";
import { Overview } from "../../ui/cluster/overview/overview.js";
import { ClockPlayhead } from "../../ui/cluster/playhead.js";
import { Records } from "../../ui/cluster/records.js";
import { rangeOf } from "../../ui/guide/plan.js";
import { Slider } from "../../ui/guide/slider.js";
import { translator } from "../../ui/base/i18n.js";
import { HEADLINE, keyEventOf } from "../../ui/player/key-event.js";
import { Recording } from "../../ui/player/recording.js";
import { commandsBefore } from "../../ui/session/cue.js";
import { Stage } from "../../ui/stage/stage.js";
import "./controls.js";
import { loadEngine } from "./engine.js";
import "./messages.js";
import { pages } from "./pages.js";
import "./scene.js";

const klog = await loadEngine();
after(() => klog.stop());

/** The controls that share one of a broker's buttons. */
const BROKER_BUTTONS = [["crash", "restart"], ["isolate", "heal"], ["elect"]];

export const guides = pages.flatMap(({ html, lang, file }) =>
  [...html.matchAll(/<klog-playground [^>]*data-guide=/g)].map(({ index }) => {
    const { props } = parseElement(html, index);
    const list = (name) => props[name]?.split(" ") ?? [];
    return { lang, name: `${file}#${props.id}`, plan: JSON.parse(props["data-guide"]),
      views: list("views"), controls: list("controls"),
      icons: Object.fromEntries(list("icons").map((pair) => pair.split("="))) };
  }));

async function record(script, lang) {
  const { story, steps } = await klog.play(script, { lang, story: true });
  return new Recording(story, steps);
}

/** The buttons do nothing, but they take room from the words. */
function buttonsOf({ controls }) {
  const offered = (buttons) => buttons.filter((names) => names.some((n) => controls.includes(n)))
    .map(([name]) => ({ name, label: name, icon: "power" }));
  return {
    faults: (actor) => offered(actor.startsWith("broker") ? BROKER_BUTTONS : [["freeze"]]),
    controls: { get: (name) => controls.includes(name) ? { press() {} } : null },
  };
}

/** Returns the events of some commands, and a function that draws the picture after any of them. */
function shotOf(guide, recording, { from, to, key, open }, peers = []) {
  const { lang, views, icons } = guide;
  const { showsOverview, partition } = choosePicture(shapeOf(recording), { opened: open,
    isTimed: recording.stateAt(0).controllers.size > 0,
    hasAxis: new ClockPlayhead(recording).hasLoad });
  const ClusterPicture = showsOverview ? Overview : Records;
  const Picture = views.includes("cluster") ? ClusterPicture : Stage;
  const picture = new Picture(translator(lang), () => {});
  picture.load(recording, { icons, peers, isSimplified: true, hasBytes: views.includes("batch"),
    hasLag: views.includes("lag") });
  const events = recording.events.slice(recording.startOf(from), recording.startOf(to));
  const frame = { ...buttonsOf(guide), partition, isSimplified: true, isCompact: true, isCalm: true,
    keyEvent: key === HEADLINE ? null : keyEventOf(events, key)?.index };
  const draw = (width, time = recording.startOf(to)) =>
    picture.view({ ...frame, width, time, height: picture.height(width, frame) });
  return { recording, events, draw };
}

/** Returns a shot for each step of a guide. */
export async function stepShots(guide) {
  const { plan, lang } = guide;
  const runs = await Promise.all(plan.tracks.map(({ script }) => record(script, lang)));
  return plan.steps.map(({ track }, i) => shotOf(guide, runs[track], rangeOf(plan, i, track)));
}

/** Returns a shot for each value of a guide's slider, if it has one. */
export async function sliderShots(guide) {
  const { plan: { slider }, lang } = guide;
  if (!slider) return [];
  const { stops } = new Slider(null, slider);
  const runs = await Promise.all(stops.map(({ script }) => record(script, lang)));
  const ends = [runs[0], runs.at(-1)].map(({ story, steps }) => new Recording(story, steps));
  return stops.map(({ value, firstLine }, i) => {
    const range = { ...slider, from: commandsBefore(runs[i], firstLine), to: Infinity };
    return { value, ...shotOf(guide, runs[i], range, ends) };
  });
}
