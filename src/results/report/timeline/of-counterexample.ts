import type { LaneChange, Timeline, TimelineEvent } from '../../index.js'
import { isAnswer, isDefaultRole, quotedIn } from '../../stored-text/index.js'
import { type Shown, shownRows } from '../check/shown.js'

const KINDS: ReadonlyMap<string, TimelineEvent['kind']> = new Map(
  Object.entries({
    ...({ receive: 'receive', timer: 'timer', sync: 'synced', suspect: 'suspect' } as const),
    ...({ crash: 'stop', pause: 'stop', restart: 'start', resume: 'start' } as const),
  }),
)

/** The steps that break a property, as a timeline. */
export function timelineOfCounterexample(service: string, found: Shown): Timeline {
  const { members, headings, property, message, round = 'term' } = found
  const rows = shownRows(found)
  const events: TimelineEvent[] = []
  const changes: LaneChange[] = members.map((_, lane) => ({ event: -1, lane, run: 'up' }))
  /** The event of each step; -1 for the start. */
  const places = new Map([[0, -1]])
  // A Node program without a function `status` has no roles and no terms.
  const hasRoles = rows.some(({ status }) => status && (status.round > 0 || !isDefaultRole(status.role)))
  /** A message that was sent in a folded step comes from the last step that its sender shows. */
  const placeOf = (sender: number, sentIn: number): number | undefined =>
    found.story[sentIn - 1]?.folded && !places.has(sentIn)
      ? places.get(rows.findLast(row => row.member === sender && row.step < sentIn)?.step ?? 0)
      : places.get(sentIn)
  for (const { step, parts, at, member: lane, kind, from, event, effects, sentIn, status } of rows) {
    const cause = events.length
    const quoted = quotedIn(event)
    const text = kind === 'receive' && !isAnswer(event) ? quoted : kind === 'timer' ? `${quoted} timer` : event
    const sent = sentIn === undefined ? undefined : placeOf(from, sentIn)
    const sender = from >= 0 && { peer: from, ...(sent !== undefined && { cause: sent }) }
    for (const one of [step, ...parts]) places.set(one, cause)
    events.push({ at, lane, kind: KINDS.get(kind) ?? 'note', text, step, ...sender })
    if (effects.length > 0) events.push({ at, lane, kind: 'status', text: effects.join(', '), cause, step })
    if (status !== undefined && hasRoles) changes.push({ event: cause, lane, ...status })
    if (kind === 'crash') changes.push({ event: cause, lane, run: 'down', role: '', serving: false })
    else if (['pause', 'resume', 'restart'].includes(kind))
      changes.push({ event: cause, lane, run: kind === 'pause' ? 'paused' : 'up' })
  }
  const { step, at, member: lane, broken } = rows[rows.length - 1]
  const text =
    broken.length > 0
      ? `breaks ${property}: ${message}`
      : `makes the last step shown before ${property} breaks: ${message}`
  events.push({ at, lane, kind: 'broken', text, cause: places.get(step), step })
  const whole = [0, at] as const
  const lanes = members.map((name, m) => ({ name: name.startsWith('#') ? headings[m] : name, kind: 'member' as const }))
  const title = `${service} breaks ${property} in ${found.story.length + (found.afterFaults?.steps ?? 0)} steps`
  const stretches = { origin: 0, holds: whole, detailed: [whole], focus: whole }
  return {
    title,
    service,
    trial: 0,
    round,
    votesNeeded: null,
    ...stretches,
    lanes,
    hidden: 0,
    events,
    changes,
    command: '',
  }
}
