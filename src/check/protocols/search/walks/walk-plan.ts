import { type Subject, servesClients } from '../../subject.js'
import { inChunks, type Outcome, type Recipe, type WalkKind } from '../recipe.js'
import { STEPS_OF_OVERHEAD, WalkGuide } from './walk-guide.js'

/**
 * The steps of each kind of walk for one step of a timed run. Together they take about as long as the runs. Turns find
 * the bugs of quorums, and are too short for the several elections that a bug of a log needs.
 */
const SHARES: Record<'withLeader' | 'others', Record<WalkKind, number>> = {
  withLeader: { random: 2, reigns: 1, turns: 0.2 },
  others: { random: 0.6, reigns: 0, turns: 1 },
}
/** A batch has at most this many chunks. A chunk has about so many steps, and at most so many walks. */
const CHUNKS = 4
const CHUNK = { steps: 16_000, walks: 32 }
/** Where no leader can follow another, a walk by reigns has few steps, and its time goes into beginning and ending it. */
const LEAST_OF_REIGNS = 200

interface Account {
  readonly kind: WalkKind
  readonly share: number
  walks: number
  /** The steps that its walks have taken, with their overhead. */
  steps: number
}

/** Decides which walks come next. They are measured in steps, so that every machine does the same ones. */
export class WalkPlan {
  readonly #seed: string
  readonly #guide: WalkGuide
  readonly #accounts: readonly Account[]
  #walks = 0

  constructor(seed: string, subject: Subject) {
    const hasLeader = subject.traits.hasLeader && subject.protocol.leaders !== 'several' && servesClients(subject)
    const shares = Object.entries(SHARES[hasLeader ? 'withLeader' : 'others']) as [WalkKind, number][]
    this.#seed = seed
    this.#guide = new WalkGuide(seed)
    this.#accounts = shares
      .filter(([, share]) => share > 0)
      .map(([kind, share]) => ({ kind, share, walks: 0, steps: 0 }))
  }

  get walks(): number {
    return this.#walks
  }

  /** Whether walks have had their share of so many steps of timed runs. */
  hasCaughtUp(steps: number): boolean {
    return this.#accounts.every(account => account.steps >= account.share * steps)
  }

  /** The next walks in chunks, all of the kind that is furthest behind its share of so many steps. */
  batch(steps: number): Recipe[][] {
    const account = this.#accounts.reduce((a, b) => (b.steps * a.share < a.steps * b.share ? b : a))
    const length = account.steps / account.walks
    const affordable = account.walks === 0 ? 1 : Math.ceil((account.share * steps - account.steps) / length)
    const size = account.walks === 0 ? 1 : Math.min(CHUNK.walks, Math.ceil(CHUNK.steps / length))
    const recipes = Array.from({ length: Math.min(CHUNKS * size, affordable) }, (_, i) =>
      this.#recipe(account.kind, this.#walks + 1 + i),
    )
    return inChunks(recipes, size)
  }

  add(recipe: Recipe, outcome: Outcome): void {
    const account = this.#accounts.find(({ kind }) => kind === recipe.walk)!
    this.#walks += 1
    account.walks += 1
    account.steps += Math.max(outcome.steps + STEPS_OF_OVERHEAD, recipe.walk === 'reigns' ? LEAST_OF_REIGNS : 0)
    if (recipe.walk === 'turns') this.#guide.add(recipe, outcome)
  }

  #recipe(walk: WalkKind, number: number): Recipe {
    return walk === 'turns' ? this.#guide.recipe(number) : { seed: this.#seed, streams: [[0, number]], depth: 0, walk }
  }
}
