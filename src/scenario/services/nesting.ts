import { isProtocol } from './service-shape.js'
import type { Service, ServiceDependency } from './services.js'

/** Hard dependencies include those that only some requests need. */
export const dependenciesOf = ({ dependsOn }: Service, kind: 'hard' | 'soft'): number[] =>
  dependsOn.filter(dependency => dependency.kind === kind).map(({ service }) => service)

export const isAlwaysNeeded = ({ kind, share }: ServiceDependency): boolean => kind === 'hard' && share === undefined

/** The dependencies without which a service is down. */
export const alwaysNeeded = ({ dependsOn }: Pick<Service, 'dependsOn'>): number[] =>
  dependsOn.filter(isAlwaysNeeded).map(({ service }) => service)

export type PartialDependency = ServiceDependency & { readonly share: number }

/** The dependencies that only some requests need. */
export const partialDependencies = ({ dependsOn }: Pick<Service, 'dependsOn'>): PartialDependency[] =>
  dependsOn.filter((dependency): dependency is PartialDependency => dependency.share !== undefined)

export const hasPartialDependency = ({ dependsOn }: Service): boolean =>
  dependsOn.some(({ share }) => share !== undefined)

/** The members of a service of services, and then its hard dependencies. */
export const servicesNeeded = (service: Service): number[] => [
  ...(service.of ?? []),
  ...dependenciesOf(service, 'hard'),
]

/** Some services, and all that they need directly or through others. */
export function servicesBehind(services: readonly Service[], first: readonly number[]): number[] {
  const found = new Set(first)
  for (const s of found) for (const needed of servicesNeeded(services[s])) found.add(needed)
  return [...found]
}

/** Its members, and its dependencies of both kinds. */
export const servicesUsed = ({ of = [], dependsOn }: Service): number[] => [
  ...of,
  ...dependsOn.map(({ service }) => service),
]

/** The services in an order in which each comes after those that it uses. They must not form a circle. */
export function dependenciesFirst(services: readonly Service[]): number[] {
  const order: number[] = []
  const isMet = services.map(() => false)
  // A chain may be longer than the machine's stack allows. ~s stands for a service whose dependencies are placed.
  const open = [...services.keys()].reverse()
  for (let s = open.pop(); s !== undefined; s = open.pop()) {
    if (s < 0) {
      order.push(~s)
    } else if (!isMet[s]) {
      isMet[s] = true
      open.push(~s, ...servicesUsed(services[s]).reverse())
    }
  }
  return order
}

/** Whether a service of several services is down as soon as one of them is. */
export const needsAll = ({ of, redundancy }: Service): boolean =>
  !isProtocol(redundancy) && redundancy.needs === of?.length

/** The members to which a service of services passes requests. If it needs all, the first one is its entry. */
export const receiversOf = (service: Service): readonly number[] =>
  (needsAll(service) ? service.of?.slice(0, 1) : service.of) ?? []
