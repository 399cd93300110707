/**
 * The random times behind a target, and how often a trial draws each. They are found by walking the scenario, so a new
 * key is among them without an entry here. The lists below name only what is known to be harmless.
 */
import { constant, type Distribution, mixture } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  type ClusterNode,
  connectedTo,
  hasPrimary,
  meanRestoreOf,
  natureOf,
  type RepairNeeds,
  type Scenario,
  type Service,
  strikesProcess,
} from '../../../scenario/index.js'
import { chanceOf } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { remembered } from './missed.js'
import { hasLightTail } from './rare-draws.js'

type Source = Plan['sources'][number]

export interface RandomTime {
  /** Its key in the scenario, and the name of the part that has that key. */
  readonly label: string
  readonly law: Distribution
  /**
   * `repair`: it only keeps the victims of a fault down, as a step of the repair or a boot does. `reaction`: it follows a
   * fault or an operation, and may do anything. `request`: each request draws it.
   */
  readonly drawnFor: 'repair' | 'reaction' | 'request'
  readonly perTrial: number
  /** Of a repair: the sources whose faults it prolongs, each with its draws for one fault. */
  readonly prolongs?: ReadonlyMap<Source, number>
  /** Whether `perTrial` is only an upper bound, as for a promotion, which follows some faults and not others. */
  readonly isAtMost?: boolean
  /** Whether a draw can do harm by being short, as a warning can. */
  readonly mayBeTooShort?: boolean
  /** The share of the capacity that one draw holds up; absent for all. */
  readonly holds?: number
  /** Whether it is the work of a request, and not the time of a message, a write or a health check. */
  readonly isWork?: boolean
}

/** The times between faults, and the lifetimes of connections. `causes` bounds what trials have not seen of those. */
const BETWEEN_FAULTS = ['lifetime', 'stallEvery']
/** Each request draws these, and holds one slot of a member for so long. */
const OF_WORK = ['serviceTime', 'work', 'miss', 'after', 'think']
/** Each message, write or health check draws these. The later ones of the same link or disk wait behind it. */
const OF_MESSAGES = ['latency', 'by', 'lag', 'sync', 'timerSlack', 'healthCheck']
/** A change of leader waits for these. It does not wait for the `lag` of a replica. */
const OF_ELECTIONS = ['latency', 'by', 'sync', 'timerSlack']
/** A heuristic: a change of leader waits for at most so many messages, syncs and timers of each member. */
const WAITS_PER_MEMBER = 10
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
export function occurrencesOf(
  { scenario }: Plan,
  { lifetime, times, repair, begins, probability = 1 }: Source,
): number {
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
    healthCheck: rest.balancer?.check?.work,
    ...(manual && { manual: withChance(manual.fails, manual.time) }),
    ...(backup && { restore: backup.restore }),
    ...(backup?.fails && { failedBackup: withChance(backup.fails, constant(meanRestoreOf(backup))) }),
  }
}

/** A node without its failures and stalls, which are sources, and without its boot, which counts with them. */
const timesOfNode = ({ failures: _failures, boot: _boot, disk, ...rest }: ClusterNode): object => ({
  ...rest,
  sync: disk.sync,
})

