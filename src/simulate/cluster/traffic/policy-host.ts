import {
  type Backend,
  type Balancer,
  type BalancerState,
  balancerFor,
  type Choice,
  type Ending,
  type InstancesState,
  instanceOf,
  type Request,
  type RequestOrigin,
  type Retry,
} from '../../../algorithms/balancers/index.js'
import type { Stream } from '../../../base/random/index.js'
import { avalanche } from '../../../base/random/index.js'
import { ratesByZone, routesByShard, type Scenario, zoneOfDomain, zoneOfNode } from '../../../scenario/index.js'
import { nodeOf } from '../fleet/placement.js'
import { domainOfEndpoint } from '../network/links.js'
import { transmit } from '../network/sending.js'
import { traceClientSend } from '../processes/tracing.js'
import { numberOfKey } from '../services/sharded-service.js'
import { BALANCER_CLOCK, PROBED } from '../world/events.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { callerOf } from './place.js'
import { type HostedPolicy, policyOf } from './policy-of.js'
import type { Routed } from './state.js'

/**
 * The host of a balancing policy: asks it for servers, notifies it of events, and calls it at the times that it asks
 * for.
 */

declare module '../world/state.js' {
  interface Tools {
    /** The host of each service's policy, or null before its first use. */
    readonly policyHosts: (PolicyHost | null)[]
  }
}

/** A policy with its state and its stream in one world. */
export interface PolicyHost extends HostedPolicy {
  readonly s: ServiceIndex
  readonly state: object
  readonly picks: Stream
  /** Whether the policy may ask for calls or probes. */
  readonly active: boolean
  /** Null unless the policy is a plain rule that ignores keys, shards, cookies and earlier attempts. With several instances, it is that of the first. */
  readonly plain: PlainRule | null
  /** The same for each instance; null for one instance. */
  readonly plainInstances: readonly (PlainRule | null)[] | null
  /** The rates of its requests by zone; absent until the policy asks where one comes from. */
  clients?: RequestOrigin['clients']
}

/**
 * A plain rule with the state of its policy. It needs no description of a request, and only counts attempts. So the
 * path of a good request uses it directly.
 */
interface PlainRule {
  readonly own: BalancerState
  readonly backends: readonly (Backend & { inFlight: number })[]
  readonly rule: Balancer<BalancerState>
}

export const hostOf = (world: World, s: ServiceIndex): PolicyHost => (world.tools.policyHosts[s] ??= newHost(world, s))

function newHost(world: World, s: ServiceIndex): PolicyHost {
  const service = world.plan.scenario.services[s]
  const hosted = policyOf(service)
  const { policy, config, probes, isSticky, remembersTried } = hosted
  const state = world.state.pools[s].balancer as object
  const active = policy.due !== undefined || probes !== null
  const each = service.balancer!.instances === undefined ? null : (state as InstancesState<object>).each
  const findPlain = (own: object): PlainRule | null =>
    isSticky || remembersTried || routesByShard(service) ? null : plainRuleOf(policy.name, own)
  return {
    ...hosted,
    config: withZonesOfPods(world.plan.scenario, s, config),
    s,
    state,
    picks: world.tools.draws.picks(s),
    active,
    plain: findPlain(each?.[0] ?? state),
    plainInstances: each?.map(findPlain) ?? null,
  }
}

/** The plain rule of the instance that has this request. */
export const plainRuleFor = ({ plain, plainInstances, state }: PolicyHost, id: number): PlainRule | null =>
  plainInstances === null ? plain : plainInstances[instanceOf(state as InstancesState<object>, id)]

/** The slot of a pod is in no domain, so the scenario gives its server no zone. */
function withZonesOfPods(scenario: Scenario, s: ServiceIndex, config: object): object {
  const { pods, members } = scenario.services[s]
  if (pods === undefined || !('zoneAware' in config || 'clientsHere' in config)) return config
  const { servers } = config as { readonly servers?: readonly object[] }
  return { ...config, servers: members.map((n, m) => ({ zone: zoneOfNode(scenario, n) ?? '', ...servers?.[m] })) }
}

function plainRuleOf(name: string, state: object): PlainRule | null {
  if (name !== 'round-robin' && name !== 'least-connections' && name !== 'random') return null
  const { own, backends } = state as Omit<PlainRule, 'rule'>
  return { rule: balancerFor({ policy: name }), own, backends }
}

/**
 * Starts the balancing policies in the middle of an interval. The elapsed share is drawn for each, because balancers
 * have been running for some time.
 */
