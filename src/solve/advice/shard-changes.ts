import { inPlural } from '../../base/diagnostics/index.js'
import type { Draft, Scenario, Sharding, ShardKeys } from '../../scenario/index.js'
import { layoutOf } from '../model/index.js'
import type { Revision } from './design.js'
import { addingNodes } from './instructions.js'

/** `setting` is equal for changes that differ only in a number. */
type ShardChange = Revision & { readonly setting: string }

/**
 * Suggests more replicas, fixed placement, and `spread` over each kind of domain. A further node alone is
 * not among them: it adds failures that can meet, and no shard gains a replica.
 */
export function shardChanges(draft: Draft, scenario: Scenario, s: number): ShardChange[] {
  const { id, members, sharding } = scenario.services[s]
  const { replicas, needs, copysets, spread } = sharding as Sharding
  /** @param nodes the number of members that the change needs */
  const revision = (from: Draft, keys: ShardKeys, nodes: number, what: string, instruction: string): ShardChange[] => {
    const [group, ...others] = from.groupsOf(id)
    const more = nodes - members.length
    if (more > 0 && others.length > 0) return []
    const changed = (more > 0 ? from.withNode(group, id, more) : from).withShardKeys(id, keys)
    const after = changed.scenario()
    if (after === null) return []
    const adding = addingNodes(group, more, after.nodes.filter(node => node.group === group).length)
    return [
      {
        kind: 'members',
        setting: [...Object.keys(keys), keys.spread].join(' '),
        what: `${id}: ${what}${more > 0 ? `, on ${nodes} nodes` : ''}`,
        instruction: more > 0 ? `${adding} and ${instruction}` : instruction[0].toUpperCase() + instruction.slice(1),
        names: more > 0 ? [id, group] : [id],
        draft: changed,
        scenario: after,
      },
    ]
  }
  const inGroupsOf = (size: number): number => size * Math.ceil(members.length / size)
  const isMajority = draft.needsMajority(id)
  const more = replicas + (isMajority && replicas % 2 === 1 ? 2 : 1)
  const copies = `${more} replicas instead of ${replicas}`
  const rule = isMajority || needs === 1 ? '' : ` (needs ${needs} of ${more})`
  const nodes = copysets === undefined ? Math.max(members.length, more) : inGroupsOf(more)
  const groups = `fixed groups of ${replicas} nodes`
  return [
    ...(draft.needsAll(id) && replicas > 1
      ? []
      : revision(
          isMajority ? draft : draft.withNeeds(id, needs),
          { replicas: more },
          nodes,
          copies,
          `give ${id} ${copies}${rule}`,
        )),
    ...(copysets === undefined && replicas > 1
      ? revision(draft, { placement: 'fixed' }, inGroupsOf(replicas), groups, `place ${id} in ${groups}`)
      : []),
    ...kindsAround(scenario, members)
      .filter(kind => kind !== spread?.kind)
      .flatMap(kind =>
        revision(
          draft,
          { spread: inPlural(kind) },
          members.length,
          `replicas in different ${inPlural(kind)}`,
          `put the replicas of ${id} in different ${inPlural(kind)}`,
        ),
      ),
  ]
}

/** The kinds of the domains around some nodes. */
function kindsAround(scenario: Scenario, nodes: readonly number[]): string[] {
  const { domainsOfNode } = layoutOf(scenario)
  return [...new Set(nodes.flatMap(n => domainsOfNode[n].map(d => scenario.domains[d].kind)))]
}
