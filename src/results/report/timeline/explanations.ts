import type { TimelineEvent } from '../../index.js'
import {
  hasElected,
  isOfBalancer,
  isProviderCause,
  type RaftMessageKind,
  readRaftMessage,
  stepOfRepair,
  suspectIn,
  troubleOfWrites,
} from '../../stored-text/index.js'
import { counted, duration } from '../format/numbers.js'
import { countWhile, type TimelineLayout } from './layout.js'
import { conditionOf } from './sentences.js'

const LONGEST_CHAIN = 12

/** An event, then its cause, then the cause of that. */
export function causesOf({ events }: TimelineLayout, event: number): number[] {
  const chain: number[] = []
  for (let i = event; i >= 0 && chain.length < LONGEST_CHAIN; i = events[i].cause ?? -1) chain.push(i)
  return chain
}

/** Why an event happened. The sentences use only what was recorded. */
export function explain(layout: TimelineLayout, i: number): string {
  const event = layout.events[i]
  const { kind, lane, at, cause = -1 } = event
  const name = layout.nameOf(lane)
  const took = cause < 0 ? '' : duration(at - layout.timeOf(cause))
  if (event.peer !== undefined && kind !== 'vote') {
    const journey = kind === 'receive' && took !== '' ? `The message took ${took}.` : fateOf(layout, i)
    return `${meaningOf(layout, i)} ${journey}`.trim()
  }
  if (layout.timeline.trial === 0)
    return ['stop', 'start', 'suspect', 'note'].includes(kind) ? 'The schedule of the check injects this step.' : ''
  switch (kind) {
    case 'timer':
    case 'suspect':
      return silenceOf(layout, i)
    case 'synced':
      return `The write is on the disk${took === '' ? '' : ` after ${took}`}, so it survives a crash. Messages that depend on it can leave now.`
    case 'vote':
      return layout.timeline.votesNeeded === null
        ? ''
        : `A member has one vote in each term. This is the first request in this term from a candidate whose log is at least as up to date as that of ${name}.`
    case 'fault':
      return 'The scenario causes this fault, at a stated time or at a time drawn from its failure rate.'
    case 'repair':
      if (stepOfRepair(event.text) === 'delivery')
        return 'A delivery has arrived. It goes to the waiting repair that failed first.'
      if (stepOfRepair(event.text) === 'wait')
        return 'A repair needs its spare, and then a person of its crew. Of the repairs that wait, the one that failed first goes first.'
      return 'The time for this part of the repair has passed.'
    case 'down':
      return reasonsOf(layout, lane, i).join(' ')
    case 'up': {
      // An outage has several such events if its share changes.
      const up = layout.lastBefore(i, other => other.kind === 'up' && other.lane === lane)
      const down = layout.events.findIndex(
        (other, j) => j > up && j < i && other.kind === 'down' && other.lane === lane,
      )
      return down < 0 ? '' : `The outage lasted ${duration(at - layout.timeOf(down))}.`
    }
    default:
      if (layout.timeline.lanes[lane].parent) return ''
      if (layout.events[cause]?.kind === 'timer') return silenceOf(layout, cause)
      return cause < 0 && !layout.isDetailed(at, at) ? 'Messages and timers were not recorded at this time.' : ''
  }
}

function fateOf(layout: TimelineLayout, i: number): string {
  const { kind, fate, lane, peer = lane } = layout.events[i]
  const receiver = layout.nameOf(kind === 'send' ? peer : lane)
  if (kind === 'held' || fate === 'held') return `${receiver} is paused, so the message waits.`
  if (fate === 'down') return `The message is lost because ${receiver} is down.`
  if (fate === 'cut') return 'The message is lost because a fault cuts this link.'
  return fate === 'lost' ? 'The network drops this message at random.' : ''
}

const MEANINGS: Readonly<Record<Exclude<RaftMessageKind, 'vote-refused'>, (...numbers: number[]) => string>> = {
  'request-vote': (term, index, lastTerm) =>
    `A candidate asks for a vote in term ${term}. Its log ends with entry ${index}, of term ${lastTerm}.`,
  'request-pre-vote': term =>
    `A member asks whether it could win term ${term}, before it disturbs the group with an election.`,
  'vote-granted': term => `The sender gives its vote of term ${term} to the receiver.`,
  append: (term, previous, commit) =>
    `The leader of term ${term} sends the entries after entry ${previous}. Entries up to ${commit} are committed.`,
  heartbeat: term => `This is a heartbeat of the leader of term ${term}. It restarts the election timer of a follower.`,
  appended: (_, match) => `The follower confirms that its log equals that of the leader up to entry ${match}.`,
}

function meaningOf(layout: TimelineLayout, i: number): string {
  const { text, kind, lane, peer = lane, cause = i } = layout.events[i]
  const message = readRaftMessage(text)
  if (message === null) return ''
  if (message.kind !== 'vote-refused') return MEANINGS[message.kind](...message.numbers)
  const [term] = message.numbers
  const [voter, sent] = kind === 'send' ? [lane, i] : [peer, cause]
  const refuses = `${layout.nameOf(voter)} refuses its vote`
  const { role, round } = layout.stateAt(voter, sent)
  if (round === term && (role === 'candidate' || role === 'leader'))
    return `${refuses}. It has voted for itself in term ${term}.`
  const vote = layout.lastBefore(sent, other => other.kind === 'vote' && other.lane === voter)
  if (vote < 0 || roundOfVote(layout, vote) !== term) return `${refuses}.`
  return `${refuses}. It has voted for ${layout.nameOf(layout.events[vote].peer!)} in term ${term}.`
}

