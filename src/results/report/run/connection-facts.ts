import type { MemberResult, ServiceResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted, grouped } from '../format/numbers.js'

/** More members do not fit into a line. */
const MOST_LISTED = 4

export const hasConnections = (service: ServiceResult | undefined): boolean =>
  service?.traffic?.members.some(({ connections }) => connections !== undefined) === true

export const isOnPods = (service: ServiceResult | undefined): boolean => service?.preset?.name === 'kubernetes'

/** A mean over trials need not be whole. */
export function connectionsText({ connections = 0 }: MemberResult): string {
  return connections >= 10 ? grouped(Math.round(connections)) : String(Number(connections.toFixed(1)))
}

/** The connections that the members hold when a trial ends. */
export function connectionFacts(service: ServiceResult): Fact[] {
  if (!hasConnections(service)) return []
  const { members } = service.traffic!
  const byCount = members.toSorted((a, b) => b.connections! - a.connections!)
  const listed = (some: readonly MemberResult[]): string =>
    some.map(member => `${member.id} ${connectionsText(member)}`).join(' · ')
  if (members.length <= MOST_LISTED) return [{ label: 'connections', value: `at the end: ${listed(members)}` }]
  const without = members.filter(({ connections }) => connections === 0).length
  const idle = isOnPods(service)
    ? `${counted(without, 'pod')} have none or are gone`
    : `${counted(without, 'member')} have none`
  const fewest = without > 1 ? idle : `fewest ${listed(byCount.slice(-1))}`
  return [{ label: 'connections', value: `at the end: most ${listed(byCount.slice(0, 1))} · ${fewest}` }]
}

export const UNEVEN_CONNECTIONS: Fact = {
  kind: 'remedy',
  label: 'would help',
  value: 'Connections stay with their member. A shorter lifetime lets them move, and more of them spread better',
}
