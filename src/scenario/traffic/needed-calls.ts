/** How the calls of a service and its `depends-on` stand for each other. */
import type { Scenario, Service } from '../scenario.js'
import type { Call } from '../services/calls.js'
import { isAlwaysNeeded, needsAll } from '../services/nesting.js'
import type { ServiceDependency } from '../services/services.js'
import { callChainsOf, callsOfMisses } from './fallbacks.js'

/** The calls without which some requests fail, each with its fallbacks. */
export const neededChainsOf = (service: Service): Call[][] =>
  callChainsOf(service).filter(([{ optional, needs, share }]) => !optional && needs > 0 && share > 0)

export const calleesOf = ({ workloads }: Scenario, chain: readonly Call[]): number[] => [
  ...new Set(chain.map(({ workload }) => workloads[workload].service)),
]

/** Whether a service is up while any of these is, which is what a call with fallbacks needs. */
const isAnyOf = (service: Service, callees: readonly number[]): boolean =>
  service.of?.every(member => callees.includes(member)) === true && !needsAll(service)

/** Whether the `depends-on` of service `s` already says what becomes of it while all these services are down. */
export function statesDependencyOn({ services }: Scenario, s: number, callees: readonly number[]): boolean {
  const { dependsOn } = services[s]
  return (
    callees.every(callee => dependsOn.some(({ service }) => service === callee)) ||
    dependsOn.some(one => isAlwaysNeeded(one) && callees.includes(one.service)) ||
    dependsOn.some(({ service }) => isAnyOf(services[service], callees))
  )
}

/**
 * The hard dependencies that fail a request by themselves. Any other is called by the requests that need it, so the
 * retries and fallbacks of that call decide.
 */
export function uncalledDependencies(scenario: Scenario, service: Service): ServiceDependency[] {
  const chains = neededChainsOf(service)
  const ofMisses = callsOfMisses(scenario, service).filter(call => !call.optional)
  const isCalled = ({ service: needed, share }: ServiceDependency): boolean => {
    // A hit in the service's own cache makes no call, so only a dependency with a share can mean its misses.
    if (share === undefined && service.cache !== undefined) return false
    const made = [...chains, ...(share === undefined ? [] : ofMisses.map(call => [call]))]
    return made.some(chain => {
      const callees = calleesOf(scenario, chain)
      return chain[0].share >= (share ?? 1) && (callees[0] === needed || standsForChain(scenario, needed, callees))
    })
  }
  return service.dependsOn.filter(one => one.kind === 'hard' && !one.ofCall && !isCalled(one))
}

/** A service with an outage or a dependency of its own says more than the calls to its members. */
function standsForChain({ services, faults }: Scenario, s: number, callees: readonly number[]): boolean {
  const isStruck = faults.some(({ effect }) => effect.kind === 'errors' && effect.service === s)
  return isAnyOf(services[s], callees) && services[s].dependsOn.length === 0 && !isStruck
}
