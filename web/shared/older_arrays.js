/** Adds the methods of arrays that older browsers lack. */

/**
 * @param {object} target
 * @param {Record<string, (this: any, ...given: any[]) => any>} methods
 */
export function add(target, methods) {
  for (const name in methods) {
    if (name in target) continue;
    const value = methods[name];
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
  }
}

// Chrome 110, Firefox 115, Safari 16.
add(Array.prototype, {
  at(nth) {
    return this[nth < 0 ? this.length + nth : nth];
  },
  findLast(is) {
    return this[this.findLastIndex(is)];
  },
  findLastIndex(is) {
    let nth = this.length - 1;
    while (nth >= 0 && !is(this[nth], nth, this)) nth -= 1;
    return nth;
  },
  toReversed() {
    return [...this].reverse();
  },
});
