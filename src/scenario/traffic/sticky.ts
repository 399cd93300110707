/** The users of a sticky balancer, and when it does not matter where earlier faults have left them. */
import { isAbout } from '../../results/index.js'
import type { FailureMode, Scenario, Workload } from '../scenario.js'
import { errorSharesOf } from '../targets/slas.js'
import { failsAlikeWithCalls } from './any-member.js'
import { keySourcesOf } from './fallbacks.js'
import { namedPolicy, policyTraits } from './policy-traits.js'

/** The users of a workload without `keys`. */
export const USERS_WITHOUT_KEYS = 1000

/** `fixed` users have no keys. `visitors` come and go, and `count` of them are active. */
export interface BalancerUsers {
  readonly kind: 'fixed' | 'keys' | 'visitors'
  /** Infinity for keys from a file. */
  readonly count: number
}

function describeUsers({ keys, arrivals }: Workload): BalancerUsers {
  if (arrivals?.kind === 'replay' && arrivals.keys !== null) return { kind: 'keys', count: Infinity }
  if (keys === undefined) return { kind: 'fixed', count: USERS_WITHOUT_KEYS }
  return keys.kind === 'sessions' ? { kind: 'visitors', count: keys.active } : { kind: 'keys', count: keys.count }
}

/** The users behind the requests of a workload. A call has those of the requests that make it. */
export function usersOfBalancer(scenario: Scenario, w: number): BalancerUsers {
  const all = keySourcesOf(scenario, w).map(source => describeUsers(scenario.workloads[source]))
  const count = Math.max(1, ...all.map(users => users.count))
  return { kind: new Set(all.map(({ kind }) => kind)).size === 1 ? all[0].kind : 'keys', count }
}

/** With so many slots, a member that is less than half busy lets fewer than one request in 500 wait (Erlang's C formula). */
const MANY_SLOTS = 20

/** The failures that strike a node, with those of its domains. */
function listFailures({ nodes, domains }: Scenario, n: number): FailureMode[] {
  const modes = [...nodes[n].failures]
  for (let d = nodes[n].domain; d >= 0; d = domains[d].parent) modes.push(...domains[d].failures)
  return modes
}

/** Whether all members fail at the same constant rates, and in no other way. */
function failEqually(scenario: Scenario, s: number): boolean {
  const { nodes, services, faults, operations = [], restarts = [] } = scenario
  const { members, pods } = services[s]
  const isOperated = [...operations, ...restarts].some(({ service }) => service === s)
  const isStruck = faults.some(({ effect }) => {
    if (effect.kind === 'errors') return effect.service === s
    return !('nodes' in effect) || effect.nodes.some(n => members.includes(n))
  })
  const isRandom = listFailures(scenario, members[0]).every(({ lifetime }) => lifetime.kind === 'exponential')
  const kinds = members.map(n => JSON.stringify([listFailures(scenario, n), nodes[n].process, nodes[n].boot]))
  return pods === undefined && !isOperated && !isStruck && isRandom && new Set(kinds).size === 1
}

/**
 * Whether each failure moves all users of a member at once, or none. A TCP check does not find a hung process, whose users
 * then stay unless a retry moves them. On average it has its equal share of them, but single months and minutes would differ.
 */
function leavesItToChecks(scenario: Scenario, s: number): boolean {
  const { balancer, members } = scenario.services[s]
  const { check, monitor, config } = balancer!
  const isPassive = policyTraits(balancer!).isProduct && namedPolicy(balancer!).name !== 'haproxy'
  const mayStay =
    ('policy' in config || config.config['retryOn'] === undefined) &&
    scenario.workloads.every(one => one.service !== s || (one.retries === 0 && one.hedge === undefined)) &&
    scenario.workloads.every(({ id }) => errorSharesOf(scenario, { subject: id, ofWorkload: true }) === null)
  const movesAllOrNone = ({ effect }: FailureMode): boolean =>
    effect !== 'slow' && (effect !== 'hang-process' || !check?.connectOnly || mayStay)
  return (check ?? monitor) !== null && !isPassive && listFailures(scenario, members[0]).every(movesAllOrNone)
}

/**
 * A sample begins with its users spread by the policy, although faults have moved them since. That changes no figure if a
 * user's requests fail equally often at every member, however many other users are there. Returns null if that is known,
 * and otherwise the reason for a refusal.
 */
export function whyStickyUnsampled(scenario: Scenario, s: number): string | null {
  const service = scenario.services[s]
  if (service.balancer?.sticky === undefined || service.members.length < 2) return null
  const lead = `the \`sticky\` users of ${service.id} stay where earlier faults have left them, and`
  if (!failsAlikeWithCalls(scenario, s))
    return `${lead} one member may not serve them all with half of its slots, or its queue or timeouts are short`
  if (!failEqually(scenario, s)) return `${lead} its members do not all fail at random and equally often`
  if (!leavesItToChecks(scenario, s)) return `${lead} not only a health check moves them`
  const asksLatency = scenario.expectations.some(({ metric }) => isAbout(metric, 'latency'))
  return asksLatency && service.concurrency < MANY_SLOTS ? `${lead} that changes the latency` : null
}
