import { printDuration } from '../../../base/units/index.js'
import { keepsDisks, mayCrash } from './budget.js'
import type { Host } from './host.js'
import { earliest, timerOf } from './member.js'
import { operationText } from './operation.js'
import { ARM_KILL, DISARM_KILL, RESET, START_LATE } from './runtime.js'
import type { Step } from './step.js'
import { offers } from './workload.js'

/** Why a step cannot happen at time `at`; null if it can. The text follows the name of the member. */
export function obstacle(host: Host, step: Step, at: number): string | null {
  const { subject, members } = host
  const member = members[step.member]
  const { kind } = step
  if (kind === 'restart') return member.status === null ? null : 'is not down'
  if (member.status === null) return 'is down'
  if (kind === 'crash')
    return mayCrash(subject, members, step.member) ? null : 'cannot crash within the budget of the protocol'
  if (kind === 'resume') return member.paused ? null : 'is not paused'
  if (member.paused) return 'is paused'
  switch (kind) {
    case 'timer':
      return host.isInjected(step) ? injectionObstacle(host, step) : timerObstacle(host, step, at)
    case 'sync':
      return member.storage.unsynced.length > 0 ? null : 'has nothing to sync'
    case 'pause':
      if (member.phase !== 'running') return 'has no process'
      return subject.budget.pauses === false ? 'cannot pause within the budget of the protocol' : null
    case 'suspect':
      if (subject.silence === 0) return 'has no failure detector'
      return step.peer === step.member || member.suspects[step.peer] ? 'cannot begin to suspect this member' : null
    case 'write':
    case 'read':
      if (!offers(subject.workload, step))
        return `cannot be asked to ${operationText(step)} in the workload of the protocol`
      return kind === 'write' ? writeObstacle(host, step) : null
    case 'open-session':
      return subject.opensSession === null || host.sessions.has(step.session) ? 'cannot open this session' : null
    case 'snapshot':
    case 'transfer':
    case 'members':
      return subject.traits.orders[kind === 'members' ? 'change' : kind] === undefined
        ? 'does not support this order'
        : null
    default:
      return null
  }
}

function timerObstacle({ members }: Host, step: Step, at: number): string | null {
  const member = members[step.member]
  const timer = timerOf(member, step.text)
  if (timer === undefined || timer.since < 0) return `has not set the timer \`${step.text}\``
  const due = earliest(member, timer)
  return at >= due ? null : `has set the timer \`${step.text}\` for ${printDuration(due)} or later`
}

function injectionObstacle({ subject, members, runtime, late }: Host, { member: m, text }: Step): string | null {
  if (text === START_LATE) return late.has(m) ? null : 'can start late only by the first steps'
  if (text === DISARM_KILL) return runtime!.isKillArmed(members[m].state) ? null : 'has no kill to come'
  if (text === ARM_KILL && runtime!.isKillArmed(members[m].state)) return 'has a kill to come already'
  // The budget cannot be asked at the moment of the kill, so it must allow any number of them.
  if (text === ARM_KILL) return keepsDisks(subject.budget) ? null : 'cannot be killed at any time within the budget'
  if (members[m].phase !== 'running') return 'has no process'
  if (text === RESET) return runtime!.isConnected(members[m].state) ? null : 'has no connection to another member'
  return mayCrash(subject, members, m) ? null : 'cannot be killed within the budget of the protocol'
}

function writeObstacle({ sessions, values }: Host, step: Step): string | null {
  const session = sessions.get(step.session)
  if (step.session > 0 && (session?.client ?? null) === null) return 'gets a write in a session that is not open'
  if (step.session > 0 && step.operation?.client) return 'gets a write in a session from a roaming client'
  if (session?.value === step.value) {
    return operationText(values.get(step.value)!) === operationText(step)
      ? null
      : 'gets a repeated write with another operation'
  }
  if (session?.answered === false) return 'gets a new write in a session whose last write has no answer'
  return values.has(step.value) ? 'gets a value that was written before' : null
}
