/** The limits of presets that a scenario meets. Each is on the product's page, and keeps open the targets that it could change. */

import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { printDuration, SECOND } from '../../base/units/index.js'
import {
  isAbout,
  isAboutData,
  largestValueOf,
  type MetricBounds,
  type MetricFamily,
  type Note,
  type ScenarioEdit,
  traitsOf,
  type VerdictDoubt,
} from '../../results/index.js'
import {
  type FaultTime,
  faultsWithCoverage,
  followsReplication,
  isOfLinks,
  leaderStruck,
  linesToWrite,
  type Measure,
  mayLead,
  messagesHit,
  natureOf,
  nodesInside,
  nodesStruck,
  productOf,
  type Scenario,
  type Service,
  timeOfAll,
  timeOfFault,
} from '../../scenario/index.js'
import { asOutages } from './gaps/as-outages.js'
import { type Gap, OF_FAILURES, sentenceOf, serviceMeasured } from './gaps/gap.js'
import { SLIGHT_SHARE, shareOfGap, withFailedShare, withGaps } from './gaps/widening.js'
import { lateMessagesFor } from './late-messages.js'
import { limitsOfLeftOutAlerts } from './left-out-alerts.js'
import { unseenByData } from './replication/unseen-by-data.js'
import { lineForLag, whyLagIsNeeded } from './replication/unstated-lag.js'
import { askedBy } from './structure/needed.js'

interface PresetLimit {
  readonly why: string
  /** What to write, unless `why` says that. */
  readonly remedy?: string
  /** The metrics that it can change, and whether the product may be worse than the preset or better. */
  readonly families: readonly MetricFamily[]
  readonly product: 'worse' | 'better'
  /** The factor by which it can change them; absent without a bound. */
  readonly factor?: number
  /** The share of the time, or of the requests, that it can fail; absent without a bound. */
  readonly share?: number
  /** The outages that it can cause at worst. They bound time and requests, but not what becomes of data. */
  readonly waits?: Gap['waits']
}

type LimitFinder = (scenario: Scenario, service: Service) => PresetLimit | null

const downFor = (scenario: Scenario, service: Service, times: readonly FaultTime[]): Pick<Gap, 'waits'> =>
  asOutages(scenario, [scenario.services.indexOf(service)], timeOfAll(times))

const OF_DOWNTIME: readonly MetricFamily[] = ['uptime', 'periods', 'minutes', 'leader', 'requests']

/** With their defaults, these products acknowledge a write before it is on any disk. */
function syncsLater({ redundancy, replication }: Service): boolean {
  const { preset = redundancy.kind, acks } = replication ?? {}
  return /^(kafka|cassandra|mysql|redis-)/.test(preset) || (preset === 'mongodb' && acks === 1)
}

const unsyncedWrites: LimitFinder = (scenario, service) => {
  if (service.replication === undefined || !syncsLater(service)) return null
  const { copies } = service.replication
  const holders = service.sharding === undefined ? service.members.slice(0, copies) : service.members
  const inside = nodesInside(scenario)
  const stopsAll = (nodes: readonly number[]): boolean => holders.filter(n => nodes.includes(n)).length >= copies
  // Redis keeps its writes in the process, and the others hand them to the kernel.
  const kinds = ['crash', 'power', ...(service.redundancy.kind.startsWith('redis-') ? ['kill-process'] : [])]
  const found =
    scenario.faults.find(
      ({ effect }) =>
        kinds.includes(effect.kind) && leaderStruck(effect) < 0 && stopsAll(nodesStruck(scenario, effect, inside)),
    ) ?? scenario.domains.find(({ failures }, d) => failures.some(one => one.effect === 'power') && stopsAll(inside[d]))
  if (found === undefined) return null
  const why = `${found.id} stops every copy of ${service.id} at once, and the preset keeps writes that were not yet on disk`
  return { why, families: ['lost-data'], product: 'worse' }
}

const loadingReplicas: LimitFinder = (_, { id, redundancy }) => {
  if (redundancy.kind !== 'redis-sentinel' || redundancy.config.load === undefined) return null
  const why = `the preset counts the lost writes of ${id} as if a replica received them while it loads`
  return { why, families: ['lost-data'], product: 'worse' }
}

/** The faults that cut a link between members, with the links that they cut. */
function cutsIn(scenario: Scenario, { members }: Service) {
  const inside = nodesInside(scenario)
  return scenario.faults.flatMap(fault => {
    const hits = natureOf(fault.effect.kind) === 'cut' ? messagesHit(fault.effect, inside) : null
    const isCut = (a: number, b: number): boolean => hits !== null && a !== b && (hits(a, b) || hits(b, a))
    return members.some(a => members.some(b => isCut(a, b))) ? [{ fault, isCut }] : []
  })
}

