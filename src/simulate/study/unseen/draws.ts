/**
 * The random times behind a target, and how often a trial draws each. They are found by walking the scenario, so a new
 * key is among them without an entry here. The lists below name only what is known to be harmless.
 */
import { constant, type Distribution, mixture } from '../../../base/distributions/index.js'
import { groupBy, sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  type ClusterNode,
  connectedTo,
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
  /** Its key in the scenario, and the name of the part that has that key. */
  readonly label: string
  readonly law: Distribution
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

/** The times between faults, and the lifetimes of connections. `causes` bounds what trials have not seen of those. */
const BETWEEN_FAULTS = ['lifetime', 'stallEvery']
/** Each request draws these, and holds one slot of a member for so long. */
const OF_WORK = ['serviceTime', 'work', 'miss', 'after', 'think']
/** Each message or write draws these. The later ones of the same link or disk wait behind it. */
const OF_MESSAGES = ['latency', 'by', 'lag', 'sync', 'timerSlack']
/** Requests wait for these to end, so a short one does no harm. */
const WAITS = ['boot', 'start', 'down', 'endpointLag', 'promotion', 'resync', 'restore', 'time', 'response', 'restock']

/** A field that only this kind of distribution has, because other things have a `kind` too. */
const FIELD_OF_DISTRIBUTION: { readonly [K in Distribution['kind']]: string } = {
  constant: 'value',
  uniform: 'low',
  exponential: 'mean',
  weibull: 'scale',
  lognormal: 'mu',
  gamma: 'scale',
  pareto: 'minimum',
  mixture: 'parts',
  truncated: 'law',
  shifted: 'law',
  empirical: 'values',
}

const isDistribution = (value: object): value is Distribution =>
  FIELD_OF_DISTRIBUTION[(value as Distribution).kind] in value

/** The distributions in a part of a scenario that are not constant, each with the name of its field. */
function distributionsIn(value: unknown, field = ''): [field: string, distribution: Distribution][] {
  if (typeof value !== 'object' || value === null || BETWEEN_FAULTS.includes(field)) return []
  if (Array.isArray(value))
    return typeof value[0] === 'number' ? [] : value.flatMap(item => distributionsIn(item, field))
  if (isDistribution(value)) return value.kind === 'constant' ? [] : [[field, value]]
  return Object.entries(value).flatMap(([key, inner]) => distributionsIn(inner, key))
}

/** The largest number in some settings, outside lists of numbers and distributions. Counts are far below microseconds. */
function largestIn(value: unknown): number {
  if (typeof value === 'number') return value < Number.MAX_SAFE_INTEGER ? value : 0
  if (typeof value !== 'object' || value === null || (Array.isArray(value) && typeof value[0] === 'number')) return 0
  if (isDistribution(value) && value.kind !== 'constant') return 0
  return Object.values(value).reduce<number>((most, inner) => Math.max(most, largestIn(inner)), 0)
}

/** No fixed time of a service, of its processes or of what restarts them is longer than this, such as a `pre-stop`. */
export function longestTimerOf({ services, nodes, restarts = [], kubernetes }: Scenario, s: number): number {
  const { backup: _, ...service } = services[s]
  const ofRestarts = restarts
    .filter(restart => restart.service === s)
    .map(({ preStop, endpointLag }) => ({ preStop, endpointLag }))
  const ofPods = service.pods && { ...kubernetes, orders: [], sets: kubernetes!.sets[service.pods.set] }
  return largestIn([service, service.members.map(n => nodes[n].process), ofRestarts, ofPods])
}

const distributionsOf = (part: unknown): Map<Distribution, string> =>
  new Map(distributionsIn(part).map(([field, distribution]) => [distribution, field]))

/** The expected number of faults of a source in a trial. */
function occurrencesOf({ scenario }: Plan, { lifetime, times, repair, begins, probability = 1 }: Source): number {
  if (lifetime === null) return probability * times.filter(time => time < scenario.horizon).length
  const cycle = { life: lifetime, repair: repair.map(({ law: distribution }) => distribution), hours: begins?.hours }
  return probability * chanceOf(scenario, cycle, 'trials').rate * scenario.horizon
}

/** Expresses a chance as a random time: the length of its consequence with that chance, and otherwise zero. */
const withChance = (chance: number, distribution: Distribution): Distribution =>
  chance >= 1 || chance <= 0
    ? distribution
    : mixture([
        { weight: 1 - chance, law: constant(0) },
        { weight: chance, law: distribution },
      ])

/** The settings of a service, with each chance as a random time. Of a backup, only the restore delays requests. */
function timesOfService({ manual, backup, ...rest }: Service): object {
  return {
    ...rest,
    ...(manual && { manual: withChance(manual.fails, manual.time) }),
    ...(backup && { restore: backup.restore }),
    ...(backup?.fails && { failedBackup: withChance(backup.fails, constant(meanRestoreOf(backup))) }),
  }
}

/** A node without its failures and stalls, which are sources. */
const timesOfNode = ({ failures: _, disk, ...rest }: ClusterNode): object => ({ ...rest, sync: disk.sync })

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

const labelOf = (field: string, owner: string): string =>
  `\`${field.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}\` of ${owner}`

/** Collects random times. The draws of equal nodes add up, because those share their distributions. */
class RandomTimes {
  readonly found = new Map<Distribution, RandomTime>()

  add(time: RandomTime): void {
    const known = this.found.get(time.law)
    const perTrial = time.perTrial + (known?.perTrial ?? 0)
    // Two services may count the same draw, on a node that they share.
    const isAtMost = time.isAtMost === true || (known !== undefined && time.drawnFor === 'reaction')
    if (perTrial > 0) this.found.set(time.law, { ...time, perTrial, isAtMost })
  }

  /** Adds those in one part of the scenario. A time that no list names is drawn `stops` times, and may harm either way. */
  addAll(owner: string, part: unknown, { stops, isAtMost, requests, members, concurrency }: Occasions): void {
    for (const [distribution, field] of distributionsOf(part)) {
      const label = labelOf(field, owner)
      const holds = OF_WORK.includes(field) ? 1 / (members * concurrency) : 1 / members
      if (OF_WORK.includes(field) || OF_MESSAGES.includes(field)) {
        this.add({ label, law: distribution, drawnFor: 'request', perTrial: requests, holds })
      } else {
        this.add({
          label,
          law: distribution,
          drawnFor: 'reaction',
          perTrial: stops,
          isAtMost,
          mayBeTooShort: !WAITS.includes(field),
        })
      }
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
    const faults = new Map(asked.map(s => [s, new Map<Source, number>()]))
    const sources = plan.sources.filter(({ services }) => services.some(s => faults.has(s)))
    // Equal nodes share their distribution of lifetimes.
    for (const equal of groupBy(sources, source => source.lifetime ?? source).values()) {
      const each = occurrencesOf(plan, equal[0])
      addOfFaults(times, plan.scenario, equal[0], each * equal.length)
      for (const source of equal) for (const s of source.services) faults.get(s)?.set(source, each)
    }
    for (const s of asked) addOfService(times, plan.scenario, s, faults.get(s)!)
    return [...times.found.values()]
  })

function addOfFaults(times: RandomTimes, { nodes }: Scenario, { id, node, repair }: Source, perTrial: number): void {
  const owner = nodes[node]?.group ?? id
  for (const distribution of distributionsOf(repair).keys())
    times.add({ label: `the repair time of ${owner}`, law: distribution, drawnFor: 'repair', perTrial })
  const mode = nodes[node]?.failures.find(({ name }) => id === `${nodes[node].id}/${name}`)
  // A failure that comes without its warning is a kind of fault of its own, which `causes` bounds.
  for (const distribution of distributionsOf(mode?.warning).keys())
    times.add({ label: labelOf('lead', owner), law: distribution, drawnFor: 'reaction', perTrial, mayBeTooShort: true })
}

/** @param faults the sources that strike the service, each with its faults in a trial */
function addOfService(times: RandomTimes, scenario: Scenario, s: number, faults: ReadonlyMap<Source, number>): void {
  const { services, nodes, workloads, network, kubernetes, crews, spares, horizon } = scenario
  const service = services[s]
  const operations = operationsOn(scenario, s)
  const asking = workloads.filter(workload => workload.service === s)
  const oneOfEachGroup = (among: readonly number[]) => [...new Map(among.map(n => [nodes[n].group, nodes[n]])).values()]
  const groups = oneOfEachGroup(service.members)
  const anyStop: Occasions = {
    stops: sum([...faults.values(), ...operations.map(({ stops }) => stops)]),
    isAtMost: true,
    requests: (sum(asking.map(({ rate }) => rate)) * horizon) / SECOND,
    // One member may hold all connections.
    members: connectedTo(scenario, s).length > 0 ? 1 : Math.max(1, service.pods?.replicas ?? service.members.length),
    concurrency: service.concurrency,
  }
  // Where only operations stop equal members, each stop draws the times of a process once.
  const processStop: Occasions = { ...anyStop, isAtMost: faults.size > 0 || groups.length > 1 }
  for (const node of groups) times.addAll(node.group, timesOfNode(node), processStop)
  for (const { of, stops } of operations) times.addAll(of.id, of, { ...anyStop, stops, isAtMost: false })
  for (const { id, effect } of faults.keys()) times.addAll(id, effect, anyStop)
  for (const workload of asking) times.addAll(workload.id, workload, anyStop)
  times.addAll(service.id, timesOfService(service), anyStop)
  times.addAll('the network', network, anyStop)
  const awaited = [...faults.keys(), service.manual ?? {}] as RepairNeeds[]
  for (const c of new Set(awaited.flatMap(({ crew }) => crew ?? []))) times.addAll(crews![c].id, crews![c], anyStop)
  for (const k of new Set(awaited.flatMap(needs => needs.spares ?? [])))
    times.addAll(spares![k].id, spares![k], anyStop)
  if (service.pods === undefined) return
  const { sets, orders, endpointLag, podGc, ...others } = kubernetes!
  const set = sets[service.pods.set]
  times.addAll('kubernetes', { endpointLag }, processStop)
  const deletesNodes = others.deleteLostNode !== null || orders.some(({ order }) => order.kind === 'delete-node')
  times.addAll('kubernetes', { ...others, set, ...(deletesNodes && { podGc }) }, anyStop)
  for (const { group, boot } of oneOfEachGroup(set.hosts)) times.addAll(group, { boot }, anyStop)
}
