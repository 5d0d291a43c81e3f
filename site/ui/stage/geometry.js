// Points, boxes and paths.

/** @typedef {[x: number, y: number]} Point */
/** @typedef {{ x: number, y: number, w: number, h: number }} Box */

/** @type {(value: number, low: number, high: number) => number} */
export const clamp = (value, low, high) => Math.max(low, Math.min(high, value));
/** @type {(from: number, to: number, part: number) => number} */
export const mix = (from, to, part) => from + (to - from) * part;
/** @type {(part: number) => number} */
export const ease = (part) => part * part * (3 - 2 * part);
/** @type {(a: Point, b: Point, part: number) => Point} */
export const between = (a, b, part) => [mix(a[0], b[0], part), mix(a[1], b[1], part)];
/** @type {(a: Point, b: Point) => number} */
export const distance = (a, b) => Math.hypot(a[0] - b[0], a[1] - b[1]);
/** @type {(centre: Point, w: number, h: number) => Box} */
export const around = ([x, y], w, h) => ({ x: x - w / 2, y: y - h / 2, w, h });
/** @type {(box: Box, by: number) => Box} */
export const grow = ({ x, y, w, h }, by) =>
  ({ x: x - by, y: y - by, w: w + 2 * by, h: h + 2 * by });
/** @type {(box: Box) => number} */
export const rightOf = ({ x, w }) => x + w;
/** @type {(box: { y: number, h: number }) => number} */
export const middleOf = ({ y, h }) => y + h / 2;
/** @type {(a: Box, b: Box) => boolean} */
export const overlap = (a, b) =>
  a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;

/** @type {(count: number, at: (part: number) => Point) => Point[]} */
const sample = (count, at) => Array.from({ length: count + 1 }, (_, i) => at(i / count));

/**
 * Returns a path that leaves and arrives horizontally.
 * @param {Point} from
 * @param {Point} to
 */
export const curve = (from, to) => sample(16, (part) =>
  [mix(from[0], to[0], 1.5 * part * (1 - part) + part ** 3), mix(from[1], to[1], ease(part))]);

/**
 * Returns a path through points, with rounded corners.
 * @param {...Point} points
 */
export const elbow = (...points) => points.flatMap((corner, i) => {
  const [before, after] = [points[i - 1], points[i + 1]];
  if (!before || !after) return [corner];
  const towards = (/** @type {Point} */ other) =>
    between(corner, other, Math.min(0.5, 12 / distance(corner, other)));
  return sample(4, (part) => between(between(towards(before), corner, part),
    between(corner, towards(after), part), part));
});

/**
 * Returns a path by way of the vertical line at x.
 * @type {(from: Point, x: number, to: Point) => Point[]}
 */
export const detour = (from, x, to) => elbow(from, [x, from[1]], [x, to[1]], to);

/** @param {Point[]} path */
export const lengthOf = (path) =>
  path.reduce((sum, point, i) => sum + distance(path[i - 1] ?? point, point), 0);

/**
 * Returns the point at a part of a path's length.
 * @param {Point[]} path not empty
 * @param {number} part from 0 to 1
 */
export function along(path, part) {
  let left = lengthOf(path) * part;
  let from = /** @type {Point} */ (path[0]);
  for (const to of path) {
    const length = distance(from, to);
    if (length > 0 && left <= length) return between(from, to, left / length);
    left -= length;
    from = to;
  }
  return from;
}

/**
 * Returns points along a path, about a step apart.
 * @param {Point[]} path
 * @param {number} step
 */
export const resample = (path, step) => path.flatMap((to, i) => {
  const from = path[i - 1];
  return from ? sample(Math.ceil(distance(from, to) / step) || 1,
    (part) => between(from, to, part)).slice(1) : [to];
});
