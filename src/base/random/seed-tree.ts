import seedrandom from 'seedrandom'
import { hashText, type Words } from './name-hash.js'
import { Stream } from './stream.js'

/**
 * Creates named streams, one for each purpose of each entity: `trial/17/node/db-2/failure`. A stream depends only on
 * the seed and on its own name. So an added entity changes no other stream, and two variants that are compared share
 * their random draws.
 *
 * seedrandom turns the seed into the state of the root, and every segment of a name hashes the state of its parent. A
 * simulation creates dozens of streams in each trial, and seeding each from its whole name took a sixth of the time.
 */
export class SeedTree {
  readonly #state: Words

  constructor(seed: string | Words) {
    this.#state = typeof seed === 'string' ? seeded(seed) : seed
  }

  /** The tree of all names that begin with these segments. */
  branch(...path: readonly string[]): SeedTree {
    return new SeedTree(this.#below(path))
  }

  /** The stream of this name, from its beginning. */
  stream(...path: readonly string[]): Stream {
    // Hashed words are as good as random ones, so sfc32 needs no steps to mix them.
    return Stream.from(this.#below(path))
  }

  #below(path: readonly string[]): Words {
    let state = this.#state
    for (const segment of path) state = hashText(state, segment)
    return state
  }
}

/**
 * Of the generators in seedrandom only `alea` is suitable. ARC4, the default, gives 'ab' and 'abab' the same stream,
 * and xorshift7 and xorwow give correlated neighbours. The first word of `alea` alone collides far above the birthday
 * rate, so all four are used.
 */
function seeded(seed: string): Words {
  const source = seedrandom.alea(seed)
  return [source.int32(), source.int32(), source.int32(), source.int32()]
}
