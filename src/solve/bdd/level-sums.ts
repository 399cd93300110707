/**
 * Sums over ranges of levels: `add` adds to a range, and then each level is read once. It is a segment tree, in which a
 * range is the sum of a few nodes. Differences of running sums would be simpler, but would leave rounding errors where
 * the exact result is 0.
 */
export class LevelSums {
  readonly #levels: number
  readonly #tree: Float64Array

  constructor(levels: number) {
    this.#levels = levels
    this.#tree = new Float64Array(2 * levels)
  }

  /** Adds to levels `from` to `to - 1`. */
  add(from: number, to: number, amount: number): void {
    const tree = this.#tree
    let right = to + this.#levels
    for (let left = from + this.#levels; left < right; left >>= 1) {
      if ((left & 1) === 1) tree[left++] += amount
      if ((right & 1) === 1) tree[--right] += amount
      right >>= 1
    }
  }

  at(level: number): number {
    let sum = 0
    for (let node = level + this.#levels; node >= 1; node >>= 1) sum += this.#tree[node]
    return sum
  }
}
