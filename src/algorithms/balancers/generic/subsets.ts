import { whole } from '../../../base/options/index.js'
import { SeedTree, type Stream } from '../../../base/random/index.js'
import { described } from '../description.js'
import { BLIND } from '../traits.js'
import { type GenericConfig, genericPolicy } from './generic-policy.js'
import { currentMembers } from './roster.js'

export interface SubsetConfig extends GenericConfig {
  /** The number of this client, from 0. */
  readonly client: number
  /** The number of servers to which a client connects. */
  readonly size: number
}

/** By the list of members that they were chosen from. */
const subsets = new WeakMap<readonly number[], readonly number[]>()

/** Round robin over the client's subset of the servers, or over all servers if none of the subset is usable. */
export const subset = genericPolicy<SubsetConfig, { last: number }>({
  name: 'subset',
  start: () => ({ last: -1 }),
  choose({ config: { client, size }, own, roster, candidates }) {
    const members = currentMembers(roster)
    let ours = subsets.get(members)
    if (ours === undefined) {
      ours = deterministicSubset(members.length, client, Math.min(size, members.length)).map(k => members[k])
      subsets.set(members, ours)
    }
    const mine = candidates.filter(i => ours.includes(i))
    const from = mine.length > 0 ? mine : candidates
    own.last = from.find(i => i > own.last) ?? from[0]
    return own.last
  },
})

/**
 * Deterministic subsetting (Beyer et al., Site Reliability Engineering, chapter 20). Clients are divided into rounds.
 * In each round the shuffled list of servers is divided among the clients, so the numbers of connections are even. If
 * the size does not divide the number of servers, the rest is unused in that round.
 *
 * @returns the servers of this client, ascending.
 */
export function deterministicSubset(servers: number, client: number, size: number): number[] {
  const parts = Math.max(1, Math.floor(servers / size))
  const shuffled = shuffle(servers, new SeedTree('subset').stream(`round/${Math.floor(client / parts)}`))
  const part = client % parts
  return shuffled.slice(part * size, (part + 1) * size).sort((a, b) => a - b)
}

function shuffle(count: number, stream: Stream): number[] {
  const order = Array.from({ length: count }, (_, i) => i)
  for (let i = count - 1; i > 0; i--) {
    const j = stream.below(i + 1)
    ;[order[i], order[j]] = [order[j], order[i]]
  }
  return order
}

export const describedSubset = described(subset, {
  about: 'round robin over a subset of the servers for each client',
  source: 'Site Reliability Engineering, chapter 20',
  traits: { ...BLIND, placement: 'in-turn', runTimeWeights: 'ignored' },
  options: {
    client: whole('1', [0, null], 0, 'the number of this client', 'Site Reliability Engineering, chapter 20'),
    size: whole('servers', [1, null], 20, 'servers in the subset', 'Site Reliability Engineering, chapter 20'),
  },
  server: {},
})
