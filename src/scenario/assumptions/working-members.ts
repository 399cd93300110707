/** Faults that leave a member running and useless. Each breach is `of` the service that they can take down. */
import { needsDisks } from '../services/needed-disks.js'
import { cutsOfNeededLinks, machinesRunning } from '../services/needed-links.js'
import type { BreachFinder } from './rules.js'

export const cutDependencies: BreachFinder = {
  breaks: 'working-members',
  find: scenario =>
    scenario.services.flatMap(({ id }, s) =>
      cutsOfNeededLinks(scenario, s, 'hard').map(fault => ({
        reason: `${fault.id}: it cuts ${id} off from a service that it needs`,
        of: id,
        nodes: machinesRunning(scenario, s),
        onlyDisturbs: true,
      })),
    ),
}

export const stalledDisks: BreachFinder = {
  breaks: 'working-members',
  find({ nodes, faults, services }) {
    const named = new Set(faults.flatMap(({ effect }) => (effect.kind === 'disk-stall' ? effect.nodes : [])))
    const stalls = (n: number): boolean => named.has(n) || nodes[n].disk.stallEvery !== null
    return services
      .filter(service => service.members.some(stalls) && needsDisks(service))
      .map(({ id, members, sharding }) => ({
        reason: `disks of ${id} stall, and writes wait for them`,
        of: id,
        nodes: members,
        // A shard loses a replica by a stall.
        onlyDisturbs: sharding === undefined,
      }))
  },
}