export function startBalancers(world: World): void {
  for (const [s, service] of world.plan.scenario.services.entries()) {
    if (service.balancer === null) continue
    const { policy, config } = policyOf(service)
    if (policy.begun === undefined) continue
    const share = world.streams.of('service', service.id, 'begun').unit()
    policy.begun(config, world.state.pools[s].balancer as object, share)
  }
}

/** Called when measuring begins and when it ends, so that the second call leaves the ejections and panics between them. */
export function countPolicyReactions(world: World): void {
  for (const [s, service] of world.plan.scenario.services.entries()) {
    if (service.balancer === null) continue
    const { policy, config } = policyOf(service)
    const { balancer, balancing } = world.state.pools[s]
    const all = policy.ejections?.(config, balancer as object) ?? null
    if (all !== null) balancing.ejections = all - (balancing.ejections ?? 0)
    const panics = policy.panics?.(balancer as object) ?? 0
    if (panics > 0) balancing.panics = panics - (balancing.panics ?? 0)
  }
}

/** Asks the policy for a server. Its answer depends only on what it was notified of. */
export function choose(world: World, host: PolicyHost, request: Routed): Choice {
  const choice = host.policy.pick(host.config, host.state, askOf(world, request), host.picks)
  if (host.active) servePolicy(world, host)
  return choice
}

/** Asks the policy whether it retries a failed attempt. Returns null when it leaves retries to the clients. */
export function balancersRetry(world: World, s: ServiceIndex, request: Routed, ending: Ending): Retry | null {
  const { policy, config, state } = hostOf(world, s)
  return policy.retry === undefined ? null : policy.retry(config, state, askOf(world, request), ending)
}

/** Schedules the next call that the policy asks for, and sends its probes. */
export function servePolicy(world: World, host: PolicyHost): void {
  scheduleClock(world, host)
  sendProbes(world, host)
}

/** Schedules one standing event for the time that the policy asks for. An early event is harmless. */
function scheduleClock(world: World, { policy, state, s }: PolicyHost): void {
  if (policy.due === undefined) return
  const { balancing } = world.state.pools[s]
  const due = policy.due(state)
  if (due === Number.POSITIVE_INFINITY) return
  const at = Math.max(Math.ceil(due), world.now + 1)
  if (balancing.handle >= 0) {
    if (balancing.due <= at) return
    world.sim.cancel(balancing.handle)
  }
  balancing.due = at
  balancing.handle = world.scheduleWithin(at, BALANCER_CLOCK, s)
}

/**
 * A request as policies see it. The client's address and the path follow from the key. They and its origin are computed
 * on demand, because most policies do not use them.
 */
class Ask implements Request {
  readonly now: number
  private readonly world: World
  private readonly request: Routed

  constructor(world: World, request: Routed) {
    this.now = world.now
    this.world = world
    this.request = request
  }

  get id(): number {
    return this.request.id
  }

  get tried(): readonly number[] {
    return this.request.tried
  }

  get key(): string {
    return String(this.request.key)
  }

  get source(): readonly number[] {
    return addressOf(this.request.key)
  }

  get uri(): string {
    return `/${this.key}`
  }

  get origin(): RequestOrigin | undefined {
    const { world, request } = this
    const { scenario } = world.plan
    const zone = zoneOfDomain(scenario.domains, domainOfEndpoint(scenario, callerOf(world, request)) ?? -1)
    if (zone === null) return undefined
    const host = hostOf(world, scenario.workloads[request.workload].service)
    host.clients ??= ratesByZone(scenario, host.s)
    return { zone, clients: host.clients }
  }
}

export const askOf = (world: World, request: Routed): Request => new Ask(world, request)

/** A key that is an address of IPv4 stands for itself. Any other gets an address by its hash, so users are in different networks. */
function addressOf(key: number | string): readonly number[] {
  if (typeof key === 'string' && /^\d{1,3}(\.\d{1,3}){3}$/.test(key))
    return key.split('.').map(byte => Number(byte) % 256)
  const hash = avalanche(numberOfKey(key) + 1)
  return [24, 16, 8, 0].map(shift => (hash >>> shift) & 255)
}

/** Sends the load probes that the policy asks for. */
function sendProbes(world: World, { probes, state, s }: PolicyHost): void {
  if (probes === null) return
  for (const { server: m, instance } of probes(state, world.tools.draws.probes(s))) {
    const node = nodeOf(world, s, m)
    const arrives = transmit(world, world.plan.probeChannels[s], -1, node, PROBED, s, m, instance)
    if (world.trace.detail) traceClientSend(world, s, -1, node, 'probe', arrives)
  }
}
