/** What a solution says about crews, spares and dormancy. */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { inPercent } from '../../../base/units/index.js'
import type { Note, SolvedService } from '../../../results/index.js'
import { nodesStruck } from '../../../scenario/index.js'
import { TOLERANCE } from '../assumptions.js'
import { partsOfUnavailability } from '../causes.js'
import type { Model } from '../model.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { tieBehind } from '../ties/ties.js'
import { approximationsOf, groupsIn } from './approximations.js'
import { marginsOfGroups } from './bounds.js'
import { queuedCrews } from './group.js'
import { partsOf } from './parts.js'

/** A margin below this share of a figure changes none of its printed digits. */
const UNSEEN = TOLERANCE / 1000

/** The bounds of a figure that is an estimate, and the share of the downtime in which repairs wait. */
export function figuresOfGroups(
  model: Model,
  s: number,
  topEvent: CompiledTopEvent,
): Pick<SolvedService, 'range' | 'waiting'> {
  if (!model.hasDependence) return {}
  // Without its groups, the diagram lacks the waits behind other failed parts.
  const time = topEvent.ignoresGroups ? 0 : waitingOf(model, topEvent) + waitingToFailOver(model, s)
  const waiting = time / model.total(s, topEvent)
  const range = rangeOf(model, s, topEvent)
  return { ...(range !== null && { range }), ...(waiting > 0 && { waiting: Math.min(1, waiting) }) }
}

function rangeOf(model: Model, s: number, topEvent: CompiledTopEvent): NonNullable<SolvedService['range']> | null {
  const { value, reason } = model.structural(topEvent)
  const isCut = sum(groupsIn(model, topEvent).map(({ solved }) => solved.beyond)) > UNSEEN * value
  if (!isCut && approximationsOf(model, topEvent) === null) return null
  const [less, more] = marginsOfGroups(model, topEvent)
  const isBounded = value + more < 1 && reason === null && tieBehind(model.scenario, s) === null
  return { low: Math.max(0, value - less), high: isBounded ? value + more : null }
}

/** Each component's part of the unavailability is divided by what its repair does during the outages. */
function waitingOf(model: Model, topEvent: CompiledTopEvent): number {
  const { components } = model
  if (topEvent.components.every(c => !components[c].meanWait)) return 0
  const parts = partsOfUnavailability(model, topEvent, ({ down, up, whileWaiting }, c) => {
    const { meanWait = 0, meanDown } = components[c]
    return whileWaiting ?? (down - up) * (meanWait / meanDown || 0)
  })
  return sum(parts)
}

const waitingToFailOver = (model: Model, s: number): number =>
  model.inSeries(s).reduce((all, n) => {
    const found = model.failover(n)
    return found !== null && 'estimate' in found ? all + (found.estimate.manual?.waiting ?? 0) : all
  }, 0)

/** Says where figures are estimates, and why. Services with the same reasons share a note. */
export function notesOnGroups(model: Model): Note[] {
  if (!model.hasDependence) return []
  const all = model.scenario.services.flatMap(({ id }, s) => {
    const topEvent = model.ask(model.structure.serviceDown(s))
    const range = rangeOf(model, s, topEvent)
    if (range === null) return []
    const { times = [], lacks = [] } = approximationsOf(model, topEvent) ?? {}
    const reasons = [...(times.length === 0 ? [] : [`it depends on ${times.join(' and ')}`]), ...lacks]
    const code = reasons.length > 0 ? 'R475' : 'R476'
    return [
      {
        id,
        range,
        code,
        hasFailovers: model.failoverShare(s) > 0,
        why: reasons.join('; ') || CUT_SHORT,
        size: topEvent.components.length,
      },
    ]
  })
  return [...Map.groupBy(all, ({ why }) => why).values()].map((alike): Note => {
    const { id, range, code, why, hasFailovers } = alike.reduce((largest, one) =>
      one.size >= largest.size ? one : largest,
    )
    const low = `${inPercent(range.low, 2)} %`
    const share = range.high === null ? `at least ${low}` : `${low} to ${inPercent(range.high, 2)} %`
    const names = alike.map(one => one.id).join(', ')
    // The range leaves out failovers, and would seem to contradict the figure that has them.
    const bounds = hasFailovers ? '' : `; ${id} is down for ${share} of the time`
    const message = `${names}: an estimate, because ${why}${bounds}; use \`nines run\``
    return { code, severity: 'note', message }
  })
}

/** If the states beyond a chain may take this many times a figure, they may well hold most of the outages. */
const FAR = 1000
const CUT_SHORT = 'the Markov chain leaves out its longest queues'

/** Why the figure of a question may be far too low; empty if it is not. */
export function uncountedGroups(model: Model, topEvent: CompiledTopEvent): string[] {
  if (topEvent.ignoresGroups) return ['parts that wait for each other are down together more often than by chance']
  const missed = sum(groupsIn(model, topEvent).map(({ solved }) => solved.beyond))
  return missed > 0 && missed > FAR * topEvent.probability(model.probabilities) ? [CUT_SHORT] : []
}

/** The shocks on these nodes whose victims wait for a crew. The formula for shocks has no waits. */
export function waitingShocks(model: Model, nodes: readonly number[]): string[] {
  const { scenario, layout, tuning } = model
  const shocks = scenario.faults.filter(({ hits, crew }) => hits !== undefined && crew !== undefined)
  if (shocks.length === 0) return []
  const queued = queuedCrews(scenario, partsOf(scenario, layout, tuning))
  return shocks.flatMap(({ id, crew, effect }) => {
    const { id: name, response } = scenario.crews![crew!]
    const waits = queued.has(crew!) || (response !== undefined && mean(response) > 0)
    const strikes = nodesStruck(scenario, effect, layout.nodesOfDomain).some(n => nodes.includes(n))
    return waits && strikes ? [`${id}: its victims wait for the crew ${name}`] : []
  })
}
