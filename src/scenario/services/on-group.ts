import type { Scenario } from '../scenario.js'
import { machinesRunning } from './needed-links.js'

/** The ids of the services that run on a node of a group. */
export const servicesOnGroup = (scenario: Scenario, group: string): string[] =>
  scenario.services.flatMap(({ id }, s) =>
    machinesRunning(scenario, s).some(n => scenario.nodes[n].group === group) ? [id] : [],
  )