const shortPartitions: LimitFinder = (scenario, service) => {
  if (service.redundancy.kind !== 'consul') return null
  const timeout = service.redundancy.config.multiplier * SECOND
  const found = cutsIn(scenario, service)
    .map(({ fault }) => fault)
    .filter(({ duration }) => mean(duration) >= timeout / 2 && mean(duration) < timeout)
  if (found.length === 0) return null
  const line = linesToWrite(scenario, { path: ['faults', found[0].id, 'for'], value: printDuration(2 * timeout) })
  const why = `Consul's leader steps down during ${found[0].id}, and that of the preset does not; ${line} for the worst case`
  const times = found.map(fault => timeOfFault(scenario, fault))
  return { why, families: [...OF_DOWNTIME, 'outages'], product: 'worse', ...downFor(scenario, service, times) }
}

const chainedSecondaries: LimitFinder = (scenario, service) => {
  if (service.redundancy.kind !== 'mongodb') return null
  const { members } = service
  const found = cutsIn(scenario, service).find(({ isCut }) =>
    members.some(a => members.some(b => isCut(a, b) && members.some(via => !isCut(a, via) && !isCut(via, b)))),
  )
  if (found === undefined) return null
  const why = `during ${found.fault.id}, a secondary of MongoDB can copy from another one, and that of the preset cannot`
  return { why, families: [...OF_DOWNTIME, 'outages', 'lost-data', 'stale-reads'], product: 'better' }
}

/**
 * Without `replication` no replica lags, so the first member that returns is promoted. Patroni waits for the one that
 * failed last. Of two members with exponential repairs, that takes twice as long. More seldom fail together by chance.
 */
const uncountedLag: LimitFinder = (scenario, service) => {
  const { id, redundancy, members } = service
  if (redundancy.kind !== 'patroni' || followsReplication(service)) return null
  if (!scenario.workloads.some(workload => scenario.services[workload.service] === service)) return null
  const inside = nodesInside(scenario)
  const holders = members.filter((_, m) => mayLead(service, m))
  const strikes = scenario.faults
    .filter(({ effect }) => natureOf(effect.kind) === 'stop' && leaderStruck(effect) < 0)
    .map(({ effect }) => nodesStruck(scenario, effect, inside))
    .filter(nodes => holders.some(n => !nodes.includes(n)))
  const why = `Patroni promotes no replica that is far behind; ${lineForLag(scenario, id)}`
  const limit = { why, families: OF_DOWNTIME, product: 'worse' } as const
  if (holders.every(n => strikes.some(nodes => nodes.includes(n)))) return limit
  return holders.length === 2 && holders.every(n => scenario.nodes[n].failures.length > 0)
    ? { ...limit, factor: 2 }
    : null
}

/** `DefaultLockRetryTime` in Consul's api/lock.go. */
const LOCK_RETRY = 5 * SECOND

const blockedLocks: LimitFinder = (scenario, { id, redundancy }) => {
  if (redundancy.kind !== 'consul-lock' || redundancy.config.lockDelay % LOCK_RETRY === 0) return null
  const { lockDelay } = redundancy.config
  const rounded = Math.ceil(lockDelay / LOCK_RETRY) * LOCK_RETRY
  const line = { path: ['services', id, 'protocol', 'consul-lock', 'lock-delay'], value: printDuration(rounded) }
  const why = `Consul's client tries the lock of ${id} only every 5s; ${linesToWrite(scenario, line)}`
  // A failover includes the delay, so it grows by a smaller factor than the delay does.
  return { why, families: OF_DOWNTIME, product: 'worse', factor: rounded / lockDelay }
}

/** Nothing is known of what such a fault does, so it can change all that depends on the service's reaction. */
const OF_REACTIONS: readonly MetricFamily[] = [
  ...OF_DOWNTIME,
  'outages',
  'first-outage',
  'partial',
  'lost-data',
  'conflicts',
  'stale-reads',
  'latency',
  'balance',
]

const unmodelledFault: LimitFinder = (scenario, asked) => {
  const service = asked.readsOf === undefined ? asked : scenario.services[asked.readsOf]
  const faults = faultsWithCoverage(scenario, service, 'not-modelled')
  if (faults.length === 0) return null
  const [{ kind, name }] = faults
  const why = `the preset ${productOf(service)!.name} of ${service.id} does not model ${kind} (${name})`
  const times = faults.map(({ time }) => time!())
  const remedy = asCrash(scenario, service, name)
  return { why, remedy, families: OF_REACTIONS, product: 'worse', ...downFor(scenario, service, times) }
}

/** Every preset knows what a crash does. A fault on links takes no node away, so its place is taken by a partition. */
function asCrash(scenario: Scenario, service: Service, name: string): string {
  const effect = scenario.faults.find(({ id }) => id === name)?.effect
  if (effect === undefined) return `write it as a failure that crashes the nodes of ${service.id}`
  const struck = effect.kind === 'one-way' ? effect.from : nodesStruck(scenario, effect, nodesInside(scenario))
  const names = `[${struck.flatMap(n => scenario.nodes[n]?.id ?? []).join(', ')}]`
  const at = (key: string, value: string | null): ScenarioEdit => ({ path: ['faults', name, key], value })
  const lines = [
    at(effect.kind, null),
    at('factor', null),
    at(effect.kind === 'one-way' ? 'partition' : 'crash', names),
  ]
  const length = effect.kind === 'clock-step' ? [at('by', null), at('for', printDuration(Math.abs(effect.by)))] : []
  return `to take those nodes away instead, ${linesToWrite(scenario, ...lines, ...length)}`
}

