/** What clients and balancers do after an attempt has timed out: they repeat it, and stop asking its member. */
import { SECOND } from '../../base/units/index.js'
import type { Service, Workload } from '../scenario.js'
import { findOwnPolicy } from '../services/own-modules.js'
import { exclusionTime } from './balancer-times.js'
import { namedPolicy, policyTraits } from './policy-traits.js'

/** A request that takes longer than `after` causes `count` further series of `inRow` attempts, each series at one member. */
export interface Repeat {
  readonly after: number
  readonly count: number
  readonly inRow: number
}

/** The options by which nginx and HAProxy repeat an attempt that has timed out. */
interface ProxyOptions {
  readonly nextOn?: readonly unknown[]
  readonly nextTries?: number
  readonly retryOn?: readonly unknown[]
  readonly retries?: number
}

/** nginx tries each member once, and HAProxy may stay with one. */
export function attemptsOfBalancer({ balancer, members }: Service): {
  readonly members: number
  readonly each: number
} {
  if (balancer === null) return { members: 1, each: 1 }
  const { name, config } = namedPolicy(balancer)
  const { nextOn = ['timeout'], nextTries, retryOn = [], retries = 3 } = config as ProxyOptions
  const movesOn = name === 'nginx' && nextOn.includes('timeout')
  return {
    members: movesOn ? Math.min(members.length, nextTries || Infinity) : 1,
    each: retryOn.includes('response-timeout') ? 1 + retries : 1,
  }
}

/** A request keeps its class. So one that is too long for its timeout is as long again in each further attempt. */
export function repeatsOf({ retries, timeout, deadline = Infinity, hedge }: Workload, service: Service): Repeat[] {
  const { members, each } = attemptsOfBalancer(service)
  const inRow = Math.min((1 + retries) * each, Math.ceil(deadline / timeout) || 1)
  const ofTimeouts = { after: timeout, count: inRow > 1 ? members : members - 1, inRow }
  const ofHedge = hedge === undefined ? [] : [{ after: hedge, count: 1, inRow: 1 }]
  return [ofTimeouts, ...ofHedge].filter(({ count }) => count > 0)
}

interface Ejections {
  readonly baseEjection: number
  readonly maxEjection: number
}

/** Null without outlier detection. Envoy and gRPC have equal defaults. */
export function ejectionsOf({ balancer }: Service): Ejections | null {
  const outliers = balancer && (namedPolicy(balancer).config['outliers'] as Partial<Ejections> | undefined)
  if (!outliers) return null
  const { baseEjection = 30 * SECOND, maxEjection = 300 * SECOND } = outliers
  return { baseEjection, maxEjection }
}

/** nginx counts in whole seconds, and never gives up its only member. */
function exclusionByNginx({ balancer, members }: Service): number {
  if (balancer === null || members.length < 2 || namedPolicy(balancer).name !== 'nginx') return 0
  const servers = namedPolicy(balancer).config.servers as readonly { maxFails?: number; failTimeout?: number }[]
  return servers.reduce(
    (most, { maxFails = 1, failTimeout = 10 }) => (maxFails > 0 ? Math.max(most, (failTimeout + 1) * SECOND) : most),
    0,
  )
}

/** Other policies name several times, or none. This is the first ejection of Envoy, which is the longest default. */
const LEAST_EXCLUSION = 30 * SECOND

/** The time for which timeouts can first keep a member that is well from all requests; 0 if its balancer ignores them. */
export function exclusionOf(service: Service): number {
  const { balancer, members } = service
  if (balancer === null || members.length < 2) return 0
  const { name, config } = namedPolicy(balancer)
  if (name === 'nginx') return exclusionByNginx(service)
  if (name === 'envoy' || name === 'grpc') return ejectionsOf(service)?.baseEjection ?? 0
  const ignoresTimeouts =
    !(policyTraits(balancer).isProduct || findOwnPolicy(service)?.hasState) ||
    (name === 'haproxy' && balancer.check?.config['observe'] !== 'layer7') ||
    (name === 'linkerd' && !config['breaker']) ||
    (name === 'finagle' && config['accrual'] === 'none')
  return ignoresTimeouts ? 0 : Math.max(LEAST_EXCLUSION, exclusionTime(balancer, 0))
}

/** Outlier detection ejects only a share of the members. Envoy rounds their number down, and gRPC up. */
export function mostExcluded(service: Service): number {
  if (ejectionsOf(service) === null) return Infinity
  const { name, config } = namedPolicy(service.balancer!)
  const { maxEjected = 10, alwaysEjectOne } = config['outliers'] as { maxEjected?: number; alwaysEjectOne?: boolean }
  const most = (maxEjected * service.members.length) / 100
  return name === 'envoy' ? Math.max(Math.floor(most), alwaysEjectOne ? 1 : 0) : Math.ceil(most)
}

/** nginx holds an error answer against a member only if `next-on` has its status. */
export function countsErrorAnswers({ balancer }: Service): boolean {
  const { name, config } = namedPolicy(balancer!)
  return name !== 'nginx' || ((config as ProxyOptions).nextOn ?? []).some(one => typeof one === 'number')
}

/** The options of policies and checks that say how many failures in a row exclude a member. */
const FAILURES_IN_ROW = ['consecutive5xx', 'consecutiveGateway', 'consecutiveLocalOrigin', 'failures', 'errorLimit']

/** nginx adds up failures that are far apart. The others mostly need several in a row, which takes a stall. */
export function countsSingleTimeouts(service: Service): boolean {
  if (service.balancer === null) return false
  const { config } = namedPolicy(service.balancer)
  const groups = [config, config['outliers'], config['breaker'], service.balancer.check?.config]
  const needsOne = (group: unknown): boolean =>
    Object.entries(group ?? {}).some(([name, value]) => value === 1 && FAILURES_IN_ROW.includes(name))
  return exclusionByNginx(service) > 0 || groups.some(needsOne)
}
