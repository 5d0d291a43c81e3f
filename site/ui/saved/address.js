// Which page and which element a piece of work belongs to.

import { checksum } from "../base/checksum.js";

/**
 * @typedef {object} Address
 * @property {string} path of the page: the course's name for it, or else its `pagePath`
 * @property {string} id of the element, or ""
 * @property {string} route of a router that keeps its pages in the fragment, or ""
 * @property {string} [place] of an element without an id, whose key changes with its lesson
 * @property {boolean} [adoptsUnnamed] work that was saved on its lesson without an id is its own
 * @property {boolean} isCourse
 */

/** What a host or a router may add to the path of a page, or take from it. */
const ENDINGS = ["/index.html", "/index.htm", "/index", ".html", ".htm", "/", ""];

/**
 * Returns the one path under which a page saves, however its URL spells it. That path ends in a
 * slash, which keeps it apart from the pages of a course on the same origin.
 * @param {string} pathname
 */
export function pagePath(pathname) {
  const ending = ENDINGS.find((each) => pathname.endsWith(each)) ?? "";
  return `${pathname.slice(0, pathname.length - ending.length)}/`;
}

/**
 * Returns the other spellings of a `pagePath`. Up to format version 8, each had its own work.
 * @param {string} path
 */
export const otherSpellings = (path) => ENDINGS.map((ending) => path.slice(0, -1) + ending)
  .filter((spelling) => spelling !== path && pagePath(spelling) === path);

/**
 * @param {Element} host
 * @param {{ scope: string } | null} course
 * @returns {Address}
 */
export function addressOf(host, course) {
  const { id } = host;
  if (course) return { id, path: course.scope, route: "", isCourse: true };
  const route = /^#!?\/[^?#]*/.exec(location.hash)?.[0] ?? "";
  const address = { id, path: pagePath(location.pathname), route, isCourse: false };
  const unnamed = [...document.querySelectorAll(`${host.localName}:not([id])`)];
  // While the page has an element without an id, such work may be that element's.
  if (id) return { ...address, adoptsUnnamed: unnamed.length === 0 };
  const index = unnamed.indexOf(host);
  // One page in a frame may show any lesson, so a place there says nothing.
  if (index < 0 || window.parent !== window) return address;
  return { ...address, place: checksum(`${index} ${location.search} ${route}`) };
}
