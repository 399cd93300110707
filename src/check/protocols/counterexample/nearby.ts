import { SeedTree } from '../../../base/random/index.js'
import type { Schedule } from '../../../scenario/index.js'
import { guarded } from '../host/guard.js'
import { RandomChoices } from '../search/random-choices.js'
import type { Subject } from '../subject.js'
import type { Work } from '../work.js'
import { shapeOf, withoutNumbers } from './loose-play.js'
import { type Plan, Variation, type Varied } from './variation.js'

/** Variations that are played, and the steps that they may take in all. Counts keep the result the same everywhere. */
const VARIATIONS = 400
const EFFORT = 1_000_000
/** The first variations show which messages and times the protocol has, by so many of their messages. */
const PROBES = 4
const PROBED_MESSAGES = 500
/** A step that does not happen mostly has its cause within so many steps before it. */
const REACH = 8

export interface Nearby {
  readonly runs: number
  readonly steps: number
  /** The variation that broke a property; null if none did. */
  readonly failing: Varied | null
  readonly isComplete: boolean
}

/**
 * Searches the runs near a schedule that has the same faults and requests. Every second variation repeats the one that
 * has fitted best, and decides otherwise shortly before that one lost its way.
 */
export function* searchNearby(subject: Subject, schedule: Schedule, seed: string): Work<Nearby> {
  const random = new RandomChoices(new SeedTree(seed).stream('check', 'nearby'))
  const received = schedule.steps.filter(({ kind }) => kind === 'receive')
  const shapes = {
    recorded: new Set(received.map(({ text = '' }) => withoutNumbers(text))),
    current: new Set<string>(),
  }
  const stretches: number[] = []
  let best: (Pick<Varied, 'fit' | 'firstMissed'> & Pick<Plan, 'streams'>) | null = null
  let runs = 0
  let steps = 0
  while (runs < VARIATIONS && steps < EFFORT) {
    const describe = (): string => `searching near the counterexample: ${runs} runs`
    if ((runs % 16 === 0 || subject.protocol.opaque) && (yield { describe }).end === 'interrupt')
      return { runs, steps, failing: null, isComplete: false }
    const number = random.stream.uint32()
    let streams: Plan['streams'] = [[0, number]]
    if (best !== null && runs > PROBES && runs % 2 === 1) {
      const fork: number = Math.max(0, best.firstMissed - random.below(random.pick([REACH, best.firstMissed + 1])))
      streams = [...best.streams.filter(([step], i) => i === 0 || step < fork), [fork, number]]
    }
    const varied = guarded(() => new Variation(subject, schedule, { streams, shapes, stretches }).play())
    const { host, fit, firstMissed } = varied
    runs += 1
    steps += host.steps.length
    if (varied.violation !== null) return { runs, steps, failing: varied, isComplete: true }
    if (runs <= PROBES) {
      const seen = guarded(() => host.envelopes.slice(0, PROBED_MESSAGES).map(one => shapeOf(host, one)))
      for (const shape of seen) shapes.current.add(shape)
      stretches.push(...(varied.stretches.length > 0 ? varied.stretches : [1]))
    }
    // A plan means the same only with the same knowledge, so a probe is not repeated.
    else if (best === null || fit >= best.fit) {
      best = { fit, firstMissed, streams }
    }
  }
  return { runs, steps, failing: null, isComplete: true }
}
