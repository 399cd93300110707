import seedrandom from 'seedrandom'
import { Stream } from '../../src/base/random/index.js'

/**
 * The streams that test data are drawn from: fault trees whose probabilities by another program are stored, and schedules
 * that find the mutants of protocols. Both have to stay as they are when the product seeds its streams in another way.
 */
export class SeedTree {
  readonly #seed: string

  constructor(seed: string) {
    this.#seed = seed
  }

  stream(...path: readonly string[]): Stream {
    const source = seedrandom.alea([this.#seed, ...path].map(segment => `${segment.length}:${segment}/`).join(''))
    const stream = Stream.from([source.int32(), source.int32(), source.int32(), source.int32()])
    // sfc32 takes about a dozen steps until every bit of its output depends on every bit of its seed.
    for (let step = 0; step < 18; step++) stream.uint32()
    return stream
  }
}