const lateMessages: LimitFinder = (scenario, service) => {
  const found = lateMessagesFor(scenario, service).sort((a, b) => b.share - a.share)
  if (found.length === 0) return null
  const limit = { why: found[0].why, families: OF_REACTIONS, product: 'worse' } as const
  const share = sum(found.map(one => one.share))
  // If the network alone makes nothing late, the faults cost at most their time.
  const isOfFaults = lateMessagesFor({ ...scenario, faults: [] }, service).length === 0
  const times = scenario.faults.filter(({ effect }) => isOfLinks(effect)).map(fault => timeOfFault(scenario, fault))
  const { waits } = isOfFaults ? downFor(scenario, service, times) : {}
  return { ...limit, share, ...(waits && waits.rate * waits.mean < share && { waits }) }
}

const isUnmodelled = (scenario: Scenario, s: number): boolean =>
  [unmodelledFault, lateMessages].some(find => find(scenario, scenario.services[s]) !== null)

const LIMITS: readonly LimitFinder[] = [
  unmodelledFault,
  lateMessages,
  unsyncedWrites,
  loadingReplicas,
  shortPartitions,
  chainedSecondaries,
  uncountedLag,
  blockedLocks,
]

function servicesBehind(scenario: Scenario, target: Measure): number[] {
  const s = serviceMeasured(scenario, target)
  if (s === null) return []
  return isAboutData(target) ? [s] : askedBy(scenario, s)
}

/** Whether a fault that a preset does not model can change a metric. No formula and no advice then proves a target on it. */
export const meetsUnmodelledFault = (scenario: Scenario, target: Measure): boolean =>
  isAbout(target.metric, ...OF_REACTIONS) && servicesBehind(scenario, target).some(s => isUnmodelled(scenario, s))

/** The same for the downtime of service `s`. */
export const hasUnmodelledFault = (scenario: Scenario, s: number): boolean =>
  askedBy(scenario, s).some(n => isUnmodelled(scenario, n))

/** A limit changes only the verdicts of targets. The warning is for the other results, which leave such a fault out too. */
export function notesOnUnmodelledFaults(...variants: readonly Scenario[]): Note[] {
  const reasons = variants.flatMap(scenario =>
    scenario.services
      .flatMap(service => [unmodelledFault, lateMessages].flatMap(find => find(scenario, service) ?? []))
      .filter(({ share = 1 }) => share >= SLIGHT_SHARE)
      .map(({ why }) => why),
  )
  const [first, ...others] = new Set(reasons)
  if (first === undefined) return []
  const more = others.length > 0 ? `, with ${others.length} more of this kind` : ''
  return [{ code: 'R555', severity: 'warning', message: `the real system may do worse: ${first}${more}` }]
}

/** Widens the bounds of a target by the limits that it meets, by alerts that are left out and by a lag that is not stated; null if it meets none. */
export function presetDoubt(scenario: Scenario, target: Measure, before: MetricBounds): VerdictDoubt | null {
  const limits = servicesBehind(scenario, target)
    .flatMap(s => LIMITS.flatMap(find => find(scenario, scenario.services[s]) ?? []))
    .filter(({ families }) => isAbout(target.metric, ...families))
  limits.push(...unseenByData(scenario, target).map(unseen => ({ ...unseen, families: [] })))
  const ofAlerts = limitsOfLeftOutAlerts(scenario, target, servicesBehind(scenario, target))
  limits.push(...ofAlerts.map(alerts => ({ ...alerts, families: [] })))
  const ofLag = whyLagIsNeeded(scenario, target)
  if (ofLag !== null) limits.push({ why: ofLag, families: [], product: 'worse' })
  if (limits.length === 0) return null

  // Each limit widens the end on its side: by its share of failures, by its factor, or else without a bound.
  const { higherIsBetter = false } = traitsOf(target.metric)
  const most = largestValueOf(target.metric)
  let { low, high } = before
  for (const { product, factor = Infinity, share, waits } of limits) {
    const byShare =
      waits !== undefined && isAbout(target.metric, ...OF_FAILURES, 'leader')
        ? withGaps(scenario, target, { low, high }, [{ waits }])
        : share === undefined
          ? null
          : withFailedShare(scenario, target, { low, high }, share)
    const isBounded = factor < Infinity && !higherIsBetter
    if (byShare !== null) ({ low, high } = byShare)
    else if ((product === 'worse') === higherIsBetter) low = isBounded ? low / factor : 0
    else high = isBounded ? Math.min(most, high * factor) : most
  }

  // The limit with the largest share is named.
  const [named] = limits.sort((a, b) => shareOfGap(b) - shareOfGap(a))
  return { low, high, kind: 'preset-limit', why: sentenceOf(named) }
}
