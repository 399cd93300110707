import { byText } from '../../base/numerics/index.js'
import type { CausingFault, SolvedCause } from '../../results/index.js'
import { countedYear, providerOf, readIdOf } from '../../scenario/index.js'
import { namedFault, ofDomains, ofNodes } from './causing-fault.js'
import { failureModeFor } from './components/component.js'
import type { HandOverDowntime, HandOvers } from './failover/hand-overs.js'
import type { FailoverTrigger } from './failover/trigger.js'
import { largestFirst } from './largest-first.js'
import type { Model } from './model.js'
import type { Stall } from './replication/strikes.js'
import type { DownAndUp } from './shocks/weighted-states.js'
import { componentImportances } from './structure/importance.js'
import type { CompiledTopEvent } from './structure/top-event.js'

/** Points and weights of Gauss–Legendre quadrature from 0 to 1. They are exact for cut sets of up to six components. */
const QUADRATURE = [
  [0.5 - Math.sqrt(0.15), 5 / 18],
  [0.5, 8 / 18],
  [0.5 + Math.sqrt(0.15), 5 / 18],
] as const

/** Parts of one family are one cause while their shares are within this factor. */
const ALIKE = 2

interface Blamed {
  readonly c: number
  readonly unavailability: number
  readonly perYear: number
  /** Whether it takes the service down while everything else is up. */
  readonly isFatal: boolean
  /** The part of its unavailability that needs no other failure. */
  readonly byItself: number
}

/** The causes of a service's downtime, largest first, with equal parts as one cause. Their shares sum to 1. */
export function causesOf(
  model: Model,
  s: number,
  topEvent: CompiledTopEvent,
  importances = componentImportances(topEvent, model.components, model.probabilities),
): SolvedCause[] {
  const year = countedYear(model.scenario, s)
  const parts = partsOfUnavailability(model, topEvent)
  const alone = topEvent.eachDownAndUp(new Float64Array(model.components.length))
  // As in a run, an outage of the active member that ends before its failover belongs to its fault.
  const triggers = Map.groupBy(triggersIn(model, s), ({ component }) => component)
  const repaired = (c: number, key: 'rate' | 'unavailability'): number =>
    sum((triggers.get(c) ?? []).map(trigger => trigger.repaired[key]))
  const blamed = topEvent.components.map((c, i) => ({
    c,
    unavailability: parts[i] + repaired(c, 'unavailability'),
    perYear: (Math.max(0, importances[i].rate) + repaired(c, 'rate')) * year,
    isFatal: alone[i].down >= (topEvent.hasShards ? 0.5 : 1),
    byItself: model.probabilities[c] * (alone[i].down - alone[i].up) + repaired(c, 'unavailability'),
  }))
  const causes = [...alike(model, blamed).map(group => causeOf(model, group)), ...failoversOf(model, s, year, topEvent)]
  const total = sum(causes.map(({ share }) => share))
  const shares = causes.filter(({ share }) => share > 0).map(cause => ({ ...cause, share: cause.share / total }))
  return largestFirst(
    shares,
    ({ share }) => share,
    (a, b) => byText(a.ids[0], b.ids[0]),
  )
}

const triggersIn = (model: Model, s: number): FailoverTrigger[] =>
  model.inSeries(s).flatMap(n => {
    const failover = model.scenario.services[n].standby === undefined ? null : model.failover(n)
    return failover === null || 'why' in failover ? [] : (failover.estimate.triggers ?? [])
  })

/** By the id of a component, the unavailability of the failovers between services that it sets off. */
export function failoversByTrigger(model: Model, s: number): Map<string, number> {
  const triggers = Map.groupBy(triggersIn(model, s), ({ component }) => model.components[component].id)
  return new Map([...triggers].map(([id, all]) => [id, sum(all.map(({ failedOver }) => failedOver))]))
}

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0)

/**
 * Divides the unavailability among the components, as Aumann–Shapley values: each one's criticality is averaged while
 * all probabilities grow from 0. Components that must fail together share their downtime equally. Fussell–Vesely
 * importances would count it for each of them.
 *
 * @param countedOf the part of a component's effect that counts; by default all
 */
export function partsOfUnavailability(
  model: Model,
  topEvent: CompiledTopEvent,
  countedOf?: (effect: DownAndUp, c: number) => number,
): number[] {
  const { probabilities } = model
  const points = QUADRATURE.map(([at]) => topEvent.eachDownAndUp(probabilities.map(p => at * p)))
  const partsBy = (effectOf: NonNullable<typeof countedOf>): number[] =>
    topEvent.components.map(
      (c, i) => probabilities[c] * sum(points.map((each, k) => QUADRATURE[k][1] * Math.max(0, effectOf(each[i], c)))),
    )
  const parts = partsBy(({ down, up }) => down - up)
  const whole = sum(parts)
  const counted = countedOf === undefined ? parts : partsBy(countedOf)
  return counted.map(part => (whole === 0 ? 0 : (part / whole) * model.structural(topEvent).value))
}

function alike({ components }: Model, all: readonly Blamed[]): Blamed[][] {
  const groups: Blamed[][] = []
  const last = new Map<string, Blamed[]>()
  for (const one of largestFirst(all, ({ unavailability }) => unavailability)) {
    const { family, part, id, bootStage } = components[one.c]
    // Slow boots after a failure are components of their own.
    const key = `${part.kind} ${one.isFatal} ${family}\n${bootStage === undefined ? '' : id}`
    const group = last.get(key)
    if (group !== undefined && one.unavailability * ALIKE >= group[0].unavailability) group.push(one)
    else last.set(key, groups[groups.push([one]) - 1])
  }
  return groups.map(group => group.sort((a, b) => a.c - b.c))
}

