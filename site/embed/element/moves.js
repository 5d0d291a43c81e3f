// An element's next(), back() and seek(). They answer at once, because a key that the element does
// not use must still reach the page.

/** @import { View, Walk } from "../../ui/types.js" */
/** @import { Component } from "./component.js" */

/** @typedef {(walk: Walk) => boolean} Move reports whether there was anywhere to go */

export class Moves {
  /** @param {Component} component */
  constructor(component) {
    this.component = component;
    /** @private @type {Move[]} those made before the steps were known */
    this.waiting = [];
    /** @private @type {View | null | undefined} the last that was asked to load its steps */
    this.opened = undefined;
  }

  /** The view's input has changed, so the next move loads its steps again. */
  forget() {
    this.opened = undefined;
  }

  next() {
    return this.make(({ hasNext, next }) => {
      if (hasNext) next();
      return hasNext;
    });
  }

  back() {
    return this.make(({ step, seek }) => {
      if (step > 0) seek(step - 1);
      return step > 0;
    }, this.waiting.length > 0);
  }

  /** @param {number} step */
  seek(step) {
    if (typeof step !== "number" || !(step >= 0) || Math.floor(step) !== step) {
      throw new RangeError(`seek: the step must be a whole number from 0, not ${step}`);
    }
    this.make(({ count, seek }) => {
      seek(Math.min(step, count));
      return true;
    });
  }

  /**
   * @private
   * @param {Move} move
   */
  make(move, mayWait = true) {
    const { waiting, component: { view, host } } = this;
    if (!host.isConnected) return false;
    if (waiting.length === 0) {
      const walk = view?.walk();
      if (walk) return move(walk);
      if (!mayWait || this.opened === view) return false;
      void this.open();
    }
    waiting.push(move);
    return true;
  }

  /** @private */
  async open() {
    const { component } = this;
    await (component.running ?? component.requestView());
    const { view } = component;
    if (!view?.walk()) await view?.open();
    await component.running; // which may have taken the place of that run
    this.opened = view;
    for (const move of this.waiting.splice(0)) {
      const walk = view === component.view && view?.walk();
      if (walk) move(walk);
    }
  }
}
