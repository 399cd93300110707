import type { SystemNode, SystemView } from '../../index.js'
import { shortened } from './geometry.js'

/** The system with its pods as further nodes. So they stand in the row of their service, and name their machine. */
export function withPodsAsNodes(system: SystemView): SystemView {
  const pods = system.nodes.flatMap(({ id, domain, pods }) =>
    pods.map((pod): SystemNode => ({ ...pod, domain, note: `pod on ${shortened(id, 16)}`, pods: [] })),
  )
  if (pods.length === 0) return system
  const sorted = pods.toSorted((a, b) => a.id.length - b.id.length || (a.id < b.id ? -1 : 1))
  const first = system.nodes.length
  return {
    ...system,
    nodes: [...system.nodes.map(node => ({ ...node, pods: [] })), ...sorted],
    services: system.services.map(service => {
      const own = sorted.flatMap(({ group }, i) => (service.podSets?.includes(group) ? [first + i] : []))
      return own.length === 0 ? service : { ...service, nodes: own }
    }),
  }
}
