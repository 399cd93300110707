import { nodesByMember } from '../services/standby.js'
import type { BreachFinder } from './rules.js'

export const dormantMembers: BreachFinder = {
  breaks: 'constant-ageing',
  find: ({ services }) =>
    services.flatMap(({ id, dormancy }, s) =>
      dormancy === undefined
        ? []
        : [
            {
              reason: `members of ${id} age more slowly while they wait`,
              of: id,
              nodes: nodesByMember(services, s).flat(),
            },
          ],
    ),
}

export const manualFailovers: BreachFinder = {
  breaks: 'automatic-failovers',
  find: ({ services }) =>
    services.flatMap(({ id, manual }, s) =>
      manual === undefined
        ? []
        : [{ reason: `failovers of ${id} may wait for a person`, of: id, nodes: nodesByMember(services, s).flat() }],
    ),
}
