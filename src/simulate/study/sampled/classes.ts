import { SeedTree, type Stream } from '../../../base/random/index.js'
import { bandKey, type LoadProfile, type Plan } from '../../cluster/index.js'
import type { Occurrence } from './paths.js'
import { countedWorkloads } from './slas/sampled-counts.js'
import { canonicalPath, type MemberSymmetry } from './symmetry.js'

/** Changes that differ only in their times: they have the same configurations and begin under the same load. */
export interface TransientClass {
  readonly service: number
  readonly key: string
  /** The configurations, with the same order of members in the whole class. */
  readonly configurations: readonly string[]
  readonly band: string
  /** Number of occurrences by trial. */
  readonly counts: Map<number, number>
  count: number
  /** The trial and the time of every occurrence; empty unless a target counts months or minutes. */
  readonly starts: Pick<Occurrence, 'trial' | 'start'>[]
  /** A random selection of occurrences, in the order in which they are simulated. */
  readonly kept: Occurrence[]
  readonly stream: Stream
}

/** Number of occurrences that a class keeps, which is more than will ever be simulated. */
const mostKept = 1024

/** Sorts the changes of all trials, in order of trial number, into classes. */
export class Classes {
  readonly all = new Map<string, TransientClass>()
  readonly #seeds: SeedTree
  readonly #plan: Plan
  readonly #keepsStarts: boolean
  readonly #known = new Map<string, readonly string[]>()

  constructor(plan: Plan, seed: string) {
    this.#plan = plan
    this.#keepsStarts = countedWorkloads(plan).length > 0
    this.#seeds = new SeedTree(seed)
  }

  add(service: number, symmetry: MemberSymmetry, load: LoadProfile, occurrence: Occurrence): void {
    const written = occurrence.configurations.join('>')
    let configurations = this.#known.get(`${service}:${written}`)
    if (configurations === undefined) {
      configurations = canonicalPath(occurrence.configurations, symmetry)
      this.#known.set(`${service}:${written}`, configurations)
    }
    const band = bandKey(load.at(occurrence.start).rates)
    const whole = occurrence.length === occurrence.owned ? ' to its end' : ''
    const { id } = this.#plan.scenario.services[service]
    const key = `${id}: ${configurations.join(' > ')} @ ${band}${whole}`
    let found = this.all.get(key)
    if (found === undefined) {
      const stream = this.#seeds.stream('sampled', 'occurrences', key)
      found = { service, key, configurations, band, counts: new Map(), count: 0, starts: [], kept: [], stream }
      this.all.set(key, found)
    }
    found.count++
    if (this.#keepsStarts) found.starts.push({ trial: occurrence.trial, start: occurrence.start })
    found.counts.set(occurrence.trial, (found.counts.get(occurrence.trial) ?? 0) + 1)
    // Reservoir sampling: in a stream of unknown length each occurrence is equally likely to be kept (Vitter 1985,
    // algorithm R).
    if (found.kept.length < mostKept) {
      found.kept.push(occurrence)
    } else {
      const place = found.stream.below(found.count)
      if (place < mostKept) found.kept[place] = occurrence
    }
  }

  /** All classes in the order of their keys, each with its occurrences in random order. */
  sorted(): TransientClass[] {
    const classes = [...this.all.values()].sort((a, b) => (a.key < b.key ? -1 : 1))
    for (const { kept, stream } of classes) {
      for (let i = kept.length - 1; i > 0; i--) {
        const j = stream.below(i + 1)
        ;[kept[i], kept[j]] = [kept[j], kept[i]]
      }
    }
    return classes
  }
}
