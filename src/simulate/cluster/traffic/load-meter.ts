import type { LoadReport } from '../../../algorithms/balancers/index.js'
import { concurrencyOf, type Service } from '../../../scenario/index.js'
import type { BalancerTally } from '../../tallies/index.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import type { Job, LoadMeter, MemberState } from './state.js'

/** Load reports describe the last complete interval of this length, in microseconds. */
const interval = 1_000_000

export function newMeter(): LoadMeter {
  return { busy: 0, since: 0, work: 0, done: 0, last: { length: 0, work: 0, done: 0 } }
}

export function noteStart({ now }: World, { meter }: MemberState): void {
  if (now - meter.since >= interval) roll(meter, now)
}

export function noteEnd({ now, plan }: World, { meter }: MemberState, { began }: Job): void {
  if (now - meter.since >= interval) roll(meter, now)
  meter.work += now - began
  meter.done++
  if (now > plan.from) meter.busy += now - Math.max(began, plan.from)
}

export function noteError({ now }: World, { meter }: MemberState): void {
  if (now - meter.since >= interval) roll(meter, now)
  meter.errors = (meter.errors ?? 0) + 1
}

/**
 * Records the busy time of each member at the end of measuring, including requests that it is working on. It is scaled to the
 * slots of the smallest member, so that equal times mean equal utilizations.
 */
export function noteBusy(
  tally: BalancerTally,
  { concurrency, slots }: Service,
  members: readonly MemberState[],
  { from, to }: Pick<Plan, 'from' | 'to'>,
): void {
  for (const [m, { meter, working }] of members.entries()) {
    const open = working.reduce((sum, { began }) => sum + to - Math.max(began, from), 0)
    const busy = meter.busy + open
    tally.members[m].busy = slots === undefined ? busy : Math.round((busy * concurrency) / slots[m])
  }
}

function roll(meter: LoadMeter, now: number): void {
  meter.last = { length: now - meter.since, work: meter.work, done: meter.done }
  if (meter.errors !== undefined) {
    meter.last = { ...meter.last, errors: meter.errors }
    meter.errors = 0
  }
  meter.since = now
  meter.work = 0
  meter.done = 0
}

/**
 * Returns the load report of a member: its requests in flight, and for the last interval its rate and utilisation. The
 * latency is an estimate for a request that arrives now, from the mean work and the requests before it.
 */
export function reportOf(world: World, s: ServiceIndex, member: MemberIndex): LoadReport {
  const concurrency = concurrencyOf(world.plan.scenario.services[s], member)
  const { meter, working, waiting } = world.state.pools[s].members[member]
  const hasLast = meter.last.done + (meter.last.errors ?? 0) > 0
  const { length, work, done, errors = 0 } = hasLast ? meter.last : { ...meter, length: world.now - meter.since }
  const inFlight = working.length + waiting.length
  const mean = done > 0 ? work / done : 0
  return {
    inFlight,
    latency: mean * (1 + inFlight / concurrency),
    utilization: length > 0 ? work / (length * concurrency) : 0,
    rate: length > 0 ? ((done + errors) * 1e6) / length : 0,
    errors: length > 0 ? (errors * 1e6) / length : 0,
  }
}
