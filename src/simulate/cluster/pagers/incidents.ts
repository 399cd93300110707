/** Counts which outages and waiting repairs a pager notices, and how late. */
import { jitterOf } from '../../../scenario/index.js'
import { countIncident, type PageOutcome } from '../../tallies/index.js'
import { endWait } from '../faults/waits.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { PagerWatch } from './state.js'

/** The fault that began an outage, or else the first that it is charged to. */
function causeOf({ state, currentSource }: World, s: ServiceIndex): number {
  const { charges, partial } = state.services[s]
  const causes = [...charges.flat(), ...(partial?.failing ?? [])].map(({ cause }) => cause)
  return causes.includes(currentSource) ? currentSource : causes[0]
}

/** Follows a change of the failing share. As in the ledger, no time up does not end an outage. */
export function followOutage(world: World, p: number, share: number): void {
  const watch = world.state.pagers![p]
  const { now } = world
  const { outage } = watch
  if (outage !== null && (watch.share > 0 || outage.changedAt === now)) {
    outage.downtime += watch.share * (now - outage.changedAt)
    outage.changedAt = now
  } else if (watch.share === 0 && watch.isCounting) {
    countOutage(world, p, 'ended')
    const cause = causeOf(world, world.plan.scenario.pagers![p].service)
    watch.outage = { cause, since: now, downtime: 0, changedAt: now, noticed: null }
  }
  watch.share = share
  if (watch.outage === null) return
  const { since } = watch.outage
  const first = watch.waiting.filter(repair => repair.since === since)
  // An outage stands for the failure that began it, unless it is too short to count.
  const isTooShort = share === 0 && now - since < Math.max(1, world.plan.scenario.pagers![p].minOutage)
  for (const [i, repair] of first.entries()) repair.isIncident = isTooShort && i === 0
}

/** Counts the last outage. `unnoticed` is its outcome if it had no page. */
function countOutage(world: World, p: number, unnoticed: PageOutcome): void {
  const watch = world.state.pagers![p]
  if (watch.outage === null) return
  const { cause, since, downtime, changedAt, noticed } = watch.outage
  watch.outage = null
  const time = changedAt - since
  if (time === 0) return
  const pager = world.plan.scenario.pagers![p]
  if (noticed !== null && time - noticed.time < jitterOf(pager)) watch.tally.closeCalls++
  const isBrief = unnoticed === 'ended' && time < pager.minOutage
  const missed = { cause, outcome: isBrief ? ('brief' as const) : unnoticed, rule: -1, time, downtime }
  countIncident(watch.detection, watch.tally, noticed ?? missed)
}

/** A person who has been paged sees all that is wrong, so every waiting repair goes on. */
export function noticeIncidents(world: World, watch: PagerWatch, rule: number, isNewPage: boolean): void {
  const { now } = world
  const noticed = (cause: number, since: number, downtime: number) =>
    ({ cause, outcome: isNewPage || since < now ? 'paged' : 'during', rule, time: now - since, downtime }) as const
  const { outage, share } = watch
  if (outage !== null && share > 0)
    outage.noticed ??= noticed(outage.cause, outage.since, outage.downtime + share * (now - outage.changedAt))
  for (const repair of watch.waiting) {
    if (repair.isIncident) countIncident(watch.detection, watch.tally, noticed(repair.source, repair.since, 0))
    endWait(world, repair)
  }
  if (watch.waiting.length > 0) watch.waiting = []
}

/** Counts what has had no page when measuring ends. `mayPage`: whether a rule could still send one. */
export function closeIncidents(world: World, p: number, mayPage: boolean): void {
  const watch = world.state.pagers![p]
  const { to } = world.plan
  const { outage, share, waiting, detection, tally } = watch
  const outcome = mayPage ? 'open' : 'never'
  if (outage !== null && share > 0) {
    outage.downtime += share * (to - outage.changedAt)
    outage.changedAt = to
  }
  countOutage(world, p, share > 0 ? outcome : 'ended')
  for (const { source: cause, since, isIncident } of waiting) {
    if (isIncident) countIncident(detection, tally, { cause, outcome, rule: -1, time: to - since, downtime: 0 })
    if (!mayPage && !tally.unrepaired.includes(cause)) tally.unrepaired.push(cause)
  }
}
