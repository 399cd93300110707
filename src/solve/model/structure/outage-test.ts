import { alwaysNeeded, isProtocol, type Scenario } from '../../../scenario/index.js'
import { keepsWriting } from '../replication/awaited.js'
import { bottomUp } from './needed.js'
import { outageRule } from './single-points.js'

/**
 * Returns which of the services stay down without some nodes, or while the service `failed` answers nothing.
 *
 * @param needed has every service that one of them needs
 */
export function outageTest(
  { services, nodes }: Scenario,
  needed: readonly number[],
): (isLost: (node: number) => boolean, failed?: number) => ReadonlyMap<number, boolean> {
  const wanted = new Set(needed)
  const placed = services.map(({ members }) => members.flatMap((n, m) => (nodes[n].pod?.vacant ? [] : [m])))
  const rules = new Map(needed.flatMap(s => (services[s].of ? [] : [[s, outageRule(services[s], placed[s])] as const])))
  const order = bottomUp({ services }).filter(s => wanted.has(s))
  return (isNodeLost, failed) => {
    const down = new Map<number, boolean>()
    // Each service comes after those that it needs, so a long chain of them needs no recursion.
    for (const s of order) {
      const service = services[s]
      const { of, members, redundancy } = service
      const isLost = (m: number): boolean => (of ? down.get(of[m])! : isNodeLost(members[m]))
      const lacksMembers = of
        ? of.filter((_, m) => !isLost(m)).length < (isProtocol(redundancy) ? of.length : redundancy.needs) ||
          !keepsWriting(service, isLost)
        : rules.get(s)!(new Set(placed[s].filter(isLost)))
      down.set(s, s === failed || lacksMembers || alwaysNeeded(service).some(d => down.get(d)))
    }
    return down
  }
}
