// Local storage for tests in Node. A Store on it is one tab.

import { ElementWork } from "../../ui/saved/element-work.js";
import { Store } from "../../ui/saved/storage.js";

/** As in a browser, the entries are its own properties. `limit.characters` can be changed. */
export function fakeStorage(entries = {}, limit = { characters: Infinity }) {
  const methods = {
    getItem(key) {
      return this[key] ?? null;
    },
    setItem(key, text) {
      const size = Object.entries({ ...this, [key]: text }).flat().join("").length;
      if (size > limit.characters) throw new DOMException("full", "QuotaExceededError");
      this[key] = text;
    },
    removeItem(key) {
      delete this[key];
    },
  };
  return Object.assign(Object.create(methods), entries);
}

export const tabOn = (storage) => new Store(() => storage);

/** Opens an author's element in a new tab. */
export const workIn = (storage, lesson = {}, address = {}) => new ElementWork(
  { path: "/page", id: "id", route: "", isCourse: false, ...address },
  { script: "", goal: "", controls: [], views: [], ...lesson }, tabOn(storage));
