import type { Status } from '../../contract.js'
import { statusQuorumsOf } from '../quorums.js'
import { isWitness, type MultiPaxosConfig } from './config.js'
import { configurationOf } from './configuration.js'
import { lastSlot } from './log.js'
import { serves } from './serving.js'
import type { MultiPaxosState } from './state.js'

/**
 * The term is the last ballot that was promised, round × members + member. A witness has no log, and reports the slots
 * that the leader reported to it.
 */
export function status(config: MultiPaxosConfig, state: MultiPaxosState): Status {
  const { self, role, promised, leader, chosen, queue, reads, outbox, told } = state
  const unsynced = outbox.written - outbox.synced
  const last = lastSlot(state)
  const quorums = statusQuorumsOf(configurationOf(state, chosen + 1), config.members)
  if (isWitness(config, self)) {
    const to = { lastIndex: Math.max(told.last, told.chosen), commitIndex: told.chosen, pending: unsynced }
    return {
      role: 'witness',
      term: promised,
      leader,
      serving: false,
      ...to,
      ...quorums,
    }
  }
  return {
    role,
    term: promised,
    leader,
    serving: serves(state),
    lastIndex: last,
    commitIndex: chosen,
    pending: last - chosen + queue.length + reads.length + unsynced,
    ...quorums,
  }
}
