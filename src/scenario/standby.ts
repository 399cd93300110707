import type { Law } from '../base/laws/index.js'
import type { Service } from './services.js'

/** What happens to a failover of a standby that does not work by itself. */
export interface ManualFailover {
  /** The share of failovers that wait for a person, above 0. */
  readonly fails: number
  /** Time that the person needs. The promotion follows. */
  readonly time: Law
  /** Index into `Scenario.crews` of the crew that the failover waits for; absent if somebody begins at once. */
  readonly crew?: number
}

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
