// Plays the films that the build has recorded (`crates/site-generator/src/films/`). It swaps the parts of a picture and
// moves some of them between their poses, and knows nothing of what they show.
(() => {
  'use strict';

  /**
   * @typedef {{parts: string[]}} Reel the markup of every part
   * @typedef {[duration: number, layers: number[][], poses: number[][][]]} Keyframe
   * @typedef {{frames: Keyframe[], stops: number[]}} Take
   */

  /**
   * Keeps the elements that remain, so that the style sheet's transitions run: the crown falls, the eyes turn.
   * @param {Node} old
   * @param {Node} fresh
   */
  function patch(old, fresh) {
    if (old.isEqualNode(fresh)) return;
    if (!(old instanceof Element && fresh instanceof Element) || old.nodeName !== fresh.nodeName) {
      old.parentNode?.replaceChild(fresh.cloneNode(true), old);
      return;
    }
    for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name)) old.removeAttribute(name);
    for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
    fit(old, [...fresh.childNodes]);
  }

  /**
   * Makes the children of an element equal these, except those that `isKept`.
   * @param {Element} parent
   * @param {Node[]} children
   * @param {(nth: number) => boolean} isKept
   */
  function fit(parent, children, isKept = () => false) {
    while (parent.childNodes.length > children.length) parent.lastChild?.remove();
    children.forEach((child, nth) => {
      if (nth >= parent.childNodes.length) parent.append(child.cloneNode(true));
      else if (!isKept(nth)) patch(parent.childNodes[nth], child);
    });
  }

  /**
   * Moves an element to a fraction of the way along its poses.
   * @param {Element} element
   * @param {number[][]} poses
   * @param {number} fraction
   */
  function move(element, poses, fraction) {
    const position = fraction * (poses.length - 1);
    const nth = Math.min(Math.floor(position), poses.length - 2);
    const pose = poses[nth].map((from, axis) => (from + (poses[nth + 1][axis] - from) * (position - nth)).toFixed(1));
    if (pose.length > 1) element.setAttribute('transform', `translate(${pose.join(' ')})`);
    else element.setAttribute('stroke-dashoffset', pose[0]);
  }

  /**
   * Returns a function that shows a moment of a take, in milliseconds.
   * @param {Element} picture an `<svg>` element with one group for each layer
   * @param {Reel} reel
   */
  function createProjector(picture, reel) {
    const draft = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    /** @type {Node[]} */
    const parsed = [];
    const parse = (/** @type {number} */ part) => {
      if (!parsed[part]) {
        draft.innerHTML = reel.parts[part];
        parsed[part] = draft.childNodes[0];
      }
      return parsed[part];
    };
    /** @type {number[][]} */
    let drawn = [];
    return (/** @type {Take} */ take, /** @type {number} */ time) => {
      let [nth, rest] = [0, time];
      while (nth < take.frames.length - 1 && rest >= take.frames[nth][0]) rest -= take.frames[nth++][0];
      const [duration, layers, poses] = take.frames[nth];
      if (layers !== drawn) {
        layers.forEach((parts, layer) => fit(picture.children[layer], parts.map(parse), slot => drawn[layer]?.[slot] === parts[slot]));
        drawn = layers;
      }
      const moving = picture.querySelector('.moving')?.children ?? [];
      poses.forEach((ofPart, slot) => move(moving[slot], ofPart, Math.min(rest / duration, 1)));
    };
  }

  Object.assign(window, { createProjector });
})();
