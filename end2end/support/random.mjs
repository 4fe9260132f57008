/**
 * Returns a function that gives the same integers below a limit for the same seed.
 * @param {number} seed
 */
export function randomIntegers(seed) {
  let state = seed;
  return (/** @type {number} */ limit) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor(state / 2 ** 32 * limit);
  };
}
