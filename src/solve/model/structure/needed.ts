import {
  alwaysNeeded,
  type Call,
  hasPartialDependency,
  needsAll,
  type Scenario,
  servicesBehind,
  servicesNeeded,
} from '../../../scenario/index.js'

type Services = Pick<Scenario, 'services' | 'workloads'>

/** A service, its member services and its hard dependencies at all levels, with the service first. */
export function neededBy({ services }: Pick<Scenario, 'services'>, s: number): number[] {
  const direct = directlyNeeded(services)
  return closure(s, n => direct[n])
}

/** The member services of a service, with all that they need. */
export const neededByMembers = ({ services }: Pick<Scenario, 'services'>, s: number): number[] =>
  servicesBehind(services, services[s].of ?? [])

/** With more services, they share their diagrams and the work for advice. */
const FEW_SERVICES = 12

export const isLargeSystem = ({ services }: Pick<Scenario, 'services'>): boolean => services.length > FEW_SERVICES

/** All services, each after those that it needs, and near them. */
export function bottomUp({ services }: Pick<Scenario, 'services'>): number[] {
  const direct = directlyNeeded(services)
  const found = [] as number[]
  const met = new Set<number>()
  // A complemented entry marks a service whose needs are already queued.
  const waiting = outermostOf({ services }, [...services.keys()]).reverse()
  for (let s = waiting.pop(); s !== undefined; s = waiting.pop()) {
    if (s < 0) {
      found.push(~s)
    } else if (!met.has(s)) {
      met.add(s)
      waiting.push(~s)
      for (const next of direct[s]) waiting.push(next)
    }
  }
  return found
}

const known = new WeakMap<Scenario['services'], readonly (readonly number[])[]>()

function directlyNeeded(services: Scenario['services']): readonly (readonly number[])[] {
  if (!known.has(services)) known.set(services, services.map(servicesNeeded))
  return known.get(services)!
}

/** The same as `neededBy`, with all services that its requests need by the calls that `counts` accepts. */
export function askedBy(
  { services, workloads }: Services,
  s: number,
  counts: (call: Call) => boolean = () => true,
): number[] {
  return closure(s, n => {
    const calls = services[n].calls?.stages.flat() ?? []
    const asked = calls
      .filter(call => !call.optional && call.needs > 0 && counts(call))
      .map(call => workloads[call.workload].service)
    return [...servicesNeeded(services[n]), ...asked]
  })
}

/** The same as `neededBy`, without the services that are only called. A request may call those several times. */
export const neededWithoutCalls = ({ services }: Pick<Scenario, 'services'>, s: number): number[] =>
  closure(s, n => servicesNeeded({ ...services[n], dependsOn: services[n].dependsOn.filter(({ ofCall }) => !ofCall) }))

/** Those of `needed` that no other one has as a member or a hard dependency. */
export function outermostOf({ services }: Pick<Scenario, 'services'>, needed: readonly number[]): number[] {
  const direct = directlyNeeded(services)
  const inner = new Set<number>()
  for (const n of needed) for (const one of direct[n]) inner.add(one)
  return needed.filter(n => !inner.has(n))
}

/** Those of `needed` that must be up. Members of a service with redundancy need not, nor dependencies with a share. */
export function inSeries(scenario: Pick<Scenario, 'services'>, needed: readonly number[]): readonly number[] {
  const { services } = scenario
  if (needed.every(n => !hasSpareServices(services[n]) && !hasPartialDependency(services[n]))) return needed
  const found = new Set(outermostOf(scenario, needed))
  for (const n of found) {
    const members = hasSpareServices(services[n]) ? [] : (services[n].of ?? [])
    for (const next of [...members, ...alwaysNeeded(services[n])]) found.add(next)
  }
  return needed.filter(n => found.has(n))
}

export const hasSpareServices = (service: Scenario['services'][number]): boolean =>
  service.of !== undefined && !needsAll(service)

function closure(first: number, next: (s: number) => readonly number[]): number[] {
  const found = new Set([first])
  for (const n of found) for (const s of next(n)) found.add(s)
  return [...found]
}