/** The nodes that boot when a fault ends. */
export const bootingAfter = ({ effect, nodes }: Source): readonly number[] =>
  natureOf(effect.kind) === 'stop' && !strikesProcess(effect.kind) ? nodes : []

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
  readonly #repairs = new Map<Distribution, RandomTime & { perTrial: number; prolongs: Map<Source, number> }>()
  readonly #others = new Map<Distribution, RandomTime>()
  readonly #inElections = new Map<Distribution, RandomTime>()

  get all(): RandomTime[] {
    return [...this.#repairs.values(), ...this.#others.values(), ...this.#inElections.values()]
  }

  add(time: RandomTime): void {
    const known = this.#others.get(time.law)
    const perTrial = time.perTrial + (known?.perTrial ?? 0)
    // Two services may count the same draw, on a node that they share.
    const isAtMost = time.isAtMost === true || (known !== undefined && time.drawnFor === 'reaction')
    if (perTrial > 0) this.#others.set(time.law, { ...time, perTrial, isAtMost })
  }

  /** Adds one draw to each of so many faults of a source. */
  addRepair(label: string, distribution: Distribution, source: Source, faults: number): void {
    if (distribution.kind === 'constant' || faults === 0) return
    const time = this.#repairs.get(distribution) ?? {
      label,
      law: distribution,
      drawnFor: 'repair',
      perTrial: 0,
      prolongs: new Map(),
    }
    time.perTrial += faults
    time.prolongs.set(source, 1 + (time.prolongs.get(source) ?? 0))
    this.#repairs.set(distribution, time)
  }

  /** Adds those in one part of the scenario. A time that no list names is drawn `stops` times, and may harm either way. */
  addAll(owner: string, part: unknown, occasions: Occasions): void {
    const { stops, isAtMost, requests, checks = 0, members, concurrency, waitsOfElections = 0 } = occasions
    for (const [distribution, field] of distributionsOf(part)) {
      const label = labelOf(field, owner)
      if (waitsOfElections > 0 && OF_ELECTIONS.includes(field) && !hasLightTail(distribution)) {
        const perTrial = waitsOfElections + (this.#inElections.get(distribution)?.perTrial ?? 0)
        this.#inElections.set(distribution, {
          label,
          law: distribution,
          drawnFor: 'reaction',
          perTrial,
          isAtMost: true,
        })
      }
      const isWork = OF_WORK.includes(field)
      const holds = isWork ? 1 / (members * concurrency) : 1 / members
      if (isWork || OF_MESSAGES.includes(field)) {
        // Only some requests may draw it, such as those that miss a cache.
        const perTrial = field === 'healthCheck' ? checks : requests
        this.add({
          label,
          law: distribution,
          drawnFor: 'request',
          perTrial,
          holds,
          isWork,
          isAtMost: !hasLightTail(distribution),
        })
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
  /** The health checks of its members, if there is one a second. */
  readonly checks?: number
  readonly members: number
  readonly concurrency: number
  /** An upper bound on the messages, syncs and timers that its changes of leader wait for. */
  readonly waitsOfElections?: number
}

const lists = remembered<readonly RandomTime[]>()

/** The random times of these services, of their nodes, and of all that acts on them. */
export const randomTimesOf = (plan: Plan, asked: readonly number[]): readonly RandomTime[] =>
  lists(plan, asked.join(), () => {
    const times = new RandomTimes()
    const faults = new Map(asked.map(s => [s, new Map<Source, number>()]))
    const sources = plan.sources.filter(({ services }) => services.some(s => faults.has(s)))
    const { services, kubernetes } = plan.scenario
    const hostsOf = ({ pods }: Service): readonly number[] => (pods ? kubernetes!.sets[pods.set].hosts : [])
    const nodes = new Set(asked.flatMap(s => [...services[s].members, ...hostsOf(services[s])]))
    for (const [source, each] of addOfSources(times, plan, sources, nodes))
      for (const s of source.services) faults.get(s)?.set(source, each)
    for (const s of asked) addOfService(times, plan.scenario, s, faults.get(s)!)
    return times.all
  })

/** The random times for which these sources keep a domain down, or one node. */
export function randomTimesOfPart(plan: Plan, sources: readonly Source[], node?: number): RandomTime[] {
  const times = new RandomTimes()
  const faults = addOfSources(times, plan, sources, new Set(node === undefined ? [] : [node]))
  const anyStop = { stops: sum([...faults.values()]), isAtMost: true, requests: 0, members: 1, concurrency: 1 }
  addOfCrews(times, plan.scenario, sources, anyStop)
  if (node !== undefined) times.addAll(plan.scenario.nodes[node].group, timesOfNode(plan.scenario.nodes[node]), anyStop)
  return times.all
}

/**
 * Returns the expected faults of each source in a trial.
 *
 * @param needed the nodes whose boots count
 */
function addOfSources(
  times: RandomTimes,
  plan: Plan,
  sources: readonly Source[],
  needed: ReadonlySet<number>,
): Map<Source, number> {
  const counts = new Map<Source, number>()
  // Equal nodes share their distribution of lifetimes.
  for (const equal of Map.groupBy(sources, source => source.lifetime ?? source).values()) {
    const each = occurrencesOf(plan, equal[0])
    addOfWarning(times, plan.scenario, equal[0], each * equal.length)
    for (const source of equal) {
      addOfRepair(times, plan.scenario, source, each, needed)
      counts.set(source, each)
    }
  }
  return counts
}

function addOfRepair(
  times: RandomTimes,
  { nodes, domains }: Scenario,
  source: Source,
  perTrial: number,
  needed: ReadonlySet<number>,
): void {
  const owner = nodes[source.node]?.group ?? domains[source.domain]?.kind ?? source.id
  for (const { law } of source.repair) times.addRepair(`the repair time of ${owner}`, law, source, perTrial)
  // A shock strikes only some of its nodes, so fewer of their boots are drawn.
  const boots = source.hits === undefined ? perTrial : perTrial / source.nodes.length
  for (const n of bootingAfter(source))
    if (needed.has(n)) times.addRepair(`\`boot\` of ${nodes[n].group}`, nodes[n].boot, source, boots)
}

/** A failure that comes without its warning is a kind of fault of its own, which `causes` bounds. */
function addOfWarning(times: RandomTimes, { nodes }: Scenario, { id, node }: Source, perTrial: number): void {
  const mode = nodes[node]?.failures.find(({ name }) => id === `${nodes[node].id}/${name}`)
  for (const distribution of distributionsOf(mode?.warning).keys()) {
    times.add({
      label: labelOf('lead', nodes[node].group),
      law: distribution,
      drawnFor: 'reaction',
      perTrial,
      mayBeTooShort: true,
    })
  }
}

function addOfCrews(
  times: RandomTimes,
  { crews, spares }: Scenario,
  awaited: readonly RepairNeeds[],
  anyStop: Occasions,
): void {
  for (const c of new Set(awaited.flatMap(({ crew }) => crew ?? []))) times.addAll(crews![c].id, crews![c], anyStop)
  for (const k of new Set(awaited.flatMap(needs => needs.spares ?? [])))
    times.addAll(spares![k].id, spares![k], anyStop)
}

/** @param faults the sources that strike the service, each with its faults in a trial */
function addOfService(times: RandomTimes, scenario: Scenario, s: number, faults: ReadonlyMap<Source, number>): void {
  const { services, nodes, workloads, network, kubernetes, horizon } = scenario
  const service = services[s]
  const operations = operationsOn(scenario, s)
  const asking = workloads.filter(workload => workload.service === s)
  const oneOfEachGroup = (among: readonly number[]) => [...new Map(among.map(n => [nodes[n].group, nodes[n]])).values()]
  const groups = oneOfEachGroup(service.members)
  const allStops = sum([...faults.values(), ...operations.map(({ stops }) => stops)])
  const anyStop: Occasions = {
    stops: allStops,
    waitsOfElections: hasPrimary(service) ? allStops * service.members.length * WAITS_PER_MEMBER : 0,
    isAtMost: true,
    requests: (sum(asking.map(({ rate }) => rate)) * horizon) / SECOND,
    checks: (service.members.length * horizon) / SECOND,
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
  addOfCrews(times, scenario, [...faults.keys(), service.manual ?? {}], anyStop)
  // Operations and replacements boot nodes too, without a fault.
  if (operations.length > 0 || service.replacement !== undefined)
    for (const { group, boot } of groups) times.addAll(group, { boot }, processStop)
  if (service.pods === undefined) return
  const { sets, orders, endpointLag, podGc, ...others } = kubernetes!
  const set = sets[service.pods.set]
  times.addAll('kubernetes', { endpointLag }, processStop)
  const deletesNodes = others.deleteLostNode !== null || orders.some(({ order }) => order.kind === 'delete-node')
  times.addAll('kubernetes', { ...others, set, ...(deletesNodes && { podGc }) }, anyStop)
  if (operations.length > 0)
    for (const { group, boot } of oneOfEachGroup(set.hosts)) times.addAll(group, { boot }, anyStop)
}
