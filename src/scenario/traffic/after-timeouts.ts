/** What clients and balancers do after an attempt has timed out: they repeat it, and eject its member. */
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
