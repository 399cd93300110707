import type { Scenario } from './scenario.js'

/** Index of the main service: the first that an expectation names, or else the first of all; -1 if there is none. */
export function leadService({ services, expectations }: Scenario): number {
  for (const { subject } of expectations) {
    const s = services.findIndex(service => service.id === subject)
    if (s >= 0) return s
  }
  return services.length === 0 ? -1 : 0
}
