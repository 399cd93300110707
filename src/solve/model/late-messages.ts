/** Time-outs of products that their presets do not apply to slow or lossy links, and how often a message can miss them. */
import { type Distribution, survivalQuantile } from '../../base/distributions/index.js'
import { pow, sum } from '../../base/numerics/index.js'
import { printDuration, SECOND } from '../../base/units/index.js'
import {
  classOfDomains,
  messagesHit,
  natureOf,
  nodesByMember,
  nodesInside,
  RETRANSMISSION,
  type Scenario,
  type Service,
  waitLimitsOf,
} from '../../scenario/index.js'

export interface LateMessages {
  readonly why: string
  /** An upper bound for the share of the time, or of the requests, that they can fail. */
  readonly share: number
}

/** What slows the messages on some links: a fault, or a class of `network`. */
interface Hindrance {
  readonly name: string
  readonly delay?: Distribution
  readonly loss?: number
}

/** The number that stands for the clients as the sender or receiver of a message. */
const CLIENTS = -1

/** The classes of the links between two sets of nodes. */
function classesBetween(scenario: Scenario, some: readonly number[], others: readonly number[]): Hindrance[] {
  const domain = (n: number): number => scenario.nodes[n].domain
  const twoPerDomain = (nodes: readonly number[]): number[] =>
    [...Map.groupBy(nodes, domain).values()].flatMap(own => own.slice(0, 2))
  const receivers = twoPerDomain(others)
  const classes = twoPerDomain(some).flatMap(a =>
    receivers.flatMap(b => (a === b ? [] : [classOfDomains(scenario, domain(a), domain(b))])),
  )
  return [...new Set(classes)].map(c => {
    const { latency, loss } = scenario.network.classes[c]
    return { name: 'the network', delay: latency, loss }
  })
}

/** The faults that delay or lose some messages between two sets of nodes. A loss of all is a cut, which presets know. */
function faultsBetween(scenario: Scenario, some: readonly number[], others: readonly number[]): Hindrance[] {
  return scenario.faults.flatMap(({ id, effect }): Hindrance[] => {
    if (effect.kind !== 'delay' && (effect.kind !== 'loss' || effect.loss === 1)) return []
    const joins = (senders: readonly number[], receivers: readonly number[]): boolean => {
      const reached = effect.to.filter(n => receivers.includes(n))
      return effect.from.some(a => senders.includes(a) && reached.some(b => a !== b))
    }
    if (!joins(some, others) && !joins(others, some)) return []
    return [effect.kind === 'delay' ? { name: id, delay: effect.by } : { name: id, loss: effect.loss }]
  })
}

/** The chances at which the tails of delays are cut off. Each gives a bound, and the least counts. */
const TAILS = [1e-15, 1e-12, 1e-9, 1e-6, 1e-3]

/**
 * An upper bound for the chance that a round trip takes longer than `limit`, if all hindrances act at once, both ways.
 *
 * Each of n delays exceeds its upper ε-quantile with the chance ε. Otherwise a rest of the limit remains for lost
 * messages. The timer of retransmissions doubles, so k losses on both ways together take at most 2ᵏ − 1 times the first
 * wait. With a loss of q, there are k or more with a chance of at most (k + 1) qᵏ. So the bound is 2 n ε + (k + 1) qᵏ.
 *
 * For example, a limit of 2 s and a first wait of 0.2 s need k = 4, and a loss of 1% gives 5e-8.
 */
function chanceOfLateness(hindrances: readonly Hindrance[], limit: number): number {
  const delays = hindrances.flatMap(({ delay }) => delay ?? [])
  const loss = Math.min(1, sum(hindrances.map(({ loss = 0 }) => loss)))
  const bounds = TAILS.map(tail => {
    const rest = limit - 2 * sum(delays.map(delay => survivalQuantile(delay, tail)))
    if (rest <= 0) return 1
    let losses = 1
    for (let wait = RETRANSMISSION; wait < rest; wait = 2 * wait + RETRANSMISSION) losses++
    return 2 * delays.length * tail + (losses + 1) * pow(loss, losses)
  })
  return Math.min(1, ...bounds)
}

/** The chance on the worst class of links, with the hindrance that has the largest chance by itself. */
function worstLateness(classes: readonly Hindrance[], faults: readonly Hindrance[], limit: number) {
  const alone = (one: Hindrance): number => chanceOfLateness([one], limit)
  const [main] = [...faults, ...classes].sort((a, b) => alone(b) - alone(a))
  const chance = Math.max(0, ...classes.map(one => chanceOfLateness([one, ...faults], limit)))
  return { name: main?.name, chance }
}

