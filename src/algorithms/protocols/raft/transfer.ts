import { leastElectionTimeout, type RaftConfig } from './config.js'
import { isLearner, isVoter } from './configuration.js'
import { hex } from './journal.js'
import { lastIndex } from './log.js'
import { makeMessage } from './messages.js'
import { maybeSend } from './replicate.js'
import type { Out, RaftState } from './state.js'

/**
 * Transfers leadership to `to` (3.10). The leader stops accepting requests, brings the target up to date, and tells it
 * to start an election. It aborts after an election timeout. Returns the reason for a refusal, or ''.
 */
export function transfer(config: RaftConfig, state: RaftState, out: Out, to: number, request: number): string {
  const { self, currentTerm, configuration } = state
  const name = hex(self)
  const at = `${name} [term ${currentTerm}]`
  if (isLearner(configuration, to)) {
    out.journal?.debug(`${name} is learner. Ignored transferring leadership`)
    return 'a learner cannot lead'
  }
  if (!isVoter(configuration, to)) return 'no voter'
  if (state.transfer === to) {
    out.journal?.info(`${at} transfer leadership to ${hex(to)} is in progress, ignores request to same node ${hex(to)}`)
    return 'already in progress'
  }
  if (state.transfer !== -1) {
    out.journal?.info(`${at} abort previous transferring leadership to ${hex(state.transfer)}`)
    endTransfer(state, out)
  }
  if (to === self) {
    out.journal?.debug(`${name} is already leader. Ignored transferring leadership to self`)
    return 'already the leader'
  }
  out.journal?.info(`${at} starts to transfer leadership to ${hex(to)}`)
  state.transfer = to
  state.transferRequest = request
  out.note('transfer', to)
  out.after('transfer', { kind: 'constant', value: config.transferTimeout ?? leastElectionTimeout(config) })
  if (state.progress[to].match === lastIndex(state)) {
    sendTimeoutNow(state, out, to)
    out.journal?.info(`${name} sends MsgTimeoutNow to ${hex(to)} immediately as ${hex(to)} already has up-to-date log`)
  } else {
    maybeSend(config, state, out, to, true)
  }
  return ''
}

/** Transfers leadership to a preferred member that has just answered, if it has all committed entries. */
export function transferIfPreferred(config: RaftConfig, state: RaftState, out: Out, to: number): void {
  const { preferred } = config
  if (preferred === undefined || state.role !== 'leader' || state.transfer !== -1) return
  if (preferred.includes(state.self) || !preferred.includes(to) || !isVoter(state.configuration, to)) return
  if (state.progress[to].match >= state.commitIndex) transfer(config, state, out, to, -1)
}

/** Tells the target to start an election. Voters then disregard this leader, so no lease is valid in this term. */
export function sendTimeoutNow(state: RaftState, out: Out, to: number): void {
  state.leaseBroken = true
  out.send(to, makeMessage({ type: 'MsgTimeoutNow', to, from: state.self, term: state.currentTerm }))
}

/** Aborts the transfer and accepts requests again. The target may still start an election. */
export function endTransfer(state: RaftState, out: Out): void {
  const { transferRequest, leaseBroken, self } = state
  if (state.transfer === -1) return
  state.transfer = -1
  state.transferRequest = -1
  out.cancel('transfer')
  if (transferRequest === -1) return
  const why = 'the other did not catch up in time'
  out.reply(transferRequest, leaseBroken ? { kind: 'unknown', redirect: self } : { kind: 'refused', why })
}
