import type { BreachFinder } from './rules.js'

export const placedOrHedged: BreachFinder = {
  breaks: 'plain-clients',
  find: ({ workloads, services }) =>
    workloads.flatMap(({ id, service, domain, hedge }) => {
      if (domain === undefined && hedge === undefined && services[service].nearest === undefined) return []
      const reason = hedge === undefined ? `it matters where the clients of ${id} are` : `${id} hedges its requests`
      return [{ reason, of: id, nodes: services[service].members }]
    }),
}

export const heldConnections: BreachFinder = {
  breaks: 'no-connections',
  find: ({ workloads, services }) =>
    workloads.flatMap(({ id, service, connections }) =>
      connections === undefined
        ? []
        : [
            {
              reason: 'its `connections` remember every earlier fault',
              of: id,
              nodes: services[service]?.members ?? [],
            },
          ],
    ),
}

export const circuitBreakers: BreachFinder = {
  breaks: 'no-breakers',
  find: ({ workloads, services }) =>
    workloads
      .filter(({ breaker }) => breaker !== undefined)
      .map(({ id, service }) => ({
        reason: 'its `circuit-breaker` depends on earlier requests',
        of: id,
        nodes: services[service].members,
      })),
}
