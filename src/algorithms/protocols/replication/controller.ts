import { constant, uniform } from '../../../base/distributions/index.js'
import type { Input } from '../contract.js'
import { respond } from '../outbox.js'
import { awaitedIn, type PrimaryConfig } from './config.js'
import type { Candidate, PrimaryMessage } from './messages.js'
import { compareOrders } from './reads.js'
import { type Controller, type Out, save } from './state.js'

type Answers = readonly (Candidate | null)[]

export function stepController(config: PrimaryConfig, state: Controller, input: Input<PrimaryMessage>, out: Out): void {
  if (input.kind === 'start') watch(config, out)
  else if (input.kind === 'message') receive(config, state, out, input.from, input.message)
  else if (input.kind === 'request' || input.kind === 'read') out.reply(input.id, { kind: 'redirect', redirect: -1 })
  else if (input.kind === 'timer' && !decide(config, state, out, true)) fence(config, state, out)
}

const watch = ({ timeout }: PrimaryConfig, out: Out): void => out.after('failover', constant(timeout))

/** A new epoch also ends all changes of the set. An election without a winner goes on in its epoch. */
function fence(config: PrimaryConfig, state: Controller, out: Out): void {
  if (state.election === null) {
    state.epoch += 1
    state.change = 0
    state.election = config.names.map(() => null)
    save(state, out)
  }
  for (const m of config.names.keys()) respond(state.outbox, out, m, { type: 'fence', epoch: state.epoch })
  watch(config, out)
}

function receive(config: PrimaryConfig, state: Controller, out: Out, from: number, message: PrimaryMessage): void {
  if (!('epoch' in message) || message.epoch !== state.epoch) return
  if (message.type === 'position' && state.election !== null) {
    state.election[from] = message.candidate
    decide(config, state, out, !state.election.includes(null))
  } else if (message.type === 'in-sync') {
    watch(config, out)
    if (message.change > state.change) {
      state.change = message.change
      state.set = message.set
      save(state, out)
    }
    if (state.change > 0)
      respond(state.outbox, out, from, { type: 'recorded', epoch: state.epoch, change: state.change })
  }
}

/** Promotes a safe member at once, and another one only if no more answers are awaited. Returns whether it did. */
function decide(config: PrimaryConfig, state: Controller, out: Out, isLastCall: boolean): boolean {
  const answers = state.election
  if (answers === null) return false
  const safe = safeMembers(config, state.set, answers)
  const eligible = safe.length > 0 || !isLastCall ? safe : otherMembers(config, answers)
  if (eligible.length === 0) return false
  const chosen = choose(config, out, eligible, answers)
  // The others may or may not have been silent for the time of a fall-back.
  if (config.fallsBack && (safe.length === 0 || out.draw('fall-back', uniform(0, 1)) > 0.5)) {
    state.set = safe.length === 0 ? [chosen] : safe
    save(state, out)
  }
  state.election = null
  respond(state.outbox, out, chosen, { type: 'promote', epoch: state.epoch, set: state.set })
  watch(config, out)
  return true
}

function newestAmong(members: readonly number[], answers: Answers): number[] {
  return members.filter(m => members.every(other => compareOrders(answers[m]!.position, answers[other]!.position) >= 0))
}

/** So many members of the set include one of the copies of each acknowledged write. */
function safeMembers(config: PrimaryConfig, set: readonly number[], answers: Answers): number[] {
  if (config.acks === 1 || typeof config.takeOver === 'object') return []
  const reached = set.filter(m => answers[m] !== null)
  return reached.length > set.length - awaitedIn(config, set) ? newestAmong(reached, answers) : []
}

function otherMembers({ names, acks, minAcks, takeOver }: PrimaryConfig, answers: Answers): number[] {
  const reached = [...names.keys()].filter(m => answers[m] !== null)
  // A winner that catches up with the newest of its voters ends with the same log as that voter.
  if (typeof takeOver === 'object') return reached.length >= takeOver.votes ? newestAmong(reached, answers) : []
  if (takeOver === 'any') return reached
  if (acks > 1) return takeOver === 'allow' && reached.length >= minAcks ? reached : []
  const ready = reached.filter(m => answers[m]!.isReady)
  if (ready.length > 0) return ready
  return takeOver === 'allow' || reached.length === names.length ? newestAmong(reached, answers) : []
}

function choose({ elect }: PrimaryConfig, out: Out, eligible: readonly number[], answers: Answers): number {
  if (elect === 'order' || eligible.length === 1) return eligible[0]
  if (elect === 'newest') return newestAmong(eligible, answers)[0]
  if (elect === 'oldest') return eligible.reduce((a, b) => (answers[b]!.started < answers[a]!.started ? b : a))
  return eligible[Math.floor(out.draw('elect', uniform(0, eligible.length))) % eligible.length]
}
