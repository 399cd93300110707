import { type Configuration, isLearner, printed } from './configuration.js'
import { lastIndex, lastTerm } from './log.js'
import type { MessageType, RaftMessage } from './messages.js'
import { GRANTED, type Out, type Progress, type RaftState, REJECTED } from './state.js'

export const hex = (id: number) => Math.max(0, id).toString(16)

export function logRole({ journal }: Out, { self, role, currentTerm }: RaftState): void {
  journal?.info(`${hex(self)} became ${role} at term ${currentTerm}`)
}

export function logVoteRequest({ journal }: Out, state: RaftState, type: MessageType, to: number): void {
  if (journal === undefined) return
  const { self, currentTerm } = state
  const last = `logterm: ${lastTerm(state)}, index: ${lastIndex(state)}`
  journal.info(`${hex(self)} [${last}] sent ${type} request to ${hex(to)} at term ${currentTerm}`)
}

/** A request for a vote was `cast`, `rejected` or `ignored`. */
export function logVote({ journal }: Out, state: RaftState, what: string, message: RaftMessage, vote: number): void {
  if (journal === undefined) return
  const { self, currentTerm } = state
  const { type, from, index, logTerm } = message
  const own = `logterm: ${lastTerm(state)}, index: ${lastIndex(state)}, vote: ${hex(vote)}`
  const preposition = what === 'cast' ? 'for' : 'from'
  const line = `${hex(self)} [${own}] ${what} ${type} ${preposition} ${hex(from)} [logterm: ${logTerm}, index: ${index}] at term ${currentTerm}`
  const why = `lease is not expired (remaining ticks: ${journal.remainingTicks()})`
  journal.info(what === 'ignored' ? `${line}: ${why}` : line)
}

export function logVoteResponse(
  { journal }: Out,
  state: RaftState,
  type: MessageType,
  from: number,
  granted: boolean,
): void {
  if (journal === undefined) return
  const { self, currentTerm, votes } = state
  journal.info(`${hex(self)} received ${type}${granted ? '' : ' rejection'} from ${hex(from)} at term ${currentTerm}`)
  const count = (vote: number) => votes.filter(one => one === vote).length
  journal.info(`${hex(self)} has received ${count(GRANTED)} ${type} votes and ${count(REJECTED)} vote rejections`)
}

/** A message of another term: `received … with higher term`, `ignored … with lower term`. */
export function logOtherTerm({ journal }: Out, { self, currentTerm }: RaftState, message: RaftMessage): void {
  if (journal === undefined) return
  const { type, from, term } = message
  const how = term > currentTerm ? 'received' : 'ignored'
  const which = term > currentTerm ? 'higher' : 'lower'
  journal.info(
    `${hex(self)} [term: ${currentTerm}] ${how} a ${type} message with ${which} term from ${hex(from)} [term: ${term}]`,
  )
}

export function logConfiguration({ journal }: Out, { self, configuration }: RaftState): void {
  journal?.info(`${hex(self)} switched to configuration ${printed(configuration)}`)
}

/** As etcd prints a `Progress`. */
export function progressText(progress: Progress, configuration: Configuration, id: number, full: boolean): string {
  const { state, match, next, pendingSnapshot, active, inflight } = progress
  let text = `${stateNames[state]} match=${match} next=${next}`
  if (isLearner(configuration, id)) text += ' learner'
  if (isPaused(progress)) text += ' paused'
  if (pendingSnapshot > 0) text += ` pendingSnap=${pendingSnapshot}`
  if (!active) text += ' inactive'
  if (inflight.length > 0) text += ` inflight=${inflight.length}${full ? '[full]' : ''}`
  return text
}

export const stateNames = { probe: 'StateProbe', replicate: 'StateReplicate', snapshot: 'StateSnapshot' } as const

export function isPaused({ state, paused }: Progress): boolean {
  return state === 'snapshot' || paused
}
