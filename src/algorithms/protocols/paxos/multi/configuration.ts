import { apart, isQuorum, membersOf } from '../../../quorum/index.js'
import type { Plain } from '../../contract.js'
import { deferOwn, isSynced } from '../../outbox.js'
import { everyone, majorities, type PaxosQuorums } from '../quorums.js'
import { alphaOf, firstMembers, firstQuorums, isWitness, type MultiPaxosConfig } from './config.js'
import type { Change, Configuration } from './messages.js'
import type { MultiPaxosState } from './state.js'

export function firstConfiguration(config: MultiPaxosConfig): Configuration {
  return { from: 1, members: firstMembers(config), ...firstQuorums(config) }
}

/** The configuration that chooses `slot`. The slot is after those that are chosen here, and at most α beyond them. */
export function configurationOf({ configurations }: MultiPaxosState, slot: number): Configuration {
  let place = configurations.length - 1
  while (place > 0 && configurations[place].from > slot) place -= 1
  return configurations[place]
}

/** The change at `slot` is executed. */
export function addConfiguration(config: MultiPaxosConfig, state: MultiPaxosState, slot: number, change: Change): void {
  const { members, quorums } = change
  state.configurations.push({ from: slot + alphaOf(config), members, ...quorums })
}

/** Drops configurations that are no longer in force. */
export function settleConfigurations(state: MultiPaxosState): void {
  const { configurations, chosen } = state
  const before = configurations.length
  while (configurations.length > 1 && configurations[1].from <= chosen + 1) configurations.shift()
  if (configurations.length < before) countChosen(state)
}

/** Counts the chosen slots as known to this process once they are on its disk. */
export function countChosen(state: MultiPaxosState): void {
  const { outbox, chosen } = state
  if (isSynced(outbox)) chosenSynced(state, chosen)
  else deferOwn(outbox, 'own-chosen', 0, chosen)
}

/** Whether `member` belongs to some configuration in force or to come. */
export function isMember({ configurations }: MultiPaxosState, member: number): boolean {
  return configurations.some(({ members }) => members.includes(member))
}

/** All slots up to `slot` are chosen, and this process's disk holds them. */
export function chosenSynced({ peers, self }: MultiPaxosState, slot: number): void {
  peers[self].known = Math.max(peers[self].known, slot)
}

/**
 * Whether a quorum of phase 2 of the configuration in force has on disk everything that was chosen before. Every quorum
 * of phase 1 shares a member with it.
 */
export function isHandedOver({ configurations, peers }: MultiPaxosState): boolean {
  const [{ accept, from }] = configurations
  return isQuorum(accept, member => peers[member].known >= from - 1)
}

/** All other members of such configurations, ascending. */
export function peersOf(config: MultiPaxosConfig, state: MultiPaxosState): number[] {
  return everyone(config.members).filter(member => member !== state.self && isMember(state, member))
}

/** The peers that hold data and therefore receive values. */
export function keepersOf(config: MultiPaxosConfig, state: MultiPaxosState): number[] {
  return peersOf(config, state).filter(member => !isWitness(config, member))
}

/** The change that an operator ordered, or the reason why it cannot be made. */
export function readChange(config: MultiPaxosConfig, order: { readonly [key: string]: Plain }): Change | string {
  const { members, quorums } = order as { members?: readonly number[]; quorums?: PaxosQuorums }
  if (!Array.isArray(members) || members.length === 0) return 'no members'
  if ((config.witnesses ?? []).length > 0) return 'a group with witnesses cannot change its members'
  const sorted = (members as readonly number[]).slice().sort((a, b) => a - b)
  for (const [place, member] of sorted.entries()) {
    if (!everyone(config.members).includes(member)) return 'no such member'
    if (place > 0 && sorted[place - 1] === member) return 'a member is named twice'
  }
  const wanted = quorums ?? majorities(sorted)
  const asked = [...membersOf(wanted.prepare), ...membersOf(wanted.accept)]
  if (!asked.every(member => sorted.includes(member))) return 'a quorum contains a process that is not a member'
  if (apart(wanted.prepare, wanted.accept) !== null) return 'two quorums of different phases share no member'
  return { members: sorted, quorums: wanted }
}