/** A vote is recorded before the new status of the same step. */
export function roundOfVote(layout: TimelineLayout, vote: number): number | undefined {
  const { lane, cause = vote } = layout.events[vote]
  return layout.stateAt(lane, layout.endOfStep(cause)).round
}

/** For a timeout or a suspicion: from whom nothing was heard, and what is wrong there. */
function silenceOf(layout: TimelineLayout, i: number): string {
  const { lane, at, kind, text } = layout.events[i]
  const name = layout.nameOf(lane)
  if (isOfBalancer(text)) return `Its checks or requests have failed. ${conditionText(layout, lane, i)}`.trim()
  if (kind === 'timer' && !layout.isDecisive(i)) return `${name} set this timer earlier.`
  const { leader, role, round, serving } = layout.stateAt(lane, i - 1)
  const awaited = (kind === 'suspect' ? suspectIn(text) : null) ?? leader
  const other = layout.membersOf(0).find(member => layout.nameOf(member) === awaited) ?? -1
  if (other < 0 || other === lane) {
    const term = `${layout.timeline.round} ${round}`
    if (kind !== 'timer') return ''
    if (other === lane || serving) return reachOf(layout, lane, i)
    if (hasElected(layout.stateAt(lane, layout.endOfStep(i)).role ?? '')) return 'The wait for a better vote is over.'
    return role === 'candidate'
      ? `${name} did not win ${term} before its timeout.`
      : `${name} knew no leader in ${term}.`
  }
  const isMessage = (event: TimelineEvent): boolean =>
    event.kind === 'receive' && event.lane === lane && event.peer === other
  const last = layout.lastBefore(i, isMessage)
  const since = layout.timeOf(last)
  const silence =
    last >= 0 && layout.isDetailed(since, at)
      ? `${name} has heard nothing from ${awaited} for ${duration(at - since)}.`
      : `${name} was waiting for ${awaited}.`
  return `${silence} ${conditionText(layout, other, i)}`.trim()
}

function conditionText(layout: TimelineLayout, lane: number, i: number): string {
  const state = layout.stateAt(lane, i)
  const condition = conditionOf({ ...state, suspectedBy: [] }, layout.nameOf(lane))
  if (state.run === 'empty' || (state.run === 'up' && condition === '')) return ''
  return `${layout.nameOf(lane)} is ${state.run}${condition === '' ? '' : ` (${condition})`}.`
}

/** Why the outage of a timeline begins; empty for another stretch. */
export function outageCause(layout: TimelineLayout): string {
  const { outage, origin, events } = layout.timeline
  const instant = countWhile(events.length, i => events[i].at <= origin) - 1
  return outage === undefined || layout.stateAt(0, instant).run === 'up' ? '' : reasonsOf(layout, 0, instant).join(' ')
}

/** Further members are counted. */
const MOST_NAMED = 5

/** Why a service is down after an event: its lost members, then its dependencies. Harmless losses are left out. */
function reasonsOf(layout: TimelineLayout, service: number, i: number, told = new Set<number>()): string[] {
  if (told.has(service)) return []
  told.add(service)
  const { name, rule, needs = [], of = [] } = layout.timeline.lanes[service]
  const members = layout.membersOf(service)
  const blamed = members.filter(lane => layout.stateAt(lane, i).blamed)
  const lacking = needs.filter(lane => layout.stateAt(lane, i).run !== 'up')
  const serving = members.filter(lane => layout.stateAt(lane, i).serving && layout.stateAt(lane, i).run === 'up')
  const { run, faults = [], data } = layout.stateAt(service, i)
  const own = (): string[] => {
    if (run === 'partly down' || (faults.length > 0 && blamed.length === 0)) return []
    if (troubleOfWrites(data) === 'stall') return [`Writes to ${name} wait for a replica that does not answer.`]
    if (troubleOfWrites(data) === 'refusal') return [`${name} refuses writes, because too few members are in sync.`]
    if (rule !== undefined) return [`${name} ${rule}.`]
    if (serving.length === 0) return [`No member of ${name} serves.`]
    return service === 0 ? serving.map(lane => reachOf(layout, lane, i)) : []
  }
  const more = blamed.length - MOST_NAMED
  return [
    ...faults.map(fault =>
      isProviderCause(fault, name) ? `The provider ${name} is down.` : `${fault} fails requests to ${name}.`,
    ),
    ...(blamed.length > 0 || lacking.length === 0 || lacking.some(lane => of.includes(lane)) ? own() : []),
    ...blamed.slice(0, MOST_NAMED).map(lane => conditionText(layout, lane, i)),
    more > 0 ? `It has lost ${counted(more, 'more member')}.` : '',
    ...lacking.flatMap(lane => [
      of.includes(lane)
        ? `${layout.nameOf(lane)} is a member of ${name}.`
        : `${name} depends on ${layout.nameOf(lane)}.`,
      ...reasonsOf(layout, lane, i, told),
    ]),
  ].filter(text => text !== '')
}

/** How many members a leader can work with; empty if it reaches all. */
function reachOf(layout: TimelineLayout, leader: number, i: number): string {
  const { lanes, votesNeeded } = layout.timeline
  const members = layout.membersOf(0)
  const { cutFrom = [] } = layout.stateAt(leader, i)
  const { length } = members.filter(lane => layout.stateAt(lane, i).run === 'up' && !cutFrom.includes(lanes[lane].name))
  if (length === members.length) return ''
  const short = votesNeeded !== null && 2 * length <= members.length ? ' That is not a majority.' : ''
  return `${layout.nameOf(leader)} leads, and reaches ${length} of ${members.length} members, itself included.${short}`
}
