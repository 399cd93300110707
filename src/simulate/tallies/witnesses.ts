import { type FaultMask, maskOf, minimalMasks } from './fault-mask.js'

/**
 * Finds at most one minimal set for each fault. For each, it begins with all faults undone, and goes around from the
 * next fault on. A fault stays in place if the predicate allows it. The faults that stay undone are a minimal set,
 * because the predicate is monotone.
 *
 * @param families for each part the sets of faults of which one must be undone to bring it back
 */
export function witnesses(missing: number, families: readonly FaultMask[][], faults: number): FaultMask[] {
  const undone = new Undone(families, missing, faults)
  const found: FaultMask[] = []
  for (let first = 0; first < faults; first++) {
    undone.reset()
    const kept: number[] = []
    for (let i = 1; i <= faults; i++) {
      const fault = (first + i) % faults
      if (!undone.leave(fault)) kept.push(fault)
    }
    found.push(maskOf(kept, (faults + 31) >>> 5))
  }
  return minimalMasks(found)
}

/** The faults that are undone, and the number of parts that this brings back. Sets are numbered over all parts. */
class Undone {
  private readonly missing: number
  private readonly partOf: number[] = []
  private readonly setsWith: number[][]
  private readonly setCounts: readonly number[]
  /** For each set, the number of its faults that are in place. */
  private readonly inPlace: number[]
  /** For each part, the number of its sets that are fully undone. */
  private readonly ways: number[]
  private back: number

  constructor(families: readonly FaultMask[][], missing: number, faults: number) {
    this.missing = missing
    this.setsWith = Array.from({ length: faults }, () => [])
    this.setCounts = families.map(sets => sets.length)
    for (const [part, sets] of families.entries()) {
      for (const set of sets) {
        for (let fault = 0; fault < faults; fault++) {
          if ((set[fault >>> 5] & (1 << (fault & 31))) !== 0) this.setsWith[fault].push(this.partOf.length)
        }
        this.partOf.push(part)
      }
    }
    this.inPlace = this.partOf.map(() => 0)
    this.ways = [...this.setCounts]
    this.back = this.ways.length
  }

  reset(): void {
    this.inPlace.fill(0)
    for (let part = 0; part < this.ways.length; part++) this.ways[part] = this.setCounts[part]
    this.back = this.ways.length
  }

  /** Leaves a fault in place if enough parts are back in spite of it. Returns whether it did. */
  leave(fault: number): boolean {
    for (const set of this.setsWith[fault]) {
      if (this.inPlace[set]++ === 0 && --this.ways[this.partOf[set]] === 0) this.back--
    }
    if (this.back >= this.missing) return true
    for (const set of this.setsWith[fault]) {
      if (--this.inPlace[set] === 0 && this.ways[this.partOf[set]]++ === 0) this.back++
    }
    return false
  }
}
