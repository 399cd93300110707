/** What clients and balancers do after an attempt has timed out: they repeat it, and stop asking its member. */
import { SECOND } from '../../base/units/index.js'
import type { Service, Workload } from '../scenario.js'
import { namedPolicy } from './policy-traits.js'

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
function attemptsOfBalancer({ balancer, members }: Service): { readonly members: number; readonly each: number } {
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

/** The time for which the first timeouts can keep the requests of a workload from members that are well. */
export const exclusionOf = ({ breaker }: Workload, service: Service): number =>
  Math.max(breaker?.openFor ?? 0, ejectionsOf(service)?.baseEjection ?? 0, exclusionByNginx(service))
