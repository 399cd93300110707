import type { ClusterNode, Scenario } from '../scenario.js'

/** The nodes without the slots for pods. They keep their indices. */
export const machinesOf = ({ nodes }: Pick<Scenario, 'nodes'>): readonly ClusterNode[] =>
  nodes.filter(({ pod }) => pod === undefined)

/** Whether a set of pods has an autoscaler, and requests for it to measure. */
export const isAutoscaled = ({ kubernetes, workloads, services }: Scenario, set: number): boolean =>
  kubernetes?.sets[set].autoscaler !== null && workloads.some(({ service }) => services[service].pods?.set === set)

/** The machines whose faults can affect the pods of a set: its hosts and the control plane. */
export function machinesBehind({ kubernetes }: Pick<Scenario, 'kubernetes'>, set: number): readonly number[] {
  const hosts = kubernetes?.sets[set]?.hosts
  const others = hosts && kubernetes?.controlPlane?.nodes
  return others === undefined ? (hosts ?? []) : [...new Set([...hosts!, ...others])]
}
