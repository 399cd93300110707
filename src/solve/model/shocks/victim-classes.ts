/** Which victims of shocks are interchangeable in a question, so that only their number matters. */

import type { Quorum } from '../../../algorithms/quorum/index.js'
import { byText } from '../../../base/numerics/index.js'
import {
  firstQuorums,
  mayLead,
  needsPeers,
  placementUnits,
  type Scenario,
  type Service,
} from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { firstNeeded } from '../replication/awaited.js'
import type { VictimClass } from './joint-states.js'

/** A node that shocks name, with the components of the question that concern it. */
interface Exposed {
  /** Equal for nodes with the same shocks, the same roles in services and the same families of failures. */
  role: string
  readonly shocks: number[]
  victim: number | null
  readonly own: number[]
  readonly shared: number[]
}

export interface EqualVictims extends VictimClass {
  /** For each node, the components that concern only it, in the same order. */
  readonly own: readonly (readonly number[])[]
  readonly key: string
}

export class VictimClasses {
  readonly #nodes: readonly Exposed[]
  /** The components that are neither victims nor failures of a single one of these nodes. */
  readonly others: readonly number[]

  /**
   * @param asked the components in the structure function
   * @param named the nodes of each shock
   */
  constructor(
    { services }: Scenario,
    components: readonly Component[],
    asked: readonly number[],
    named: readonly (readonly number[])[],
  ) {
    const exposed = new Map<number, Exposed>()
    for (const [shock, nodes] of named.entries()) {
      for (const n of nodes) {
        if (!exposed.has(n)) exposed.set(n, { role: '', shocks: [], victim: null, own: [], shared: [] })
        exposed.get(n)!.shocks.push(shock)
      }
    }

    // A component of one exposed node is a part of that node. All others stay in the question.
    this.others = asked.filter(c => {
      const { effect, isVictim, family } = components[c]
      const struck = effect.kind === 'stop' ? effect.nodes : [...exposed.keys()].filter(n => effect.separates(-1, n))
      const only = effect.kind === 'stop' && struck.length === 1 ? exposed.get(struck[0]) : undefined
      if (only === undefined) {
        for (const n of struck) exposed.get(n)?.shared.push(c)
      } else if (isVictim) {
        only.victim = c
      } else {
        only.own.push(c)
        only.role += `${family}\n`
      }
      return only === undefined
    })

    // Nodes also differ by their roles in services. Where links can be cut, every member has a role of its own.
    const cuts = asked.map(c => components[c].effect).filter(effect => effect.kind === 'cut')
    for (const [s, service] of services.entries()) {
      const { members } = service
      const hasCutLinks = needsPeers({ services }, s) && cuts.length > 0
      const roles = hasCutLinks ? members : rolesIn(service)
      for (const [m, n] of members.entries()) if (exposed.has(n)) exposed.get(n)!.role += `${s}:${roles[m]} `
    }
    this.#nodes = [...exposed.values()]
  }

  /** Nodes with different probabilities are apart, and a component that never fails tells none apart. */
  at(probabilities: ArrayLike<number>): EqualVictims[] {
    const found = Map.groupBy(this.#nodes, ({ role, shocks, victim, own, shared }) => {
      const failures = `${own.map(c => probabilities[c])} ${shared.filter(c => probabilities[c] > 0)}`
      return victim === null ? `${shocks}` : `${shocks} ${failures} ${role}`
    })
    return [...found]
      .sort(([a], [b]) => byText(a, b))
      .map(([key, nodes]) => ({
        key: `${nodes.length} ${key}`,
        size: nodes.length,
        shocks: nodes[0].shocks,
        victims: nodes.flatMap(({ victim }) => victim ?? []),
        own: nodes.map(({ own }) => own),
      }))
  }
}

/** Members with equal numbers are interchangeable. */
export function rolesIn(service: Service): number[] {
  const { members, sharding } = service
  const roles = members.map(() => -1)
  const groups =
    sharding?.copysets?.map(({ members }) => members) ?? (sharding?.spread === undefined ? [] : placementUnits(service))
  for (const [group, inside] of groups.entries()) for (const m of inside) roles[m] = group
  if (firstNeeded(service) > 0) return [...members.keys()]
  const quorums = firstQuorums(service)
  if (quorums === null) return roles
  const placeIn = (quorum: Quorum, m: number): number =>
    quorum.kind === 'majority' || quorum.kind === 'count' ? Number(quorum.of.includes(m)) : Number.NaN
  return members.map((_, m) => {
    // One bit for each of the three.
    const role = placeIn(quorums.elect, m) + 2 * placeIn(quorums.commit, m) + 4 * Number(mayLead(service, m))
    return Number.isNaN(role) ? -1 - m : role
  })
}
