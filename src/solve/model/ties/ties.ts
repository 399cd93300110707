/**
 * The one place that decides whether formulas bound the downtime of members that do not fail independently.
 *
 * The calendar and the formulas for shocks and crews say exactly when the faults themselves overlap. Whatever lengthens
 * an absence is then added as if it fell at a random moment. That is false if the absences are tied to each other: two
 * replicas that are patched an hour apart never overlap, but if each then copies for three hours, they do every week.
 *
 * So a service has an upper bound only if its members' absences are not tied, or if nothing lengthens them. A failover
 * of the service itself does not count, because all of it is downtime whatever else is down.
 */
import {
  hasPrimary,
  needsAll,
  refusesStale,
  type Scenario,
  type Service,
  writtenIndex,
} from '../../../scenario/index.js'
import { awaitingOf, resyncOf } from '../replication/awaited.js'
import { neededBy } from '../structure/needed.js'
import { type AbsenceSource, dependentSourcesOf, waitsOf } from './sources.js'

/** Absences of different members that depend on each other, and that last longer than their faults. */
export interface TiedAbsences {
  /** The ids of the faults and failure modes that are tied. */
  readonly sources: readonly string[]
  /** Whether they begin together, by the calendar or a shock. Otherwise only their ends are tied, by a common wait. */
  readonly beginTogether: boolean
  /** Whether only automatic failovers within the members lengthen them, which take no longer after a long repair. */
  readonly onlyFailovers: boolean
  /** A clause for the reader: what ties them, and what lengthens them. */
  readonly reason: string
}

/** What keeps a service down, or a member away, for longer than the faults last. Null for nothing. */
type Lengthening = (service: Service) => string | null

/** Each key of a service with what it adds to an absence; null if it adds nothing. A new key does not compile without an entry. */
const lengthenings: { readonly [Key in keyof Service]-?: Lengthening | null } = {
  redundancy: waitsForLastPrimary,
  standby: waitsForLastPrimary,
  replication: waitsForReplicas,
  manual: ({ id, manual }) => (manual === undefined ? null : `a failover of ${id} may wait for a person`),
  // These decide which members are needed. Each service that they name is asked by itself.
  id: null,
  members: null,
  of: null,
  dependsOn: null,
  ofFallbacks: null,
  uncountedCall: null,
  sharding: null,
  readsOf: null,
  readsFrom: null,
  // These change how often members fail, or what is lost with them.
  dormancy: null,
  provider: null,
  storage: null,
  // Formulas refuse these, or have no upper bound with them anyway.
  pods: null,
  replacement: null,
  backup: null,
  // These concern only requests.
  balancer: null,
  checkTime: null,
  turnedOff: null,
  concurrency: null,
  slots: null,
  queue: null,
  whenFull: null,
  work: null,
  errors: null,
  errorStatus: null,
  cache: null,
  warmUp: null,
  calls: null,
  nearest: null,
  needsMajority: null,
  // These change nothing that happens.
  stateful: null,
  forecastFactor: null,
  notModelled: null,
  hours: null,
}

/** Where replicas are awaited, the members know who is in sync, and `waitsForReplicas` applies. */
function waitsForLastPrimary(service: Service): string | null {
  const waits = refusesStale(service) && awaitingOf(service) === null
  return waits ? `${service.id} promotes no member that has missed writes` : null
}

function waitsForReplicas(service: Service): string | null {
  const { id, replication } = service
  if (replication?.maxLag !== undefined) return `${id} promotes no replica that is far behind`
  if (awaitingOf(service) === null) return null
  if (resyncOf(service) > 0) return `a member of ${id} that returns must copy before it counts`
  return replication?.fallBack === undefined ? null : `${id} waits for a replica until it falls back`
}

/** A source with the members that it strikes, and the services with failovers within those. */
interface Strike {
  readonly source: AbsenceSource
  readonly members: readonly number[]
  readonly failingOver: readonly Service[]
}

const known = new WeakMap<Scenario, (TiedAbsences | null)[]>()

/** Why formulas have no upper bound for the members of a service; null if they have one. */
export function tiedAbsencesOf(scenario: Scenario, s: number): TiedAbsences | null {
  if (dependentSourcesOf(scenario).length === 0) return null
  const ofScenario = known.get(scenario) ?? []
  known.set(scenario, ofScenario)
  if (ofScenario[s] === undefined) ofScenario[s] = tiesAmongMembers(scenario, writtenIndex(scenario, s))
  return ofScenario[s]
}

/** The reason for the first such service among those that a service needs; null if there is none. */
export function tieBehind(scenario: Scenario, s: number): string | null {
  if (dependentSourcesOf(scenario).length === 0) return null
  return neededBy(scenario, s).flatMap(n => tiedAbsencesOf(scenario, n)?.reason ?? [])[0] ?? null
}

function tiesAmongMembers(scenario: Scenario, s: number): TiedAbsences | null {
  const service = scenario.services[s]
  // Members in series need no overlap for an outage, so the sum of their bounds holds at any times.
  if (needsAll(service) || needsAllNodes(service)) return null
  const strikes = strikesOn(scenario, service)
  return byCalendar(service, strikes) ?? byShock(service, strikes) ?? byWait(scenario, service, strikes)
}

const needsAllNodes = ({ redundancy, members, sharding }: Service): boolean =>
  redundancy.kind === 'k-of-n' && redundancy.needs === members.length && sharding === undefined

