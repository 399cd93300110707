/**
 * A needed call is a dependency, so that figures on time count it. Where the file does not say how often a call fails
 * with its services, it is left out, and its caller says why. So no figure is too pessimistic.
 */
import type { Scenario, Service } from '../scenario.js'
import type { ServiceDependency } from '../services/services.js'
import { calleesOf, neededChainsOf, statesDependencyOn } from '../traffic/needed-calls.js'
import { servicesReached, whyFallbackMayFail, whyUncounted } from '../traffic/uncounted-calls.js'
import { findTooManyChains } from './dependency-depth.js'

export function withDependenciesOfCalls(scenario: Scenario): Scenario {
  if (scenario.services.every(({ calls }) => calls === undefined)) return scenario
  const alternatives: Service[] = []
  /** The service that is up while any of these is. */
  const anyOf = (callees: readonly number[]): number => {
    if (callees.length === 1) return callees[0]
    const id = callees.map(callee => scenario.services[callee].id).join(' or ')
    if (!alternatives.some(known => known.id === id)) alternatives.push(serviceOfFallbacks(id, callees))
    return scenario.services.length + alternatives.findIndex(known => known.id === id)
  }
  const callers = scenario.services.map((_, s) => withCallsCounted(scenario, s, anyOf))
  const services = [...callers, ...alternatives]
  return { ...scenario, services: findTooManyChains(services) === null ? services : services.map(withoutSharesOfCalls) }
}

/** The names in a file have no spaces, so the id is free. */
const serviceOfFallbacks = (id: string, of: readonly number[]): Service => ({
  id,
  ofFallbacks: true,
  members: [],
  of,
  redundancy: { kind: 'k-of-n', needs: 1 },
  dependsOn: [],
  balancer: null,
  concurrency: 1,
  queue: 0,
})

function withCallsCounted(scenario: Scenario, s: number, anyOf: (callees: readonly number[]) => number): Service {
  const service = scenario.services[s]
  const shares = new Map<number, number>()
  let why: string | null = null
  for (const chain of neededChainsOf(service)) {
    const callees = calleesOf(scenario, chain)
    why ??= whyFallbackMayFail(scenario, s, callees)
    if (statesDependencyOn(scenario, s, callees)) continue
    const obstacle = whyCircular(scenario, s, callees) ?? whyUncounted(scenario, s, chain)
    if (obstacle !== null) {
      why ??= obstacle
      continue
    }
    // Calls are drawn independently, so a request makes at least one of two with the chance a + b − ab.
    const needed = anyOf(callees)
    const a = shares.get(needed) ?? 0
    const b = chain[0].share
    shares.set(needed, a === 1 || b === 1 ? 1 : a + b - a * b)
  }
  const added = [...shares].map(
    ([needed, share]): ServiceDependency => ({
      service: needed,
      kind: 'hard',
      ...(share < 1 && { share }),
      ofCall: true,
    }),
  )
  return { ...service, dependsOn: [...service.dependsOn, ...added], ...(why !== null && { uncountedCall: why }) }
}

/** Neither calls nor `depends-on` may form a circle, but both together may. */
function whyCircular(scenario: Scenario, s: number, callees: readonly number[]): string | null {
  const callee = callees.find(one => servicesReached(scenario, one).has(s))
  if (callee === undefined) return null
  const [caller, called] = [s, callee].map(n => scenario.services[n].id)
  return `${caller} calls ${called}, which needs ${caller} in turn: remove that \`depends-on\`, or put the target on \`request-availability\``
}

function withoutSharesOfCalls(service: Service): Service {
  const dependsOn = service.dependsOn.filter(({ ofCall, share }) => !ofCall || share === undefined)
  if (dependsOn.length === service.dependsOn.length) return service
  const why = `calls with a \`share\` form too many chains to count those of ${service.id}: put the target on \`request-availability\``
  return { ...service, dependsOn, uncountedCall: why }
}
