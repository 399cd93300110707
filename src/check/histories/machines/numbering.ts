/** An estimate for an entry of a map with its place in an array. */
const ENTRY_BYTES = 80
/** The memory limit keeps all numbers below this, so a pair fits into a double. */
const RADIX = 2 ** 26

/** Numbers values from 0. Equal values get the same number, so states are compared exactly and in constant time. */
export class Numbering<T extends string | number | bigint> {
  readonly values: T[] = []
  bytes = 0
  private readonly numbers = new Map<T, number>()

  of(value: T): number {
    const known = this.numbers.get(value)
    if (known !== undefined) return known
    this.numbers.set(value, this.values.length)
    this.bytes += ENTRY_BYTES + (typeof value === 'string' ? 2 * value.length : 0)
    return this.values.push(value) - 1
  }
}

/** Numbers arrays of one length. They are binary trees that share equal branches. The array of zeros has the number 0. */
export class Arrays {
  private readonly nodes = new Numbering<number>()
  private readonly height: number

  constructor(length: number) {
    this.height = 32 - Math.clz32(Math.max(1, length) - 1)
    this.nodes.of(0)
  }

  get bytes(): number {
    return this.nodes.bytes
  }

  get(array: number, index: number): number {
    let node = array
    for (let level = this.height - 1; level >= 0; level--) node = this.child(node, (index >> level) & 1)
    return node
  }

  with(array: number, index: number, value: number, level = this.height - 1): number {
    if (level < 0) return value
    const side = (index >> level) & 1
    const changed = this.with(this.child(array, side), index, value, level - 1)
    const kept = this.child(array, 1 - side)
    return this.nodes.of(side === 0 ? changed * RADIX + kept : kept * RADIX + changed)
  }

  private child(node: number, side: number): number {
    const pair = this.nodes.values[node]
    const left = Math.floor(pair / RADIX)
    return side === 0 ? left : (pair - left * RADIX) | 0
  }
}