function causeOf(model: Model, group: readonly Blamed[]): SolvedCause {
  const fault = faultOf(model, group)
  const { part } = model.components[group[0].c]
  const isProvider = part.kind === 'fault' && providerOf(model.scenario, model.scenario.faults[part.index]) !== null
  const isOfOnePart = isProvider || fault?.strikes === 'node' || fault?.strikes === 'domain'
  const share = sum(group.map(({ unavailability }) => unavailability))
  return {
    ids: group.map(({ c }) => model.components[c].id),
    singlePoint: group[0].isFatal && isOfOnePart,
    ...(fault && { fault }),
    ...(part.kind === 'fault' && model.scenario.faults[part.index].planned && { planned: true }),
    label: model.components[group[0].c].label,
    share,
    outagesPerYear: sum(group.map(({ perYear }) => perYear)),
    ...(sum(group.map(({ byItself }) => byItself)) < share / 2 && { byOverlap: true }),
  }
}

/** Undefined for boots, and for periodic components that strike together. Their labels say what they are. */
function faultOf(
  { scenario, layout, components, unmerged }: Model,
  group: readonly Blamed[],
): CausingFault | undefined {
  const first = components[group[0].c]
  const { part, cycle } = first
  if (cycle === undefined || (components !== unmerged && !unmerged.includes(first))) return undefined
  if (part.kind === 'fault') return namedFault(scenario, layout.nodesOfDomain, scenario.faults[part.index])
  const failure = failureModeFor(scenario, first)
  const indices = group.map(({ c }) => components[c].part.index)
  const parts = part.kind === 'node' ? ofNodes(scenario, indices) : ofDomains(scenario, indices)
  return failure && { effect: failure.erases ? 'erase' : failure.effect, name: failure.name, ...parts }
}

function handOverCauses(id: string, { warned, falseAlarms }: HandOverDowntime, year: number): SolvedCause[] {
  const causeOf = (name: string, label: string, { rate, unavailability }: HandOvers): SolvedCause => ({
    ids: [`${id}/hand-over/${name}`],
    singlePoint: false,
    label: `hand-overs of ${id} after ${label}`,
    share: unavailability,
    outagesPerYear: rate * year,
  })
  return [causeOf('warning', 'warnings', warned), causeOf('false-alarm', 'false alarms', falseAlarms)]
}

const STALLS: Readonly<Record<Stall['kind'], string>> = {
  'fall-back': 'stalls until the fall-back',
  resync: 'stalls while a replica copies',
  'in-sync': 'waits for a member in sync',
}

const stallCause = (id: string, { kind, estimate, rate }: Stall, year: number): SolvedCause => ({
  ids: [`${id}/stall/${kind}`],
  singlePoint: false,
  label: `${id}: ${STALLS[kind]}`,
  share: estimate,
  outagesPerYear: rate * year,
})

/** Their `share` is an unavailability, like that of the other causes before all are divided by their sum. */
function failoversOf(model: Model, s: number, year: number, topEvent: CompiledTopEvent): SolvedCause[] {
  const causeOfFailovers = (n: number, share: number, rate: number): SolvedCause => {
    const { id } = model.scenario.services[n]
    return {
      ids: [`${id}/failover`],
      singlePoint: false,
      label: `failovers of ${readIdOf(id) ?? id}`,
      share,
      outagesPerYear: rate * year,
    }
  }

  const ofMembers = model.memberFailovers(s).each.map(one => causeOfFailovers(one.s, one.share, one.rate))
  const causes = model.inSeries(s).flatMap(n => {
    const failover = model.failover(n)
    if (failover === null || 'why' in failover) return []
    const { unavailability, rate, handOvers, manual, stalls = [], triggers = [] } = failover.estimate

    // Hand-overs, manual failovers and stalls are causes of their own.
    const kinds = handOvers === undefined ? [] : handOverCauses(model.scenario.services[n].id, handOvers, year)
    if (manual !== undefined) {
      const { id } = model.scenario.services[n]
      const failovers = Math.max(0, rate * year - sum(kinds.map(one => one.outagesPerYear)))
      const label = `${manual.fails === 1 ? 'manual' : 'failed'} failovers of ${id}`
      const outagesPerYear = manual.fails * failovers
      kinds.push({
        ids: [`${id}/failover/manual`],
        singlePoint: false,
        label,
        share: manual.unavailability,
        outagesPerYear,
      })
    }

    // Plain failovers are the rest.
    const share = sum(kinds.map(one => one.share))
    const perYear = sum(kinds.map(one => one.outagesPerYear))
    const waits = stalls.map(stall => stallCause(model.scenario.services[n].id, stall, year))
    const rest = Math.max(0, unavailability - share - sum(waits.map(one => one.share)))
    const own = [causeOfFailovers(n, rest, Math.max(0, rate - perYear / year)), ...kinds]

    // A part of that time is already counted for the faults that cause the failovers.
    const ofFaults = triggers.filter(({ component }) => topEvent.components.includes(component))
    const moved = sum(ofFaults.map(({ repaired }) => repaired.unavailability))
    const kept = moved === 0 ? 1 : Math.max(0, 1 - moved / (rest + share))
    return [...own.map(cause => ({ ...cause, share: kept * cause.share })), ...waits]
  })

  const share = model.unelectableTime(s)?.estimate ?? 0
  const label = 'too few members are up to elect a leader'
  return [...causes, ...ofMembers, { ids: ['unelectable'], singlePoint: false, label, share, outagesPerYear: 0 }]
}
