// The layouts of an element, and the one place that chooses among them. A widget reads `frame`
// to arrange its parts. All other code reads only the traits.

/**
 * @typedef {object} Layout
 * @property {"embed" | "lesson" | "slide" | "window"} frame how the widget arranges its parts
 * @property {boolean} isSimplified the picture leaves out what the story is not about
 * @property {boolean} hasCaptions an author's notes are the sentence under the picture
 * @property {boolean} defersControls a story's transport and slider show only once they are of use
 * @property {boolean} isFitted it fills a box of a fixed height, and shows one step at a time
 * @property {"full" | "compact" | "row"} transport in Kafka mode: all charts, one chart,
 *   or one row whose details are behind "Timeline"
 */

/** @type {Layout} */
const EMBED = { frame: "embed", isSimplified: false, hasCaptions: false, defersControls: false,
  isFitted: false, transport: "full" };
/** @type {Layout} */
const LESSON =
  { ...EMBED, frame: "lesson", isSimplified: true, hasCaptions: true, transport: "row" };

/** @satisfies {Record<string, Layout>} */
export const LAYOUTS = {
  embed: EMBED,
  embedWithSteps: { ...EMBED, transport: "compact" },
  course: { ...LESSON, defersControls: true },
  lesson: LESSON,
  slide: { ...EMBED, frame: "slide", isFitted: true, transport: "compact" },
  window: { ...EMBED, frame: "window" },
};

/**
 * Returns where the course has put an element, such as "pinned" or "window"; "" in an embed.
 * @param {HTMLElement} host
 */
export const placementOf = (host) => host.dataset.layout ?? "";

/**
 * Returns the layout that an element's attributes ask for. Going full screen changes them.
 * @param {HTMLElement & { present: boolean, layout?: string }} host
 * @param {{ hasStage?: boolean, hasSteps?: boolean }} [content]
 * @returns {Layout}
 */
export function chooseLayout(host, { hasStage = true, hasSteps = false } = {}) {
  const placement = placementOf(host);
  if (!hasStage) return LAYOUTS.embed;
  if (host.present) return LAYOUTS.slide;
  if (placement === "window") return LAYOUTS.window;
  if (placement !== "") return LAYOUTS.course;
  if (host.layout === "lesson") return LAYOUTS.lesson;
  return hasSteps ? LAYOUTS.embedWithSteps : LAYOUTS.embed;
}
