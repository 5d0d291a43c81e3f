// Every key in local storage. Released keys must keep opening.

/**
 * The answers and the solved lessons of one copy of the course.
 * @param {string} root its path on its origin
 */
export const progressKey = (root) => `kaen-log ${root}`;

/**
 * The start of the keys of a page's elements, or those of all pages in a folder.
 * @param {string} path
 */
export const elementsPrefix = (path) => `kaen-log playground ${path}`;

/**
 * The reader's script in an element. The element's other keys begin with this one.
 * @type {(path: string, name: string) => string}
 */
export const elementKey = (path, name) => `${elementsPrefix(path)} ${name}`;

/** @type {(path: string, place: string) => string} the key of the last script saved at a place */
export const placeKey = (path, place) => `${elementsPrefix(path)} #${place}`;

/** @type {(element: string) => string} set once its work has gone to an element with an id */
export const adoptedKey = (element) => `${element} adopted`;

/** @type {(element: string, mode: string) => string} the playground page's script for a mode */
export const modeKey = (element, mode) => `${element} ${mode}`;

/** @type {(element: string) => string} the mode in which the playground page's script was left */
export const lastModeKey = (element) => `${element} mode`;

/** @type {(script: string) => string} "VERSION ROUTE" of the lesson that a script belongs to */
export const stampKey = (script) => `${script} for`;

/** @type {(script: string, version: string) => string} the script for another version */
export const versionKey = (script, version) => `${script} ${version}`;

/** @type {(key: string) => string} a list of the values that were set aside */
export const othersKey = (key) => `${key} others`;

/** @type {(element: string, version: string) => string} */
export const helpKey = (element, version) => `${element} help ${version}`;

/** @type {(element: string, version: string) => string} */
export const attemptKey = (element, version) => `${element} incident ${version}`;

/** @type {(element: string) => string} a level's last program that the judge could not break */
export const heldKey = (element) => `${element} held`;

/** @type {(element: string, id: string) => string} */
export const guessKey = (element, id) => `${element} guess ${id}`;

/** @type {(name: string, root?: string) => string} without a root, the whole origin shares it */
export const preferenceKey = (name, root) => root ? `kaen-log ${name} ${root}` : `kaen-log ${name}`;

/** Written and removed at once, as a message to the other tabs and frames. */
export const LOADED_KEY = "kaen-log loaded";
