/**
 * A needed call is a dependency, so that figures on time count it. Where the file does not say how often a call fails
 * with its services, it is left out, and its caller says why. So no figure is too pessimistic.
 */
import type { Scenario, Service } from '../scenario.js'
import type { ServiceDependency, UncountedCall } from '../services/services.js'
import { calleesOf, neededChainsOf, statesDependencyOn } from '../traffic/needed-calls.js'
import { boundedByDependency, servicesReached, whyFallbackMayFail, whyUncounted } from '../traffic/uncounted-calls.js'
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
  const uncounted: (UncountedCall | null)[] = []
  for (const chain of neededChainsOf(service)) {
    const callees = calleesOf(scenario, chain)
    uncounted.push(whyFallbackMayFail(scenario, s, callees))
    if (statesDependencyOn(scenario, s, callees)) continue
    const obstacle = whyCircular(scenario, s, callees) ?? whyUncounted(scenario, s, chain)
    if (obstacle !== null) {
      uncounted.push(obstacle)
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
  return withUncounted({ ...service, dependsOn: [...service.dependsOn, ...added] }, uncounted)
}

/** The first call is named, and the worst case has all. */
function withUncounted(service: Service, calls: readonly (UncountedCall | null | undefined)[]): Service {
  const all = calls.filter(call => call !== null && call !== undefined)
  if (all.length === 0) return service
  const unbounded = all.find(({ atWorst }) => atWorst === null)
  return { ...service, uncountedCall: unbounded ?? { ...all[0], atWorst: all.flatMap(({ atWorst }) => atWorst!) } }
}

/** Neither calls nor `depends-on` may form a circle, but both together may. */
function whyCircular(scenario: Scenario, s: number, callees: readonly number[]): UncountedCall | null {
  const callee = callees.find(one => servicesReached(scenario, one).has(s))
  if (callee === undefined) return null
  const [caller, called] = [s, callee].map(n => scenario.services[n].id)
  const needing = [...servicesReached(scenario, callee)]
    .map(n => scenario.services[n])
    .filter(({ dependsOn }) => dependsOn.some(({ service }) => service === s))
  return {
    why: `${caller} calls ${called}, which needs ${caller} in turn`,
    lines: needing.map(({ id }) => ({ path: ['services', id, 'depends-on', caller], value: null })),
    atWorst: null,
  }
}

function withoutSharesOfCalls(service: Service, _: number, services: readonly Service[]): Service {
  const isKept = ({ ofCall, share }: ServiceDependency): boolean => !ofCall || share === undefined
  const why = `calls with a \`share\` form too many chains to count those of ${service.id}`
  const dropped = service.dependsOn
    .filter(one => !isKept(one))
    .map(({ service: callee }) => services[services[callee].ofFallbacks ? services[callee].of![0] : callee])
    .map(({ id }) => boundedByDependency(why, service.id, id))
  return withUncounted({ ...service, dependsOn: service.dependsOn.filter(isKept) }, [...dropped, service.uncountedCall])
}
