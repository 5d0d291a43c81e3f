// The Watch tab of a demo or a quote: it plays one section at a time, above that section's lines.

import { h } from "../base/dom.js";
import { LAYOUTS } from "../base/layouts.js";
import { LessonFrame } from "../widget/lesson-frame.js";
import { Player } from "../player/player.js";
import { tool } from "../player/transport.js";
import { storyWalk } from "../present/walks.js";

/** @import { DemoResult, Story } from "../../embed/klog.mjs" */
/** @import { Child } from "../base/dom.js" */
/** @import { FrameContext } from "../widget/lesson-frame.js" */
/** @import { Translate, Walk } from "../types.js" */

/**
 * A section in which something happens on the stage.
 * @typedef {object} Scene
 * @property {string} id
 * @property {string} title
 * @property {number} step the step of the story that plays it
 */

/**
 * Gives a section's change of log a step of its own, so that the section opens on its own log.
 * @param {DemoResult} result
 * @returns {{ story: Story, scenes: Scene[] }}
 */
function scenesOf(result) {
  const story = /** @type {Story} */ (result.story);
  /** @type {Story["steps"]} */
  const steps = [];
  const scenes = result.sections.flatMap(({ id, title }, i) => {
    const events = story.steps[i] ?? [];
    const setup = events[0]?.kind === "setup" ? 1 : 0;
    steps.push(events.slice(0, setup), events.slice(setup));
    return events.length > setup ? { id, title, step: steps.length - 1 } : [];
  });
  return { story: { ...story, steps }, scenes };
}

export class Watch {
  /**
   * @param {Translate} t
   * @param {FrameContext} context
   * @param {string[] | null} only the ids of the sections to offer; null for all
   */
  constructor(t, context, only) {
    this.t = t;
    this.only = only;
    this.player = new Player(t, { onMove: context.update, layout: LAYOUTS.lesson });
    this.frame = new LessonFrame(t, context);
    /** @type {Scene[] | null} null without a run; some flags leave a section out */
    this.scenes = null;
    /** @private the id of the section that the reader has chosen */
    this.chosen = "";
  }

  /** @private */
  get scene() {
    return this.scenes?.find(({ id }) => id === this.chosen) ?? this.scenes?.[0];
  }

  /** @private The steps of all the sections. */
  get wholeRange() {
    const steps = this.scenes?.map(({ step }) => step) ?? [];
    return [steps[0] ?? 0, (steps.at(-1) ?? -1) + 1];
  }

  /**
   * Shows the start of the chosen section of a run.
   * @param {DemoResult | null} result with its story
   */
  load(result) {
    this.player.pause();
    this.scenes = null;
    if (!result) return;
    const { story, scenes } = scenesOf(result);
    this.scenes = scenes.filter(({ id }) => this.only?.includes(id) ?? true);
    this.player.load(story);
    this.player.seek(this.scene?.step ?? 0);
  }

  /** @param {string} id of a section; "" for the first */
  choose(id) {
    this.chosen = id;
    this.player.seek(this.scene?.step ?? 0);
  }

  /** Plays the chosen section from its start. */
  play() {
    const { player, scene } = this;
    if (!scene) return;
    player.seek(scene.step);
    player.playTo(player.playhead.positionOf(scene.step + 1));
  }

  /**
   * Returns the steps of all the sections, for a clicker. A section is too long for one press, so
   * each event that is not routine ends a step.
   * @param {() => void} onMove
   * @returns {Walk | null}
   */
  walk(onMove) {
    const { player, scenes } = this;
    if (!scenes) return null;
    const sceneAt = (/** @type {number} */ step) => scenes.find((scene) => scene.step >= step);
    const [first = 0, last = 0] = this.wholeRange.map((step) => player.playhead.positionOf(step));
    const walk = storyWalk(player, ({ step }) => sceneAt(step)?.title, ({ weight }) => weight > 0,
      { first, last });
    const follow = () => {
      const { beats, target } = player.playhead;
      this.chosen = sceneAt(beats[target - 1]?.event.step ?? 0)?.id ?? "";
      onMove();
    };
    return {
      ...walk,
      next() {
        walk.next();
        follow();
      },
      seek(step) {
        walk.seek(step);
        follow();
      },
    };
  }

  /** @param {(id: string) => Child} linesView draws the lines of a section */
  view(linesView) {
    const { t, player, scene } = this;
    if (!scene) return h("p", { class: "note demo-note" }, t("demo.no-section"));
    player.setLayout(LAYOUTS.lesson);
    const tools = () => h("div", { class: "extras" }, player.surfaces.tools.view());
    const boxes = this.frame.view(player, { range: [scene.step, scene.step + 1] }, { tools });
    return h("div", { class: "watch lesson" }, this.headView(scene), boxes.scene, boxes.transport,
      linesView(scene.id));
  }

  /**
   * The picture of a slide, whose steps go through all the sections.
   * @param {{ empty: Child, poster: Child }} placeholders
   */
  slideView(placeholders) {
    this.player.setLayout(LAYOUTS.slide);
    return this.player.view({ ...placeholders, range: this.wholeRange });
  }

  /**
   * @private
   * @param {Scene} scene
   */
  headView(scene) {
    const { t } = this;
    const scenes = this.scenes ?? [];
    const at = scenes.indexOf(scene);
    /** @type {(name: "back" | "next", target: Scene | undefined) => Child} */
    const arrow = (name, target) => {
      const label = t(`demo.section.${name}`);
      const open = () => {
        this.choose(target?.id ?? "");
        this.play();
      };
      return scenes.length > 1
        && tool(name, label, open, { class: "tool turns", title: label, disabled: !target });
    };
    const place = scenes.length > 1 && t("demo.section.place", { n: at + 1, of: scenes.length });
    return h("div", { class: "watch-head" },
      arrow("back", scenes[at - 1]), arrow("next", scenes[at + 1]),
      h("p", { "aria-live": "polite" }, h("b", null, scene.title), " ", h("small", null, place)),
      tool("restart", t("demo.play-again"), () => this.play(), { class: "tool again" }));
  }
}
