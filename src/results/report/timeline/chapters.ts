import { isCandidacy, isStrikeBy, readRaftMessage } from '../../stored-text/index.js'
import { counted, duration } from '../format/numbers.js'
import { roundOfVote } from './explanations.js'
import type { TimelineLayout } from './layout.js'
import { sentenceOf } from './sentences.js'

/** A turning point of a timeline, from one event to another. */
export interface Chapter {
  readonly from: number
  readonly to: number
  /** The event that decides it, where that is not the first. */
  readonly decided?: number
  readonly isSplitVote?: true
  readonly title: string
  readonly text: string
}

const MOST_CHAPTERS = 12

/** The faults, elections and recoveries within the focus. Of many, those at the ends of the outage are kept. */
export function chaptersOf(layout: TimelineLayout): Chapter[] {
  const { events, focus, trial, changes, lanes, round } = layout.timeline
  const isShown = (i: number): boolean => i >= 0 && focus[0] <= events[i].at && events[i].at <= focus[1]
  const single = (i: number, title = sentenceOf(layout, i)): Chapter => ({ from: i, to: i, title, text: '' })
  // Without a protocol, notes tell what controllers and operators do.
  const kinds =
    trial === 0
      ? ['stop', 'start', 'note', 'broken']
      : ['fault', 'repair', 'down', 'up', 'suspect', round === '' && 'note']
  const first = events.findIndex(({ at }) => at >= focus[0])
  const active = new Set(lanes.flatMap((_, lane) => layout.stateAt(lane, first - 1).faults ?? []))
  const earlier = [...active].map(label => layout.lastBefore(first, ({ text }) => isStrikeBy(label, text)))
  const serving = changes.filter(
    ({ event, lane, serving }) => serving && isShown(event) && !layout.stateAt(lane, event - 1).serving,
  )
  // Where a culprit is known, the harmless faults and outages of other parts are left out.
  const hasCulprit = lanes.some(({ culprit }) => culprit)
  const isHarmless = (i: number): boolean =>
    hasCulprit &&
    events[i].lane > 0 &&
    !lanes[events[i].lane].culprit &&
    ['fault', 'repair', 'down', 'up'].includes(events[i].kind) &&
    round === ''
  const all = [
    ...earlier.filter(i => i >= 0 && !isHarmless(i)).map(i => single(i)),
    ...serving.map(({ event, lane }) => single(event, `${layout.nameOf(lane)} begins to serve`)),
    ...events.flatMap(({ kind }, i) => (kinds.includes(kind) && isShown(i) && !isHarmless(i) ? [single(i)] : [])),
    ...elections(layout).filter(({ from }) => isShown(from)),
  ].sort((a, b) => (a.decided ?? a.from) - (b.decided ?? b.from))
  if (all.length <= MOST_CHAPTERS) return all
  const start = Math.max(
    1,
    all.findIndex(
      ({ from }) =>
        events[from].kind === 'down' && events[from].lane === 0 && events[from].at === layout.timeline.origin,
    ),
  )
  const end = all.findIndex(({ from }, i) => i > start && events[from].kind === 'up' && events[from].lane === 0)
  const last = end < 0 ? all.length - 1 : end
  const isKept = (i: number): boolean => (i >= start - 2 && i <= start + 2) || (i > last - 4 && i <= last)
  const groups: Chapter[][] = []
  for (const [i, chapter] of all.entries()) {
    if (i === 0 || isKept(i) || isKept(i - 1)) groups.push([])
    groups[groups.length - 1].push(chapter)
  }
  return groups.map(group =>
    group.length === 1
      ? group[0]
      : { from: group[0].from, to: group[group.length - 1].to, title: `… ${group.length} other changes`, text: '' },
  )
}

interface Election {
  readonly round: number
  readonly from: number
  to: number
  /** The voters of each candidate, itself included. */
  readonly votes: Map<number, Set<number>>
  winner: number
  decided?: number
}

/** Raft's elections by term. Elections that fail in a row without a split vote get one chapter. */
function elections(layout: TimelineLayout): Chapter[] {
  const { votesNeeded } = layout.timeline
  if (votesNeeded === null) return []
  const byRound = new Map<number | undefined, Election>()
  for (const [i, { kind, lane, peer = lane, text, cause = i }] of layout.events.entries()) {
    if (layout.timeline.lanes[lane].parent) continue
    if (kind === 'vote') byRound.get(roundOfVote(layout, i))?.votes.get(peer)?.add(lane)
    const message = kind === 'receive' ? readRaftMessage(text) : null
    const isAnswer = message?.kind === 'vote-granted' || message?.kind === 'vote-refused'
    const answered = isAnswer ? byRound.get(message.numbers[0]) : undefined
    if (answered !== undefined) answered.to = i
    if (kind !== 'status') continue
    const { role, round = 0 } = layout.stateAt(lane, i)
    if (role === 'candidate' && !byRound.has(round))
      byRound.set(round, { round, from: cause, to: i, votes: new Map(), winner: -1 })
    const election = byRound.get(round)
    if (election === undefined || election.winner >= 0) continue
    if (role === 'candidate') election.votes.set(lane, new Set([lane]))
    if (role === 'leader') Object.assign(election, { winner: lane, decided: i })
    election.to = i
  }
  const runs: Election[][] = []
  // Votes are split only if the voters could have elected a leader together.
  const isFutile = ({ winner, votes, from, to }: Election): boolean => {
    const voters = [...votes.values()].flatMap(some => [...some])
    const isApart = (lane: number): boolean =>
      voters.some(other => layout.stateAt(lane, to).cutFrom?.includes(layout.nameOf(other)))
    const isSplit =
      votes.size > 1 &&
      voters.length >= votesNeeded &&
      [...votes.values()].every(({ size }) => size < votesNeeded) &&
      !voters.some(isApart)
    return winner < 0 && !(isSplit && layout.isDetailed(layout.timeOf(from), layout.timeOf(to)))
  }
  for (const election of byRound.values()) {
    const run = runs.at(-1)
    if (run !== undefined && isFutile(run[0]) && isFutile(election)) run.push(election)
    else runs.push([election])
  }
  return runs.map(run => chapterOf(layout, run, isFutile(run[0])))
}

function chapterOf(layout: TimelineLayout, run: readonly Election[], isFutile: boolean): Chapter {
  const [{ round, from, votes, winner, decided }] = run
  const { to, round: last } = run[run.length - 1]
  const needed = `A leader needs ${counted(layout.timeline.votesNeeded ?? 0, 'vote')}.`
  if (isFutile)
    return { from, to, title: `No winner in ${last === round ? 'term' : `terms ${round} to`} ${last}`, text: needed }
  const names = (lanes: Iterable<number>): string[] => [...lanes].map(lane => layout.nameOf(lane))
  const tally = [...votes].map(
    ([lane, voters]) => `${layout.nameOf(lane)} gets ${counted(voters.size, 'vote')} (${names(voters).join(', ')}).`,
  )
  const counts = layout.isDetailed(layout.timeOf(from), layout.timeOf(to)) ? `${tally.join(' ')} ${needed}` : ''
  if (winner >= 0) return { from, to, decided, title: `${layout.nameOf(winner)} wins term ${round}`, text: counts }
  const latest = layout.lastBefore(to + 1, ({ text }) => isCandidacy(text, round))
  const race = `${names(votes.keys()).join(' and ')} time out within ${duration(layout.timeOf(latest) - layout.timeOf(from))} of each other.`
  return {
    from,
    to,
    isSplitVote: true,
    title: `Split vote in term ${round}`,
    text: `${race} ${counts} So all wait for the next timeout.`,
  }
}
