import { moreThanHalf } from '../../algorithms/quorum/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import {
  type Draft,
  firstQuorums,
  hasBareMembers,
  hasPlainQuorum,
  holdsData,
  isProtocol,
  needsQuorum,
  presetOf,
  type ReadDraft,
  type Scenario,
  type Service,
} from '../../scenario/index.js'
import type { Model } from '../model/index.js'
import type { Revision } from './design.js'
import { addingNodes, ifWithoutData, namedAmong, partsText } from './instructions.js'
import { shardChanges } from './shard-changes.js'

/**
 * Suggests one more member, with the same number needed. A majority of an odd number tolerates no more failures with
 * one more member. In that case two more members are suggested. One more is suggested only if the file gives a number,
 * which need not be a majority.
 *
 * @param several the number of members to add instead of one, where the service needs a fixed number
 */
export function moreMembers(draft: Draft, model: Model, s: number, several = 1, scenario = model.scenario): Revision[] {
  const { services } = scenario
  const { id, members, redundancy, sharding } = services[s]
  if (sharding !== undefined) return shardChanges(draft, scenario, s)
  const n = members.length
  const hasData = holdsData(services[s]) === true && hasBareMembers(services[s])
  if (hasData && !hasPlainQuorum(services[s])) return n === 1 ? withStandby(draft, id) : []
  // A file that already has two such members has said that they can replace each other.
  const mayHoldData = n === 1 && holdsData(services[s]) === undefined && hasBareMembers(services[s])
  const odd = n % 2 === 1
  const grown = (more: number, what: string, from = draft, remark = ''): Revision[] => {
    const found = withMore({ draft: from, scenario, joined: [] }, model, s, more)
    if (found === null) return []
    const { joined, ...read } = found
    // A call to each member needs the new one too. It would no longer be counted, so the gain would be false.
    if (read.scenario.services.some((one, i) => one.dependsOn.length < services[i]?.dependsOn.length)) return []
    const names = joined.join(' and ')
    const where = from.groupsOf(id).length === 1 ? '' : `, in ${joined.length === 1 ? 'group' : 'groups'} ${names}`
    const count = read.scenario.nodes.filter(({ group }) => joined.includes(group)).length
    const condition = ifWithoutData(mayHoldData ? [names] : [])
    const instruction = addingNodes(names, more, count, remark || (where && `${n + more} members in all`)) + condition
    const inAll = (times: number): number => count + more * (times - 1)
    const repeated = (times: number): string =>
      addingNodes(names, more * times, inAll(times), more === 1 ? remark.replace(/\d+$/, `${inAll(times)}`) : '') +
      condition
    const described = {
      what: `${id}: ${what}${where}`,
      instruction,
      names: joined,
      ...(where === '' && { repeated, added: more }),
    }
    return [{ kind: 'members', ...described, ...read, ...(mayHoldData && { withoutData: names }) }]
  }
  if (isProtocol(redundancy)) {
    if (!needsQuorum(services[s])) return grown(1, 'one more backup')
    // A product has quorums of its own, such as those of its lock or its sentinels, so only a judge knows what helps.
    if (!isPlain(services[s])) {
      if (presetOf(services[s]) === null) return []
      const own = members.filter(node => draft.groupsOf(id).includes(scenario.nodes[node].group)).length
      return [...grown(1, 'one more member'), ...(own % 2 === 1 ? grown(2, 'two more members') : [])]
    }
    const found = odd ? grown(2, `two more members, ${n + 2} in all`) : grown(1, `one more member, ${n + 1} in all`)
    return found.filter(({ scenario }) => isPlain(scenario.services[s]))
  }
  // The block decides how many are needed.
  if (services[s].replication !== undefined) return [...grown(1, 'one more member'), ...grown(2, 'two more members')]
  const { needs } = redundancy
  // Different parts that are all needed are in series, and a further one of one kind cannot replace another kind.
  if (needs === n && draft.groupsOf(id).length > 1) return []
  const majority = n >= 3 && needs === moreThanHalf(n)
  const one = `one more, ${needs} of ${n + 1}${majority && odd ? ' (no majority)' : ''}`
  const two = `two more, ${needs + 1} of ${n + 2}`
  if (draft.needsMajority(id)) return odd ? grown(2, two) : grown(1, one)
  if (hasData)
    return odd ? grown(2, two, draft.withNeeds(id, needs + 1), `needs ${needs + 1} of ${n + 2}`) : grown(1, one)
  const same = draft.withNeeds(id, needs)
  const remark = (majority && odd) || (n > 1 && draft.needsAll(id)) ? `needs ${needs} of ${n + several}` : ''
  if (several > 1) return grown(several, `${several} more, ${needs} of ${n + several}`, same, remark)
  return [
    ...grown(1, one, same, remark),
    ...(majority && odd ? grown(2, two, draft.withNeeds(id, needs + 1), `needs ${needs + 1} of ${n + 2}`) : []),
  ]
}

