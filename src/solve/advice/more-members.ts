import { moreThanHalf } from '../../algorithms/quorum/index.js'
import { type Draft, firstQuorums, needsQuorum, type Scenario, type Service } from '../../scenario/index.js'
import { Model } from '../model/index.js'
import type { Revision } from './design.js'

/**
 * Suggests one more member, with the same number needed. A majority of an odd number tolerates no more failures with
 * one more member. In that case two more members are suggested. One more is suggested only if the file gives a number,
 * which need not be a majority.
 */
export function moreMembers(draft: Draft, { services }: Scenario, s: number): Revision[] {
  const { id, members, redundancy } = services[s]
  const n = members.length
  const odd = n % 2 === 1
  const grown = (more: number, what: string, from = draft): Revision[] => {
    const found = further(from, id, s, more)
    return found === null ? [] : [{ ...found, what: `${id}: ${what}${found.where}` }]
  }
  if (redundancy.kind !== 'k-of-n') {
    if (!needsQuorum(services[s])) return grown(1, 'one more backup')
    if (!isPlain(services[s])) return []
    const found = odd ? grown(2, `two more members, ${n + 2} in all`) : grown(1, `one more member, ${n + 1} in all`)
    return found.filter(({ scenario }) => isPlain(scenario.services[s]))
  }
  const { needs } = redundancy
  // Different parts that are all needed are in series, and a further one of one kind cannot replace another kind.
  if (needs === n && draft.groupsOf(id).length > 1) return []
  const majority = n >= 3 && needs === moreThanHalf(n)
  const one = `one more, ${needs} of ${n + 1}${majority && odd ? ' (no majority)' : ''}`
  const two = `two more, ${needs + 1} of ${n + 2}`
  if (draft.needsMajority(id)) return odd ? grown(2, two) : grown(1, one)
  return [
    ...grown(1, one, draft.withNeeds(id, needs)),
    ...(majority && odd ? grown(2, two, draft.withNeeds(id, needs + 1)) : []),
  ]
}

/** Whether all members vote and a majority decides. Only then can members be added without naming the voters. */
function isPlain(service: Service): boolean {
  const quorums = firstQuorums(service)
  if (quorums === null) return false
  return [quorums.elect, quorums.commit].every(q => q.kind === 'majority' && q.of.length === service.members.length)
}

interface Further {
  readonly draft: Draft
  readonly scenario: Scenario
  /** The groups of the additional nodes, if the service runs on several groups. */
  readonly where: string
}

/** Adds `more` nodes, each in the group where it helps the most. Null if the file does not allow them. */
function further(from: Draft, id: string, s: number, more: number): Further | null {
  const groups = from.groupsOf(id)
  const joined = new Set<string>()
  let best: Omit<Further, 'where'> = { draft: from, scenario: from.scenario() as Scenario }
  for (let i = 0; i < more; i++) {
    const tried = groups.flatMap(group => {
      const draft = best.draft.withNode(group, id)
      const scenario = draft.scenario()
      return scenario === null ? [] : [{ draft, scenario, group }]
    })
    if (tried.length === 0) return null
    const chosen = tried.length === 1 ? tried[0] : leastDown(tried, s)
    joined.add(chosen.group)
    best = chosen
  }
  const where = `, in ${joined.size === 1 ? 'group' : 'groups'} ${[...joined].join(' and ')}`
  return { ...best, where: groups.length === 1 ? '' : where }
}

function leastDown<T extends { readonly scenario: Scenario }>(tried: readonly T[], s: number): T {
  const down = tried.map(({ scenario }) => new Model(scenario).total(s))
  // Equal groups may differ in the last bit, which must not determine the choice.
  const least = Math.min(...down) * (1 + 1e-9)
  return tried[down.findIndex(share => share <= least)]
}
