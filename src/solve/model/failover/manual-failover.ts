/**
 * Failovers that fail. One that waits a time W for a person is a failover whose detection takes W longer: it ends with
 * the repair of the old primary if that comes first. To first order a share p of them adds p × rate × E[min(W, repair)].
 * If the same person has the repair, it waits for the failover, which then adds p × rate × E[W].
 *
 * That takes W and the repair as independent. The hours of a crew tie them through the time of the week, and then only
 * E[min(W without the wait for the hours, repair)] ≤ E[min(W, repair)] ≤ min(E[W], E[repair]) holds. If both wait for the
 * same opening, the right side is the estimate.
 */

import { type Distribution, mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { longestClosed } from '../../../base/units/index.js'
import {
  type ManualFailover,
  meanWorkOf,
  repairLoadsOf,
  responsesOf,
  type Scenario,
  writtenServices,
} from '../../../scenario/index.js'
import { type Component, failoverFactor, type Tuning } from '../components/component.js'
import { neededBy } from '../structure/needed.js'
import type { Delay, DelaysOf } from './delays.js'
import { ASSUMED_FAILOVER_ERROR, type FailoverDowntime, type FailoverEstimate } from './failover.js'
import { AT_ONCE, type Opening, personTimesOf, repairCrewOf, type WeeklyTies, weeklyTiesOf } from './person-times.js'

/** Longer than any repair. */
const NEVER: readonly Delay[] = [{ chance: 1, time: 2 ** 50 }]

/** Adds the failovers that fail to an estimate. `estimateWith` computes it for given delays. */
export function withManual(
  {
    scenario,
    tuning,
    periodic,
  }: { readonly scenario: Scenario; readonly tuning: Tuning; readonly periodic: ReadonlySet<string> },
  s: number,
  estimateWith: (delaysOf: DelaysOf) => FailoverEstimate | null,
): FailoverEstimate | null {
  const { id, manual } = scenario.services[s]
  const automatic = estimateWith(() => AT_ONCE)
  if (manual === undefined || automatic === null || 'why' in automatic) return automatic
  const { fails } = manual
  const factor = failoverFactor(tuning, id)
  const times = personTimesOf(scenario, manual, factor)
  if (times === null) return { why: 'the time of its manual failover has no mean' }
  const estimateOf = (waitsOf: DelaysOf): FailoverDowntime => {
    const delaysOf: DelaysOf = component => [{ chance: 1 - fails, time: 0 }, ...scaled(waitsOf(component), fails)]
    return (estimateWith(delaysOf) as { estimate: FailoverDowntime }).estimate
  }
  const tiesOf = (one?: Component): WeeklyTies => weeklyTiesOf(scenario, periodic, manual, one)
  const busy = busyChanceOf(scenario, s)
  const inOrder = (waits: readonly Delay[]): FailoverDowntime =>
    estimateOf(one => {
      if (busy > 0 && isRepairedAfterwards(scenario, manual, one)) return holdingRepair(waits)
      return tiesOf(one).repair === 'same' ? shorterOf(waits, one) : waits
    })
  const usual = inOrder(times)
  const arrived = manual.crew === undefined ? automatic.estimate : inOrder(personTimesOf(scenario, manual, 0)!)
  const { hours, onCall } = scenario.crews?.[manual.crew ?? -1] ?? {}
  const { faster, slower } = onCall ? responsesOf(onCall) : {}
  const timesWith = (opening: Opening, response?: Distribution): readonly Delay[] =>
    (hours ?? onCall) === undefined ? times : (personTimesOf(scenario, manual, factor, opening, response) ?? NEVER)
  const quick = timesWith('random', faster)
  const earliest = timesWith('now', faster)
  const slow = timesWith('random', slower)
  const latest = timesWith('latest', slower)
  const shortest: DelaysOf = one => (tiesOf(one).isTimed || tiesOf(one).repair === 'other' ? earliest : quick)
  const longest: DelaysOf = one => {
    const { isTimed, repair } = tiesOf(one)
    // If the repair waits for hours too, nothing says which ends first, and so whether the fault finds the same primary again.
    if (isTimed) return repair === 'none' ? latest : holdingRepair(NEVER)
    return repair === 'none' ? slow : shorterOf(slow, one)
  }
  const isPlain = busy === 0 && (hours ?? onCall) === undefined
  const unqueued = isPlain ? usual : estimateOf(longest)
  // A failover that queues lasts at most until the repair would have ended, and then for the work of its person.
  const afterRepair: DelaysOf = one => holdingRepair(tiesOf(one).isTimed ? longest(one) : slow)
  const queued = busy === 0 ? 0 : upperOf(estimateOf(() => NEVER)) + upperOf(estimateOf(afterRepair))
  const worst = (1 - busy) * upperOf(unqueued) + busy * queued
  const least = isPlain ? usual.least : Math.min(usual.least, estimateOf(shortest).least)
  // No primary fails while the service waits.
  const serving = 1 / (1 + Math.max(0, usual.unavailability - automatic.estimate.unavailability))
  const unavailability = serving * usual.unavailability
  const addedBy = (one: FailoverDowntime): number =>
    Math.max(0, serving * (one.unavailability - automatic.estimate.unavailability))
  const reason = busy > 0 ? 'its crew may be busy with other work' : 'the wait for its crew depends on the hour'
  const queueing = { reason, most: worst - upperOf({ ...usual, unavailability }) }
  return {
    estimate: {
      ...usual,
      rate: serving * usual.rate,
      unavailability,
      least: serving * least,
      manual: { fails, length: meanOf(times), unavailability: addedBy(usual), waiting: addedBy(arrived) },
      omissions: [...usual.omissions, ...(worst > upperOf(usual) ? [queueing] : [])],
    },
  }
}

/** Omitted causes grow with the waits too, such as the failovers of a first leader that fails more often than later ones. */
const upperOf = ({ unavailability, omissions }: FailoverDowntime): number =>
  ASSUMED_FAILOVER_ERROR * unavailability + sum(omissions.map(({ most }) => most))

const scaled = (delays: readonly Delay[], factor: number): Delay[] =>
  delays.map(delay => ({ ...delay, chance: factor * delay.chance }))

const holdingRepair = (delays: readonly Delay[]): Delay[] => delays.map(delay => ({ ...delay, holdsRepair: true }))

const meanOf = (delays: readonly Delay[]): number => sum(delays.map(({ chance, time }) => chance * time))

/** Delays that add min(E[W], E[repair]). */
const shorterOf = (waits: readonly Delay[], one?: Component): readonly Delay[] =>
  one !== undefined && one.meanDown < meanOf(waits) ? NEVER : holdingRepair(waits)

/** Whether the only person of the crew also repairs a component. */
const isRepairedAfterwards = (scenario: Scenario, { crew }: ManualFailover, one?: Component): boolean =>
  crew !== undefined && one !== undefined && scenario.crews![crew].count === 1 && repairCrewOf(scenario, one) === crew

/**
 * An upper bound on the chance that a manual failover of service `s` finds no free person. The failure itself may give
 * the crew a repair and other failovers. Markov's inequality covers the jobs that have other causes.
 */
export function busyChanceOf(scenario: Scenario, s: number): number {
  const { services, nodes, crews } = scenario
  const { crew } = services[s].manual!
  if (crew === undefined) return 0
  const { count, hours } = crews![crew]
  const loads = repairLoadsOf(scenario).filter(load => load.crew === crew)
  const failovers = writtenServices({ services }).filter(({ manual }) => manual?.crew === crew).length - 1
  if (sum(loads.map(({ ids, mostJobs }) => ids.length * mostJobs)) + failovers < count) return 0
  if (loads.some(({ fault, mostJobs }) => mostJobs > 1 || fault?.when.kind === 'at')) return 1
  const needed = new Set(neededBy(scenario, s).flatMap(one => services[one].members))
  const elsewhere = new Set(
    nodes.flatMap(({ id, failures }, n) => (needed.has(n) ? [] : failures.map(({ name }) => `${id}/${name}`))),
  )
  const spare = count - failovers - Number(loads.some(({ ids }) => ids.some(id => !elsewhere.has(id))))
  const closed = hours === undefined ? 0 : longestClosed(hours)
  const jobs = sum(loads.map(load => (load.ids.length * (closed + meanWorkOf(load))) / mean(load.life)))
  return spare > jobs ? jobs / spare : 1
}
