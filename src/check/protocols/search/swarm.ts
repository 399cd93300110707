import { type FaultKind, faultKinds, type Subject } from '../subject.js'
import type { RandomChoices } from './random-choices.js'

/** Where safety does not depend on clocks, they drift by up to this fraction. */
const FREE_DRIFT = 0.2
/** The first runs start no races. Most bugs need none, and their counterexamples are simpler without them. */
const PLAIN_RUNS = 64
/** The probability that a later run of a module starts races. The mutants of built-in protocols are found no sooner with them. */
const AIM_CHANCE = 0.6
/** What the nemesis adds to races: all its faults, only those at random times, or none. */
const BACKGROUNDS = ['full', 'full', 'timed', 'none'] as const

/**
 * The kinds of faults of one run, and how many of each it had. Every run leaves out some kinds, because faults hide
 * each other's bugs (swarm testing, Groce et al. 2012).
 */
export class Swarm {
  /** In the order of `faultKinds`. */
  readonly counts: number[] = faultKinds.map(() => 0)
  /** By member, in parts per million. */
  readonly drift: readonly number[]
  /** Whether the run starts races. They may use every selected kind of fault. */
  readonly aims: boolean
  readonly background: (typeof BACKGROUNDS)[number]
  /** The requests that were left out, because the protocol ignores them. */
  sparedRequests = 0
  readonly #kinds: ReadonlySet<FaultKind>

  constructor({ faults, budget, names, module }: Subject, random: RandomChoices, run: number) {
    this.aims = module !== null && run > PLAIN_RUNS && random.chance(AIM_CHANCE)
    this.background = this.aims ? random.pick(BACKGROUNDS) : 'full'
    const rare: readonly FaultKind[] = ['membership', 'pause', 'loss']
    // Only Node programs draw for `reset`, so that the runs of all other protocols keep their numbers.
    const drawn = faultKinds.filter(kind => kind !== 'reset' || faults.has(kind))
    this.#kinds = new Set(drawn.filter(kind => random.chance(rare.includes(kind) ? 0.4 : 0.75) && faults.has(kind)))
    const most = this.has('clock-drift')
      ? Math.floor(Math.min(0.5, budget.drift ?? random.pick([0, FREE_DRIFT])) * 1_000_000)
      : 0
    this.drift = names.map(() => (most === 0 ? 0 : random.pick([most, -most])))
    if (most > 0) this.count('clock-drift')
  }

  has(kind: FaultKind): boolean {
    return this.#kinds.has(kind)
  }

  count(kind: FaultKind): void {
    this.counts[faultKinds.indexOf(kind)] += 1
  }
}
