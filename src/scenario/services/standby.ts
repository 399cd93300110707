import type { Service } from './services.js'

/** A service, and all services that are its members through `of`. */
export function servicesWithin(services: readonly Service[], s: number): number[] {
  const within = new Set([s])
  for (const outer of within) for (const inner of services[outer].of ?? []) within.add(inner)
  return [...within]
}

/**
 * The nodes of each member of a standby, to which its `dormancy` applies. The nodes of a member's dependencies are not
 * among them.
 */
export function nodesByMember(services: readonly Service[], s: number): number[][] {
  const { of, members } = services[s]
  if (of === undefined) return members.map(n => [n])
  return of.map(member => [...new Set(servicesWithin(services, member).flatMap(inner => services[inner].members))])
}

/** The settings of the standby of a service, between nodes or services; null under another protocol. */
export const standbyOf = ({ standby, redundancy }: Service) =>
  standby ?? (redundancy.kind === 'standby' ? redundancy.config : null)
