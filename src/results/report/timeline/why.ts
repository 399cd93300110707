import type { TimelineEvent } from '../../index.js'
import { duration } from '../format/numbers.js'
import type { Course } from './layout.js'
import { conditionOf } from './sentences.js'

const LONGEST_CHAIN = 12

/** An event, then its cause, then the cause of that. */
export function causesOf({ events }: Course, event: number): number[] {
  const chain: number[] = []
  for (let i = event; i >= 0 && chain.length < LONGEST_CHAIN; i = events[i].cause ?? -1) chain.push(i)
  return chain
}

/** Why an event happened. The sentences use only what was recorded. */
export function explain(course: Course, i: number): string {
  const event = course.events[i]
  const { kind, lane, at, cause = -1 } = event
  const name = course.nameOf(lane)
  const took = cause < 0 ? '' : duration(at - course.timeOf(cause))
  if (event.peer !== undefined && kind !== 'vote') {
    const journey = kind === 'receive' && took !== '' ? `The message took ${took}.` : fateOf(course, i)
    return `${meaningOf(course, i)} ${journey}`.trim()
  }
  if (course.timeline.trial === 0)
    return /stop|start|suspect|note/.test(kind) ? 'The schedule of the check injects this step.' : ''
  switch (kind) {
    case 'timer':
    case 'suspect':
      return silenceOf(course, i)
    case 'synced':
      return `The write is on the disk${took === '' ? '' : ` after ${took}`}, so it survives a crash. Messages that depend on it can leave now.`
    case 'vote':
      return course.timeline.votesNeeded === null
        ? ''
        : `A member has one vote in each term. This is the first request in this term from a candidate whose log is at least as up to date as that of ${name}.`
    case 'fault':
      return 'The scenario causes this fault, at a stated time or at a time drawn from its failure rate.'
    case 'repair':
      return 'The time for this part of the repair has passed.'
    case 'down':
      return missing(course, i)
    case 'up': {
      const down = course.lastBefore(i, other => other.kind === 'down' && other.lane === lane)
      return down < 0 ? '' : `The outage lasted ${duration(at - course.timeOf(down))}.`
    }
    default:
      if (course.events[cause]?.kind === 'timer') return silenceOf(course, cause)
      return cause < 0 && !course.isDetailed(at, at) ? 'Messages and timers were not recorded at this time.' : ''
  }
}

function fateOf(course: Course, i: number): string {
  const { kind, fate, lane, peer = lane } = course.events[i]
  const receiver = course.nameOf(kind === 'send' ? peer : lane)
  if (kind === 'held' || fate === 'held') return `${receiver} is paused, so the message waits.`
  if (fate === 'down') return `The message is lost because ${receiver} is down.`
  if (fate === 'cut') return 'The message is lost because a fault cuts this link.'
  return fate === 'lost' ? 'The network drops this message at random.' : ''
}

/** Raft's messages, by the beginning of their descriptions. */
const MEANINGS: readonly (readonly [RegExp, string])[] = [
  [
    /^request-vote t(\d+) last (\d+)\/(\d+).*/,
    'A candidate asks for a vote in term $1. Its log ends with entry $2, of term $3.',
  ],
  [
    /^request-pre-vote t(\d+) .*/,
    'A member asks whether it could win term $1, before it disturbs the group with an election.',
  ],
  [/^vote t(\d+) granted$/, 'The sender gives its vote of term $1 to the receiver.'],
  [
    /^append t(\d+) prev (\d+)\/\d+ \+\d+ commit (\d+)$/,
    'The leader of term $1 sends the entries after entry $2. Entries up to $3 are committed.',
  ],
  [
    /^(?:append t(\d+) prev \S+|heartbeat t(\d+)) commit \d+$/,
    'This is a heartbeat of the leader of term $1$2. It restarts the election timer of a follower.',
  ],
  [/^appended t\d+ match (\d+)$/, 'The follower confirms that its log equals that of the leader up to entry $1.'],
]

