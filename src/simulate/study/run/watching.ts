import { mean } from '../../../base/laws/index.js'
import type { Plan } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { excessFactor, grouped } from './event-limit.js'

/** Minimum number of heartbeats between all pairs after a failure, before quiet time can be leapt over. */
const ROUNDS = 2

/**
 * Refuses a scenario whose nodes exchange so many heartbeats that no trial could end, before it is set up. 1,000 nodes
 * that watch each other are a million pairs.
 *
 * @throws KernelLimitError (`max-events`)
 */
export function refuseWatching(plan: Plan): void {
  const { scenario, watches, groups, to } = plan
  const { eventsPerTrial: limit } = scenario.limits
  const ofWatches = groups.filter(({ kind }) => kind === 'watch')
  const all = watches.map(({ id, members, observers, monitor }, w) => {
    const pairs = members.length * observers.length - members.filter(n => observers.includes(n)).length
    const leapt = scenario.fidelity === 'leap' && ofWatches[w]?.treatment !== 'simulated'
    const rounds = leapt ? ROUNDS * failuresOf(plan, members) : to / monitor.heartbeat
    return { id, pairs, events: pairs * rounds }
  })
  const events = all.reduce((sum, watch) => sum + watch.events, 0)
  if (events <= excessFactor * limit) return
  const { id, pairs } = all.reduce((most, watch) => (watch.events > most.events ? watch : most))
  const about = Number(events.toPrecision(2))
  throw new KernelLimitError(
    'max-events',
    `a trial would make more than ${grouped(about)} events; the limit is ${grouped(limit)}`,
    {
      expected: about,
      maxEvents: limit,
      slow: `${id}: heartbeats go between ${grouped(pairs)} pairs of nodes after every failure; half as many nodes are a quarter of the pairs`,
    },
  )
}

/** Expected number of failures in a trial that affect any of these nodes. */
function failuresOf({ sources, scenario }: Plan, members: readonly number[]): number {
  const inside = new Set(members)
  return sources.reduce((sum, { lifetime, repair, nodes }) => {
    if (lifetime === null || !nodes.some(n => inside.has(n))) return sum
    const cycle = mean(lifetime) + repair.reduce((length, { law }) => length + mean(law), 0)
    return cycle > 0 && cycle < Infinity ? sum + scenario.horizon / cycle : sum
  }, 0)
}
