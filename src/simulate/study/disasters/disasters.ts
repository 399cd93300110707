/**
 * Disasters are the faults that take a service down by themselves, and that a trial seldom has. Their downtime follows
 * from their rates, so a figure from a few trials takes it from there and not from the luck of those trials.
 *
 * For example, a site is lost for 7 days in 100 years. Of 20 trials of a year, most sets have no such loss, and the others
 * at least five times its share. The formula gives 7 / 36,507 = 0.019% to all of them.
 */

import { mean } from '../../../base/distributions/index.js'
import type { CausingFault } from '../../../results/index.js'
import { leaderStruck, natureOf, providerFaultId } from '../../../scenario/index.js'
import {
  inSeries,
  namedFault,
  neededBy,
  outageTest,
  singlePointsOfAny,
} from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { failureOfParts, isOfPart, strikesOneOf } from '../result/equal-causes.js'
import { faultProcessesOf } from '../unseen/fault-timings.js'
import { takesDown } from '../unseen/of-requests.js'
import { hasUnevenHours } from '../unseen/within-hours.js'

type Source = Plan['sources'][number]
type Ledger = Pick<TrialSummary['services'][number], 'records'>

export interface Disaster {
  /** Of its cause in a result. */
  readonly id: string
  readonly label: string
  readonly fault: CausingFault
  /** Without the waits for people and spares, and without boots. Those stay with the trials. */
  readonly unavailability: number
  /** The expected number in a trial. */
  readonly perTrial: number
}

export interface Disasters {
  readonly each: readonly Disaster[]
  /** Of all of them, which overlap by chance. */
  readonly unavailability: number
  /** The downtime of a trial that `unavailability` stands for. */
  downtimeIn(ledger: Ledger): number
  /** The rest of their downtime in a trial, such as a restore from a backup. */
  aftermathIn(ledger: Ledger): number
}

const known = new WeakMap<Plan, Disasters[]>()

/** The disasters of service `s`. The outages of providers are among them however often they come, because their share is stated. */
export function findDisasters(plan: Plan, s: number): Disasters {
  if (!known.has(plan)) known.set(plan, [])
  return (known.get(plan)![s] ??= disastersOf(plan, s))
}

function disastersOf(plan: Plan, s: number): Disasters {
  const { scenario, sources } = plan
  const providers = new Set(scenario.services.flatMap(({ id, provider }) => (provider ? [providerFaultId(id)] : [])))
  const isFatal = fatalityTest(plan, s)
  const found = faultProcessesOf(plan).filter(({ source, trials, label }) => {
    const isSeldom = trials.rate * scenario.horizon < 1 || providers.has(source.id)
    // A process with a label is only a part of its source, and the repair after a page has no length of its own.
    const isPlain = source.lifetime !== null && label === undefined && source.pager === undefined
    return isSeldom && isPlain && source.hits === undefined && isFatal(source)
  })
  const planned = new Set(scenario.faults.flatMap(({ id, planned }) => (planned ? [id] : [])))
  // The formula has the share of all time, which may not be that of the hours of a service.
  const counted = hasUnevenHours(plan, s) ? [] : found.filter(({ source }) => !planned.has(source.id))
  const each = counted.map(({ source, trials }) => ({
    id: source.id,
    label: source.label,
    perTrial: trials.rate * scenario.horizon,
    fault: isOfPart(source) ? failureOfParts(plan, [source]) : namedFault(scenario, plan.nodesOfDomain, source),
    unavailability: trials.share * (source.effect.kind === 'errors' ? source.effect.share : 1),
  }))
  const phases = new Map(counted.map(({ source }) => [source, phasesOfWork(source)]))
  const chargedIn = (records: Ledger['records'], isOfRepair: boolean): number => {
    let total = 0
    for (const { charges } of phases.size === 0 ? [] : records) {
      for (const { cause, phase, downtime } of charges)
        if (phases.get(sources[cause])?.includes(phase) === isOfRepair) total += downtime
    }
    return total
  }
  return {
    each,
    unavailability: each.reduce((down, { unavailability }) => down + (1 - down) * unavailability, 0),
    downtimeIn: ({ records }) => chargedIn(records, true),
    aftermathIn: ({ records }) => chargedIn(records, false),
  }
}

/** The phases that the formula has. The steps that wait for a crew or a spare have no length of their own. */
const phasesOfWork = ({ repair }: Source): string[] =>
  repair.flatMap(({ phase, law: distribution }) => (mean(distribution) > 0 ? [phase] : []))

/** Returns whether service `s` is down for as long as a fault lasts, whatever its controllers do. */
function fatalityTest(plan: Plan, s: number): (source: Source) => boolean {
  const { scenario } = plan
  const { services, kubernetes } = scenario
  const needed = neededBy(scenario, s)
  const series = new Set(inSeries(scenario, needed))
  // Pods and replaced members may come back elsewhere before the fault ends.
  const stays = (n: number): boolean => services[n].pods === undefined && services[n].replacement === undefined
  const points = singlePointsOfAny(
    scenario,
    needed,
    n => stays(n) && (services[n].of === undefined || neededBy(scenario, n).every(stays)),
  )
  const isStranded = (n: number, lost: readonly number[]): boolean =>
    services[n].pods !== undefined && kubernetes!.sets[services[n].pods.set].hosts.every(host => lost.includes(host))
  const mayMove = (n: number): boolean => services[n].members.length > 0 && !stays(n)
  const hasMovers = needed.some(mayMove)
  // Members that may come back elsewhere count as lost only where nothing is left to run them.
  const servicesDown = hasMovers ? outageTest(scenario, needed) : null
  const ownerOf = new Map(needed.filter(mayMove).flatMap(n => services[n].members.map(member => [member, n])))
  return source => {
    const { effect, nodes } = source
    const struck = source.services.filter(n => series.has(n) && (stays(n) || effect.kind === 'errors'))
    if (struck.some(place => takesDown({ plan, effect, source, place, length: 0 }))) return true
    if (natureOf(effect.kind) !== 'stop' || leaderStruck(effect) >= 0) return false
    if (strikesOneOf(plan, source, points)) return true
    const isLost = (node: number): boolean =>
      ownerOf.has(node) ? isStranded(ownerOf.get(node)!, nodes) : nodes.includes(node)
    return servicesDown?.(isLost).get(s) ?? false
  }
}