/** The machines that can hold the copies of a service. */
function machinesFor({ services, kubernetes }: Scenario, service: Service): readonly number[] {
  if (service.pods !== undefined) return kubernetes!.sets[service.pods.set].hosts
  return nodesByMember(services, services.indexOf(service)).flat()
}

/** The defaults of `write_request_timeout` and `read_request_timeout` in cassandra.yaml. */
const CASSANDRA_TIMEOUT = { write: 2 * SECOND, read: 5 * SECOND }

/** A coordinator gives up on replicas that answer late. It needs no other node if it has the only copy that it asks. */
function ofCassandra(scenario: Scenario, asked: Service): LateMessages | null {
  const service = asked.readsOf === undefined ? asked : scenario.services[asked.readsOf]
  if (service.replication?.preset !== 'cassandra') return null
  const { acks, readFrom, copies } = service.replication
  const forwards = copies < service.members.length
  const writesWait = asked === service && (acks > 1 || forwards)
  if (!writesWait && readFrom === 1 && !forwards) return null
  const limit = writesWait ? CASSANDRA_TIMEOUT.write : CASSANDRA_TIMEOUT.read
  const machines = machinesFor(scenario, service)
  const struck = [...machines, ...service.members]
  const classes = classesBetween(scenario, machines, machines)
  const { name, chance } = worstLateness(classes, faultsBetween(scenario, struck, struck), limit)
  const why = `${name} can make replicas of ${service.id} miss Cassandra's timeout of ${printDuration(limit)}, which the preset does not model`
  return { why, share: Math.min(1, copies * chance) }
}

/** Faults take a slow replica out of the in-sync set, and losses have a bound of their own. The usual latency does neither. */
function ofInSyncSet(scenario: Scenario, service: Service): LateMessages | null {
  const { replication } = service
  if ((replication?.preset !== 'kafka' && replication?.preset !== 'mysql') || replication.acks === 1) return null
  const limit = waitLimitsOf(replication, 0).fallBack
  if (limit === Infinity) return null
  const machines = machinesFor(scenario, service)
  const classes = classesBetween(scenario, machines, machines).map(one => ({ ...one, loss: 0 }))
  const why = `the latency of the network can keep replicas of ${service.id} behind for over ${printDuration(limit)}, which the preset does not model`
  return { why, share: Math.min(1, replication.copies * worstLateness(classes, [], limit).chance) }
}

/**
 * A node is not ready once all renewals of its lease in a grace period have failed, and the preset sees only its link to
 * the clients. A renewal is taken to fail if it lasts until the next one, and independently of the others.
 */
function ofLeases(scenario: Scenario, service: Service): LateMessages | null {
  if (service.pods === undefined) return null
  const { controlPlane, gracePeriod, leaseRenewal } = scenario.kubernetes!
  if (controlPlane === undefined) return null
  const hosts = machinesFor(scenario, service)
  const inside = nodesInside(scenario)
  const cut = scenario.faults.find(({ effect }) => {
    if (natureOf(effect.kind) !== 'cut' && (effect.kind !== 'loss' || effect.loss < 1)) return false
    const hits = messagesHit(effect, inside)!
    const isCut = (a: number, b: number): boolean => a !== b && (hits(a, b) || hits(b, a))
    const reached = (nodes: readonly number[]): number[] => nodes.filter(n => !isCut(n, CLIENTS))
    return reached(controlPlane.nodes).some(a => reached(hosts).some(b => isCut(a, b)))
  })
  const classes = classesBetween(scenario, hosts, controlPlane.nodes)
  const late = worstLateness(classes, faultsBetween(scenario, hosts, controlPlane.nodes), leaseRenewal)
  const renewals = Math.max(1, Math.floor(gracePeriod / leaseRenewal) - 1)
  const why = `${cut?.id ?? late.name} can keep the nodes of ${service.id} from the control plane, which the preset kubernetes does not model`
  return { why, share: cut === undefined ? Math.min(1, hosts.length * pow(late.chance, renewals)) : 1 }
}

/** A smaller share is 30 ms in a year, and is left out so that ordinary networks keep their exact formulas. */
const NEGLIGIBLE_LATE_SHARE = 1e-9

export const lateMessagesFor = (scenario: Scenario, service: Service): LateMessages[] =>
  [ofCassandra, ofInSyncSet, ofLeases]
    .flatMap(find => find(scenario, service) ?? [])
    .filter(({ share }) => share >= NEGLIGIBLE_LATE_SHARE)
