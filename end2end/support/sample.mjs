// Tests that repeat one behavior across many pages run on a sample. `cargo xtask test --all` runs all of them.

/**
 * Returns the items that `isSampled` accepts, or all of them if ALL is set.
 * @template T
 * @param {T[]} items
 * @param {(item: T, index: number) => boolean} isSampled
 * @returns {T[]}
 */
export function sample(items, isSampled) {
  return process.env.ALL ? items : items.filter(isSampled);
}

/**
 * Returns only the first item, or all of them if ALL is set.
 * @template T
 * @param {T[]} items
 * @returns {T[]}
 */
export function sampleFirst(items) {
  return sample(items, (_, index) => index === 0);
}
