/**
 * The random times behind a target, and how often a trial draws each. They are found by walking the scenario, so a new
 * key is among them without an entry here. The lists below name only what is known to be harmless.
 */
import { constant, type Law, mixture } from '../../../base/laws/index.js'
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  type ClusterNode,
  meanRestoreOf,
  type RepairNeeds,
  type Scenario,
  type Service,
} from '../../../scenario/index.js'
import { chanceOf } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { remembered } from './missed.js'

type Source = Plan['sources'][number]

export interface RandomTime {
  /** Such as `down of upgrade`. */
  readonly label: string
  readonly law: Law
  /** `repair`: a step of a fault. `reaction`: it follows a fault or an operation. `request`: each request draws it. */
  readonly drawnFor: 'repair' | 'reaction' | 'request'
  readonly perTrial: number
  /** Whether `perTrial` is only an upper bound, as for a promotion, which follows some faults and not others. */
  readonly isAtMost?: boolean
  /** Whether a draw can do harm by being short, as a warning can. */
  readonly mayBeTooShort?: boolean
  /** The share of the capacity that one draw holds up; absent for all. */
  readonly holds?: number
}

/** The times between faults. `causes` bounds the faults that trials have not seen. */
const BETWEEN_FAULTS = ['lifetime', 'stallEvery']
/** Each request draws these, and holds one slot of a member for so long. */
const OF_WORK = ['serviceTime', 'work', 'miss', 'after', 'think']
/** Each message or write draws these. The later ones of the same link or disk wait behind it. */
const OF_MESSAGES = ['latency', 'by', 'lag', 'sync', 'timerSlack']
/** Requests wait for these to end, so a short one does no harm. */
const WAITS = ['boot', 'start', 'down', 'endpointLag', 'promotion', 'resync', 'restore', 'time', 'response', 'restock']

/** A field that only this kind of distribution has, because other things have a `kind` too. */
const FIELD_OF_LAW: { readonly [K in Law['kind']]: string } = {
  ...{ constant: 'value', uniform: 'low', exponential: 'mean', weibull: 'scale', lognormal: 'mu', gamma: 'scale' },
  ...{ pareto: 'minimum', mixture: 'parts', truncated: 'law', shifted: 'law', empirical: 'values' },
}

/** The distributions in a part of a scenario that are not constant, each with the name of its field. */
function lawsIn(value: unknown, field = ''): [field: string, law: Law][] {
  if (typeof value !== 'object' || value === null || BETWEEN_FAULTS.includes(field)) return []
  if (Array.isArray(value)) return typeof value[0] === 'number' ? [] : value.flatMap(item => lawsIn(item, field))
  const law = value as Law
  if (FIELD_OF_LAW[law.kind] in law) return law.kind === 'constant' ? [] : [[field, law]]
  return Object.entries(value).flatMap(([key, inner]) => lawsIn(inner, key))
}

const lawsOf = (part: unknown): Map<Law, string> => new Map(lawsIn(part).map(([field, law]) => [law, field]))

/** The expected number of faults of a source in a trial. */
function occurrencesOf({ scenario }: Plan, { lifetime, times, repair, begins, probability = 1 }: Source): number {
  if (lifetime === null) return probability * times.filter(time => time < scenario.horizon).length
  const cycle = { life: lifetime, repair: repair.map(({ law }) => law), hours: begins?.hours }
  return probability * chanceOf(scenario, cycle, 'trials').rate * scenario.horizon
}

/** A chance is a time too: that of its consequence, or else none. */
const withChance = (chance: number, law: Law): Law =>
  chance >= 1 || chance <= 0
    ? law
    : mixture([
        { weight: 1 - chance, law: constant(0) },
        { weight: chance, law },
      ])

/** A service with its chances as times, and without what no request waits for. */
function timesOfService({ manual, backup, ...rest }: Service): object {
  return {
    ...rest,
    ...(manual && { manual: withChance(manual.fails, manual.time) }),
    ...(backup && { restore: backup.restore }),
    ...(backup?.fails && { failedBackup: withChance(backup.fails, constant(meanRestoreOf(backup))) }),
  }
}

/** The same for a node. Its repairs and stalls are those of its sources. A failure without a warning lasts its repair. */
function timesOfNode({ failures, disk, ...rest }: ClusterNode): object {
  const warnings = failures.flatMap(({ warning, repair }) =>
    warning === undefined ? [] : [{ warning, unannouncedFailure: withChance(1 - warning.share, repair.repair) }],
  )
  return { ...rest, sync: disk.sync, warnings }
}

/** How often the operations of a trial stop a member of service `s`, with the operations themselves. */
function operationsOn({ services, restarts = [], operations = [], kubernetes, horizon }: Scenario, s: number) {
  const { pods, members } = services[s]
  const timesOf = ({ times }: { readonly times: readonly number[] }): number => times.filter(at => at < horizon).length
  const orders = (kubernetes?.orders ?? []).filter(({ order }) =>
    pods === undefined
      ? 'nodes' in order && order.nodes.some(n => members.includes(n))
      : !('set' in order) || order.set === pods.set,
  )
  return [
    ...restarts.filter(({ service }) => service === s).map(of => ({ of, stops: timesOf(of) * of.members.length })),
    ...operations.filter(({ service }) => service === s).map(of => ({ of, stops: timesOf(of) })),
    ...orders.map(of => ({
      of,
      stops: timesOf(of) * ('nodes' in of.order ? of.order.nodes.length : (pods?.replicas ?? members.length)),
    })),
  ]
}