function byCalendar(service: Service, strikes: readonly Strike[]): TiedAbsences | null {
  const timed = strikes.filter(({ source }) => source.isTimed)
  if (timed.length < 2 || !reachSeveralMembers(timed)) return null
  const waiting = timed.find(({ source }) => source.waitsFor.length > 0)?.source
  const averaged = timed.find(({ source }) => source.hasAveragedLength)?.source
  const lengthening =
    (waiting && `the repair of ${waiting.id} waits for ${waiting.waitsFor[0]}`) ??
    (averaged && `${averaged.id} ends with boots or further steps whose lengths vary`) ??
    lengtheningOf(service, timed)
  return lengthening === null ? null : tied(timed, true, `${namesOf(timed)} keep to given times, and ${lengthening}`)
}

function byShock(service: Service, strikes: readonly Strike[]): TiedAbsences | null {
  const shocks = strikes.filter(({ source, members }) => source.isShock && members.length > 1)
  const lengthening = shocks.length === 0 ? null : lengtheningOf(service, shocks)
  if (lengthening === null) return null
  const inner = shocks.flatMap(({ failingOver }) => failingOver)
  const onlyFailovers = [service, ...inner].every(one => ownLengtheningsOf(one).length === 0)
  const reason = `${shocks[0].source.id} strikes several members at once, and ${lengthening}`
  return { ...tied(shocks, true, reason), onlyFailovers }
}

/**
 * Failures that wait for the same thing still begin at random. So automatic failovers fall at random moments, and the
 * waits for replicas are bounded by a whole wait for each failure (`replication/stalls.ts`). That leaves the waits whose
 * length depends on another repair.
 */
function byWait(scenario: Scenario, service: Service, own: readonly Strike[]): TiedAbsences | null {
  const manual = manualFailoversWithin(scenario, service)
  const strikes = [...own, ...manual]
  for (const wait of new Set(strikes.flatMap(({ source }) => source.waitsFor))) {
    const isTied = ({ source }: Strike): boolean =>
      source.waitsFor.includes(wait) || (wait === 'working hours' && source.isTimed)
    const waiting = strikes.filter(isTied)
    if (waiting.length < 2 || !reachSeveralMembers(waiting)) continue
    const person = manual.find(isTied)?.failingOver[0]
    const lengthening = waitsForLastPrimary(service) ?? (person && lengthenings.manual!(person))
    if (lengthening) return tied(waiting, false, `members of ${service.id} depend on ${wait}, and ${lengthening}`)
  }
  return null
}

const ownLengtheningsOf = (service: Service): string[] =>
  Object.values(lengthenings).flatMap(lengthening => lengthening?.(service) ?? [])

function lengtheningOf(service: Service, strikes: readonly Strike[]): string | null {
  const inner = strikes.flatMap(({ failingOver }) => failingOver.map(({ id }) => `${id} then fails over`))
  return ownLengtheningsOf(service)[0] ?? inner[0] ?? null
}

const tied = (strikes: readonly Strike[], beginTogether: boolean, reason: string): TiedAbsences => ({
  sources: strikes.map(({ source }) => source.id),
  beginTogether,
  onlyFailovers: false,
  reason,
})

const reachSeveralMembers = (strikes: readonly Strike[]): boolean =>
  new Set(strikes.flatMap(({ members }) => members)).size > 1

function namesOf(strikes: readonly Strike[]): string {
  const [first, second] = strikes.map(({ source }) => source.id)
  return strikes.length === 2 ? `${first} and ${second}` : `${first} and ${strikes.length - 1} other faults`
}

/** For each member of a service of services, the services that it needs. One that all of them need is in series. */
function servicesByMember(scenario: Scenario, { of = [] }: Service): number[][] {
  const needed = of.map(member => neededBy(scenario, member))
  return needed.map(own => own.filter(n => !needed.every(other => other.includes(n))))
}

function strikesOn(scenario: Scenario, service: Service): Strike[] {
  const { services } = scenario
  const byMember = servicesByMember(scenario, service)
  const places = new Map(service.members.map((n, m) => [n, m]))
  const strikeOf = (source: AbsenceSource): Strike => {
    if (service.of === undefined)
      return { source, members: [...new Set(source.nodes.flatMap(n => places.get(n) ?? []))], failingOver: [] }

    // A member that is a service is struck if anything that it needs is.
    const nodes = new Set(source.nodes)
    const isStruck = (n: number): boolean =>
      source.service === writtenIndex(scenario, n) || services[n].members.some(node => nodes.has(node))
    const reaches = (n: number): boolean => neededBy(scenario, n).some(isStruck)
    const failsOver = (n: number): boolean =>
      hasPrimary(services[n]) && (services[n].of === undefined ? isStruck(n) : reaches(n))
    return {
      source,
      members: [...byMember.keys()].filter(m => byMember[m].some(isStruck)),
      failingOver: byMember.flatMap(own => own.filter(failsOver)).map(n => services[n]),
    }
  }

  return dependentSourcesOf(scenario)
    .map(strikeOf)
    .filter(({ members }) => members.length > 0)
}

/** A member whose failover waits for a crew is away as if its repair did. */
function manualFailoversWithin(scenario: Scenario, service: Service): Strike[] {
  return servicesByMember(scenario, service).flatMap((needed, m) =>
    needed.flatMap((n): Strike[] => {
      const inner = scenario.services[n]
      if (inner.manual === undefined) return []
      const source: AbsenceSource = {
        id: `${inner.id}/failover`,
        nodes: inner.members,
        service: n,
        isTimed: false,
        isShock: false,
        waitsFor: waitsOf(scenario, inner.manual),
        hasAveragedLength: false,
      }
      return [{ source, members: [m], failingOver: [inner] }]
    }),
  )
}
