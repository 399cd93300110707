import type { ClusterNode, Scenario } from './scenario.js'

/** The nodes without the slots for pods. They keep their indices. */
export const machinesOf = ({ nodes }: Pick<Scenario, 'nodes'>): readonly ClusterNode[] =>
  nodes.filter(({ pod }) => pod === undefined)

/** Whether a set of pods has an autoscaler, and requests for it to measure. */
export const isAutoscaled = ({ kubernetes, workloads, services }: Scenario, set: number): boolean =>
  kubernetes?.sets[set].autoscaler !== null && workloads.some(({ service }) => services[service].pods?.set === set)
