import { SeedTree } from '../../../../base/random/index.js'
import { RandomChoices } from '../random-choices.js'
import type { Outcome, Recipe } from '../recipe.js'

/** The share of walks that continue an earlier one, and the features among which the rarest is chosen for that. */
const CONTINUED = 0.75
const CANDIDATES = 4
/** Beginning a walk and its liveness phase take as long as this many steps. */
export const STEPS_OF_OVERHEAD = 20
/** A newer way to a feature replaces the known one if it has at most this many steps more than the shortest. */
const DETOUR = 12
const MOST_FORKS = 12
/** Further features are not told apart, which bounds the memory. */
const MOST_FEATURES = 200_000

/** A walk up to a step, and the features of that step for which it is the known way. */
interface Lead {
  readonly streams: Recipe['streams']
  readonly step: number
  readonly features: Feature[]
}

interface Feature {
  visits: number
  fewestSteps: number
  lead: Lead
}

/**
 * Chooses where walks begin. It returns to rare features and explores from there (Go-Explore; Ecoffet et al. 2021).
 * Two ways to one feature can differ in what a bug needs, so the ways are replaced all the time.
 */
export class WalkGuide {
  readonly #seed: string
  readonly #random: RandomChoices
  readonly #byHash = new Map<number, Feature>()
  readonly #features: Feature[] = []

  constructor(seed: string) {
    this.#seed = seed
    this.#random = new RandomChoices(new SeedTree(seed).stream('walk', 'guide'))
  }

  recipe(number: number): Recipe {
    const lead = this.#features.length > 0 && this.#random.chance(CONTINUED) ? this.#chooseLead() : null
    const streams: Recipe['streams'] = lead === null ? [[0, number]] : [...lead.streams, [lead.step, number]]
    return { seed: this.#seed, streams, depth: 0, walk: 'turns' }
  }

  add({ streams }: Recipe, { states }: Outcome): void {
    let lead: Lead = { streams, step: -1, features: [] }
    for (let s = 0; s < states.length; s += 2) {
      const step = states[s + 1]
      const known = this.#byHash.get(states[s])
      if (known !== undefined) known.visits += 1
      const isKept = known === undefined ? this.#features.length < MOST_FEATURES : step < known.fewestSteps + DETOUR
      if (!isKept || streams.length > MOST_FORKS) continue
      if (lead.step !== step) lead = { streams, step, features: [] }
      const feature = known ?? this.#newFeature(states[s], lead)
      feature.lead = lead
      feature.fewestSteps = Math.min(feature.fewestSteps, step)
      lead.features.push(feature)
    }
  }

  #newFeature(hash: number, lead: Lead): Feature {
    const feature = { visits: 1, fewestSteps: lead.step, lead }
    this.#byHash.set(hash, feature)
    this.#features.push(feature)
    return feature
  }

  /** A continuation counts as a visit, so the search moves on from a feature that stays rare. */
  #chooseLead(): Lead {
    const cost = ({ visits, lead }: Feature): number => visits * (lead.step + STEPS_OF_OVERHEAD)
    const { lead } = Array.from({ length: CANDIDATES }, () => this.#random.pick(this.#features)).reduce((a, b) =>
      cost(b) < cost(a) ? b : a,
    )
    for (const feature of lead.features) feature.visits += 1
    return lead
  }
}