/** Collects random times. The draws of equal nodes add up, because those share their distributions. */
class RandomTimes {
  readonly found = new Map<Law, RandomTime>()

  add(time: RandomTime): void {
    const perTrial = time.perTrial + (this.found.get(time.law)?.perTrial ?? 0)
    if (perTrial > 0) this.found.set(time.law, { ...time, perTrial })
  }

  /** Adds those in one part of the scenario. A time that no list names is drawn `stops` times, and may harm either way. */
  addAll(owner: string, part: unknown, { stops, isAtMost, requests, members, concurrency }: Occasions): void {
    for (const [law, field] of lawsOf(part)) {
      const label = `\`${field.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}\` of ${owner}`
      const holds = OF_WORK.includes(field) ? 1 / (members * concurrency) : 1 / members
      if (OF_WORK.includes(field) || OF_MESSAGES.includes(field))
        this.add({ label, law, drawnFor: 'request', perTrial: requests, holds })
      else
        this.add({ label, law, drawnFor: 'reaction', perTrial: stops, isAtMost, mayBeTooShort: !WAITS.includes(field) })
    }
  }
}

/** What happens to a service in a trial. */
interface Occasions {
  /** The faults of its members, and the times that an operation stops one. */
  readonly stops: number
  readonly isAtMost: boolean
  readonly requests: number
  readonly members: number
  readonly concurrency: number
}

const lists = remembered<readonly RandomTime[]>()

/** The random times of these services, of their nodes, and of all that acts on them. */
export const randomTimesOf = (plan: Plan, asked: readonly number[]): readonly RandomTime[] =>
  lists(plan, asked.join(), () => {
    const times = new RandomTimes()
    const isAsked = new Set(asked)
    const faults = new Map(asked.map(s => [s, new Map<Source, number>()]))
    for (const source of plan.sources.filter(({ services }) => services.some(s => isAsked.has(s)))) {
      const perTrial = occurrencesOf(plan, source)
      const label = `repair of ${plan.scenario.nodes[source.node]?.group ?? source.id}`
      for (const law of lawsOf(source.repair).keys()) times.add({ label, law, drawnFor: 'repair', perTrial })
      for (const s of source.services) faults.get(s)?.set(source, perTrial)
    }
    for (const s of asked) addOfService(times, plan.scenario, s, faults.get(s)!)
    return [...times.found.values()]
  })

/** @param faults the sources that strike the service, each with its faults in a trial */
function addOfService(times: RandomTimes, scenario: Scenario, s: number, faults: ReadonlyMap<Source, number>): void {
  const { services, nodes, workloads, network, kubernetes, crews, spares, horizon } = scenario
  const service = services[s]
  const operations = operationsOn(scenario, s)
  const asking = workloads.filter(workload => workload.service === s)
  const oneOfEachGroup = (among: readonly number[]) => [...new Map(among.map(n => [nodes[n].group, nodes[n]])).values()]
  const groups = oneOfEachGroup(service.members)
  const any: Occasions = {
    stops: sum([...faults.values(), ...operations.map(({ stops }) => stops)]),
    isAtMost: true,
    requests: (sum(asking.map(({ rate }) => rate)) * horizon) / SECOND,
    members: Math.max(1, service.pods?.replicas ?? service.members.length),
    concurrency: service.concurrency,
  }
  // Where only operations stop equal members, each stop draws the times of a process once.
  const each: Occasions = { ...any, isAtMost: faults.size > 0 || groups.length > 1 }
  for (const node of groups) times.addAll(node.group, timesOfNode(node), each)
  for (const { of, stops } of operations) times.addAll(of.id, of, { ...any, stops, isAtMost: false })
  for (const { id, effect } of faults.keys()) times.addAll(id, effect, any)
  for (const workload of asking) times.addAll(workload.id, workload, any)
  times.addAll(service.id, timesOfService(service), any)
  times.addAll('the network', network, any)
  const awaited = [...faults.keys(), service.manual ?? {}] as RepairNeeds[]
  for (const c of new Set(awaited.flatMap(({ crew }) => crew ?? []))) times.addAll(crews![c].id, crews![c], any)
  for (const k of new Set(awaited.flatMap(needs => needs.spares ?? []))) times.addAll(spares![k].id, spares![k], any)
  if (service.pods === undefined) return
  const { sets, orders: _, endpointLag, ...others } = kubernetes!
  const set = sets[service.pods.set]
  times.addAll('kubernetes', { endpointLag }, each)
  times.addAll('kubernetes', { ...others, set }, any)
  for (const { group, boot } of oneOfEachGroup(set.hosts)) times.addAll(group, { boot }, any)
}
