import { isQuorum } from '../../../quorum/index.js'
import { broadcastHeartbeat } from './beat.js'
import type { MultiPaxosConfig } from './config.js'
import { configurationOf, isHandedOver } from './configuration.js'
import { choose } from './learner.js'
import { proposeMore } from './propose.js'
import { confirmReads } from './reads.js'
import { yieldTo } from './role.js'
import { serves } from './serving.js'
import { hasBit, type MultiPaxosState, type Out } from './state.js'

/**
 * The work of a leader after every message: it chooses, executes, proposes, answers reads and ends a change of members.
 */
export function advanceLeader(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): void {
  chooseAccepted(config, state, out)
  proposeMore(config, state, out)
  if (!state.served && serves(state)) {
    state.served = true
    out.note('serving', state.ballot)
  }
  confirmReads(config, state, out)
  endChange(config, state, out)
}

/**
 * A slot is chosen when a quorum of phase 2 of its own configuration has accepted one ballot. Slots can be chosen out
 * of order. Execution and messages to others only use slots up to which all are chosen.
 */
function chooseAccepted(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): void {
  while (state.acks.length > 0) {
    const { accept } = configurationOf(state, state.chosen + 1)
    const [acks] = state.acks
    if (!isQuorum(accept, member => hasBit(acks, member))) return
    choose(config, state, out, state.chosen + 1)
  }
}

/**
 * A change is complete when it is in force and a quorum of the new members has learned everything that the old ones
 * chose. Then the removed members can be switched off. A removed leader steps down.
 */
function endChange(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): void {
  const { configurations, chosen, self } = state
  const [current] = configurations
  if (configurations.length > 1 || chosen < state.changeSlot) return
  const leaving = !current.members.includes(self)
  if ((!leaving && state.changeSlot === 0) || !isHandedOver(state)) return
  if (state.changeRequest !== -1) {
    out.reply(state.changeRequest, { kind: 'done', index: state.changeSlot, result: current.members })
  }
  state.changeRequest = -1
  state.changeSlot = 0
  if (!leaving) return
  broadcastHeartbeat(config, state, out)
  out.note('stepped-down', 'removed')
  yieldTo(config, state, out, -1)
}