/** Whether a second node would take over at once, unless the service turns out to hold data. */
export const isSingleNode = (service: Service): boolean =>
  service.members.length === 1 &&
  holdsData(service) !== true &&
  service.pods === undefined &&
  service.sharding === undefined &&
  hasBareMembers(service)

/** A second node for each of some services on single nodes, as one change. */
export function secondNodes({ draft, scenario }: ReadDraft, services: readonly number[]): Revision[] {
  const all = services.map(s => scenario.services[s])
  const groups = all.map(({ id }) => draft.groupsOf(id)[0])
  // Services that share a group would each add a node to it.
  if (new Set(groups).size < groups.length) return []
  const grown = all.reduce((from, { id }, i) => from.withNeeds(id, 1).withNode(groups[i], id), draft)
  const changed = grown.scenario()
  if (changed === null) return []
  const names = all.map(({ id }) => id)
  const condition = all.some(({ stateful }) => stateful === undefined) ? ', if they hold no data' : ''
  const instruction = `Add a second node to each of ${partsText(names, 'services')}${condition}`
  return [
    { kind: 'members', what: 'second nodes', instruction, names: namedAmong(names), draft: grown, scenario: changed },
  ]
}

/** The file has no figures for a failover. A timeout of 30s and a promotion of a minute are within the reach of common tools. */
export const STANDBY = 'a standby that takes over in 90s'

export const standbyEdits = (service: string): ScenarioEdit[] => [
  { path: ['services', service, 'needs'], value: null },
  { path: ['services', service, 'standby'], value: '{ detector: { timeout: 30s }, promotion: 1m }' },
]

function withStandby(draft: Draft, id: string): Revision[] {
  const edits = standbyEdits(id).filter(({ path, value }) => value !== null || draft.textAt(path) !== null)
  const read = draft.withNode(draft.groupsOf(id)[0], id).withEdits(edits)
  if (read === null) return []
  return [{ kind: 'members', what: `${id}: a standby`, instruction: `Give ${id} ${STANDBY}`, names: [id], ...read }]
}

/** Whether all members vote and a majority decides. Only then can members be added without naming the voters. */
function isPlain(service: Service): boolean {
  const quorums = firstQuorums(service)
  if (quorums === null) return false
  return [quorums.elect, quorums.commit].every(q => q.kind === 'majority' && q.of.length === service.members.length)
}

interface Grown {
  readonly draft: Draft
  readonly scenario: Scenario
  /** The groups of the additional nodes. */
  readonly joined: readonly string[]
}

/** Adds `more` nodes, each in the group where it helps the most. Null if the file does not allow them. */
function withMore(start: Grown, model: Model, s: number, more: number): Grown | null {
  const { draft: from, scenario } = start
  const { id } = scenario.services[s]
  const groups = from.groupsOf(id)
  // Each node costs a model for each group, so only two are placed one by one.
  const atOnce = groups.length === 1 ? more : 1
  if (more / atOnce > 2) return null
  let best = start
  for (let added = 0; added < more; added += atOnce) {
    const tried = groups.flatMap(group => {
      const draft = best.draft.withNode(group, id, atOnce)
      const scenario = draft.scenario()
      return scenario === null ? [] : [{ draft, scenario, joined: [...new Set([...best.joined, group])] }]
    })
    if (tried.length === 0) return null
    best = tried.length === 1 ? tried[0] : leastDown(tried, model, s)
  }
  return best
}

function leastDown(tried: readonly Grown[], model: Model, s: number): Grown {
  const down = tried.map(({ scenario }) => model.changed(scenario).total(s))
  // Equal groups may differ in the last bit, which must not determine the choice.
  const least = Math.min(...down) * (1 + 1e-9)
  return tried[down.findIndex(share => share <= least)]
}