function meaningOf(course: Course, i: number): string {
  const { text, kind, lane, peer = lane, cause = i } = course.events[i]
  const term = /^vote t(\d+) refused$/.exec(text)?.[1]
  if (term === undefined)
    return MEANINGS.flatMap(([form, meaning]) => (form.test(text) ? text.replace(form, meaning) : [])).join('')
  const [voter, sent] = kind === 'send' ? [lane, i] : [peer, cause]
  const refuses = `${course.nameOf(voter)} refuses its vote`
  const { role, round } = course.stateAt(voter, sent)
  if (`${round}` === term && (role === 'candidate' || role === 'leader'))
    return `${refuses}. It has voted for itself in term ${term}.`
  const vote = course.lastBefore(sent, other => other.kind === 'vote' && other.lane === voter)
  if (vote < 0 || `${roundOfVote(course, vote)}` !== term) return `${refuses}.`
  return `${refuses}. It has voted for ${course.nameOf(course.events[vote].peer!)} in term ${term}.`
}

/** A vote is recorded before the new status of the same step. */
export function roundOfVote(course: Course, vote: number): number | undefined {
  const { lane, cause = vote } = course.events[vote]
  return course.stateAt(lane, course.endOfStep(cause)).round
}

/** For a timeout or a suspicion: from whom nothing was heard, and what is wrong there. */
function silenceOf(course: Course, i: number): string {
  const { lane, at, kind, text } = course.events[i]
  const name = course.nameOf(lane)
  if (text.endsWith('balancer')) return `Its checks or requests have failed. ${troubleAt(course, lane, i)}`.trim()
  if (kind === 'timer' && !course.isDecisive(i)) return `${name} set this timer earlier.`
  const { leader, role, round, serving } = course.stateAt(lane, i - 1)
  const awaited = kind === 'suspect' && text !== 'suspects the master' ? text.replace('suspects ', '') : leader
  const other = course.timeline.lanes.findIndex(one => one.kind === 'member' && one.name === awaited)
  if (other < 0 || other === lane) {
    const term = `${course.timeline.round} ${round}`
    if (kind !== 'timer') return ''
    if (other === lane || serving) return reachOf(course, lane, i)
    if (/^(lead|follow)ing$/.test(course.stateAt(lane, course.endOfStep(i)).role ?? ''))
      return 'The wait for a better vote is over.'
    return role === 'candidate'
      ? `${name} did not win ${term} before its timeout.`
      : `${name} knew no leader in ${term}.`
  }
  const isWord = (event: TimelineEvent): boolean =>
    event.kind === 'receive' && event.lane === lane && event.peer === other
  const last = course.lastBefore(i, isWord)
  const since = course.timeOf(last)
  const silence =
    last >= 0 && course.isDetailed(since, at)
      ? `${name} has heard nothing from ${awaited} for ${duration(at - since)}.`
      : `${name} was waiting for ${awaited}.`
  return `${silence} ${troubleAt(course, other, i)}`.trim()
}

function troubleAt(course: Course, lane: number, i: number): string {
  const state = course.stateAt(lane, i)
  const condition = conditionOf({ ...state, suspectedBy: [] })
  if (state.run === 'empty' || (state.run === 'up' && condition === '')) return ''
  return `${course.nameOf(lane)} is ${state.run}${condition === '' ? '' : ` (${condition})`}.`
}

function missing(course: Course, i: number): string {
  const { lanes, round } = course.timeline
  if (course.events[i].lane !== 0) return `${course.nameOf(0)} depends on this service.`
  const others = [...lanes.keys()].slice(1)
  const serving = others.filter(lane => course.stateAt(lane, i).serving && course.stateAt(lane, i).run === 'up')
  const leaders =
    round === '' ? [] : serving.length === 0 ? ['No member serves.'] : serving.map(lane => reachOf(course, lane, i))
  return [...leaders, ...others.map(lane => troubleAt(course, lane, i))].filter(text => text !== '').join(' ')
}

/** How many members a leader can work with; empty if it reaches all. */
function reachOf(course: Course, leader: number, i: number): string {
  const { lanes, votesNeeded } = course.timeline
  const members = [...lanes.keys()].filter(lane => lanes[lane].kind === 'member')
  const { cutFrom = [] } = course.stateAt(leader, i)
  const { length } = members.filter(lane => course.stateAt(lane, i).run === 'up' && !cutFrom.includes(lanes[lane].name))
  if (length === members.length) return ''
  const short = votesNeeded !== null && 2 * length <= members.length ? ' That is not a majority.' : ''
  return `${course.nameOf(leader)} leads, and reaches ${length} of ${members.length} members, itself included.${short}`
}
