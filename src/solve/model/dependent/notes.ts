/** What a solution says about crews, spares and dormancy. */
import { mean } from '../../../base/laws/index.js'
import { sum } from '../../../base/numerics/index.js'
import { inPercent } from '../../../base/units/index.js'
import type { Note, SolvedService } from '../../../results/index.js'
import { nodesStruck, type Scenario } from '../../../scenario/index.js'
import { TOLERANCE } from '../assumptions.js'
import { partsOfUnavailability } from '../causes.js'
import type { Model } from '../model.js'
import type { CompiledTopEvent } from '../top-event.js'
import { marginsOfGroups } from './bounds.js'
import { doubtsOf, groupsIn } from './doubts.js'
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
  const waiting = (waitingOf(model, topEvent) + waitingToFailOver(model, s)) / model.total(s, topEvent)
  const range = rangeOf(model, topEvent)
  return { ...(range !== null && { range }), ...(waiting > 0 && { waiting: Math.min(1, waiting) }) }
}

function rangeOf(model: Model, topEvent: CompiledTopEvent): SolvedService['range'] | null {
  const { value } = model.structural(topEvent)
  const isCut = sum(groupsIn(model, topEvent).map(({ solved }) => solved.beyond)) > UNSEEN * value
  if (!isCut && doubtsOf(model, topEvent) === null) return null
  const [less, more] = marginsOfGroups(model, topEvent)
  return { low: Math.max(0, value - less), high: value + more < 1 ? value + more : null }
}

/** Each component's part of the unavailability is divided by what its repair does during the outages. */
function waitingOf(model: Model, topEvent: CompiledTopEvent): number {
  const { components, probabilities } = model
  if (topEvent.components.every(c => !components[c].meanWait)) return 0
  const each = topEvent.eachDownAndUp(probabilities)
  const parts = partsOfUnavailability(model, topEvent).map((part, i) => {
    const { meanWait = 0, meanDown } = components[topEvent.components[i]]
    const { down, up, whileWaiting } = each[i]
    return part * (whileWaiting === undefined || down <= up ? meanWait / meanDown || 0 : whileWaiting / (down - up))
  })
  return sum(parts)
}

const waitingToFailOver = (model: Model, s: number): number =>
  model.inSeries(s).reduce((all, n) => {
    const found = model.failover(n)
    return found !== null && 'estimate' in found ? all + (found.estimate.manual?.waiting ?? 0) : all
  }, 0)

/** Says where a figure is an estimate, and why. */
export function notesOnGroups(model: Model): Note[] {
  if (!model.hasDependence) return []
  return model.scenario.services.flatMap(({ id }, s): Note[] => {
    const topEvent = model.ask(model.structure.serviceDown(s))
    const range = rangeOf(model, topEvent)
    if (range === null || range === undefined) return []
    const { times = [], lacks = [] } = doubtsOf(model, topEvent) ?? {}
    const depth = Math.min(...groupsIn(model, topEvent).map(({ solved }) => solved.depth))
    const reasons = [
      ...(times.length === 0 ? [] : [`the result depends on ${times.join(' and ')}, and not only on means`]),
      ...lacks,
    ]
    const why = reasons.join('; ') || `the Markov chain follows at most ${depth} open repairs`
    const [low, high] = [inPercent(range.low, 2), range.high === null ? null : inPercent(range.high, 2)]
    const share = high === null ? `at least ${low} %` : `${low} % to ${high} %`
    const message = `${id}: ${why}; it is down for ${share} of the time; \`nines run\` simulates it`
    return [{ code: reasons.length > 0 ? 'R475' : 'R476', severity: 'note', message }]
  })
}

/** The shocks on these nodes whose victims wait for a crew. The formula for shocks has no waits. */
export function waitingShocks(model: Model, nodes: readonly number[]): string[] {
  const { scenario, layout, tuning } = model
  const shocks = scenario.faults.filter(({ hits, crew }) => hits !== undefined && crew !== undefined)
  if (shocks.length === 0) return []
  const queued = queuedCrews(scenario, partsOf(scenario, layout, tuning))
  return shocks.flatMap(({ id, crew, effect }) => {
    const { id: name, response }: NonNullable<Scenario['crews']>[number] = scenario.crews![crew!]
    const waits = queued.has(crew!) || (response !== undefined && mean(response) > 0)
    const strikes = nodesStruck(scenario, effect, layout.nodesOfDomain).some(n => nodes.includes(n))
    return waits && strikes ? [`${id}: its victims wait for the crew ${name}`] : []
  })
}
