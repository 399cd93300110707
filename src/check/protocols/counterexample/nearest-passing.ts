import { formatDuration } from '../../../base/units/index.js'
import type { CounterexampleRow, Sibling } from '../../../results/index.js'
import { guarded } from '../host/guard.js'
import { type Step, stepOf } from '../host/step.js'
import type { Subject } from '../subject.js'
import { isSegment, type Played, playLoosely } from './loose-play.js'
import type { RunTimeline } from './player.js'
import { messageText } from './wording.js'

interface Candidate extends Omit<Sibling, 'scenario'> {
  readonly differs: Partial<RunTimeline>
  /** The step that is added or moved, which must happen. */
  readonly placed?: Step
  /** The most steps of the counterexample that may become impossible. A run that falls apart passes for no reason. */
  readonly mostSkipped?: number
}

/** Only the last steps of a long timeline are varied, and all attempts together take at most so many steps. */
const LAST = 80
const EFFORT = 300_000
const MOST_SYNCS = 8
const FEW_SKIPPED = 4
/** Changes after which all other steps still happen. One of so many passes the time after the faults too, as a rule. */
const ENOUGH = 12

/**
 * The passing run that is nearest to a failing one. Every step of a shortened timeline is needed, so nearly every change
 * makes it pass. Only changes that name a remedy are tried, those that say most first.
 *
 * @param wasPunctual whether a run is known that fails with punctual timers, so that punctual timers do not help
 */
export function nearestPassing(
  subject: Subject,
  failing: Played,
  rows: readonly CounterexampleRow[],
  wasPunctual = false,
): (Omit<Sibling, 'scenario'> & { readonly played: Played }) | null {
  const original = new Set(failing.timeline.steps.map(({ index }) => index))
  let effort = EFFORT
  const play = ({ differs }: Candidate, settles: boolean): Played => {
    const work = (): Played => playLoosely(subject, { ...failing.timeline, ...differs }, settles)
    const played = subject.module === null ? work() : guarded(work)
    effort -= (Math.min(played.host.steps.length, EFFORT / 30) + 20) * (subject.protocol.opaque ? 20 : 1)
    return played
  }
  for (const kind of [earlierSyncs, repeats, exactClocks, laterRestarts, oldMessages]) {
    const safe: { readonly candidate: Candidate; readonly skips: number }[] = []
    for (const candidate of guarded(() => lastSteps(failing).flatMap(i => kind(failing, i, rows)))) {
      if (effort < EFFORT / 2 || safe.filter(({ skips }) => skips === 0).length === ENOUGH) break
      if (wasPunctual && candidate.differs.lateTimers === false) continue
      const { violation, skipped } = play(candidate, false)
      const skips = skipped.filter(({ index }) => original.has(index)).length
      if (violation === null && !skipped.includes(candidate.placed!) && skips <= (candidate.mostSkipped ?? Infinity))
        safe.push({ candidate, skips })
    }
    for (const { candidate } of safe.sort((a, b) => a.skips - b.skips)) {
      if (effort < 0) return null
      const played = play(candidate, true)
      if (played.violation === null)
        return { change: candidate.change, step: candidate.step, text: candidate.text, played }
    }
  }
  return null
}

/** From the end, because a change shortly before the failure leaves most of the run as it is. */
const lastSteps = ({ timeline }: Played): number[] => [...timeline.steps.keys()].slice(-LAST).reverse()

const nameAt = ({ timeline, host }: Played, i: number): string => host.subject.names[timeline.steps[i].member]

const without = ({ timeline: { steps } }: Played, i: number, text: string): Candidate => ({
  change: 'removed',
  step: i + 1,
  differs: { steps: steps.filter((_, other) => other !== i) },
  text: `${text} (step ${i + 1})`,
})

/** The remedy is to wait for the disk. */
function earlierSyncs(failing: Played, i: number): Candidate[] {
  const { steps } = failing.timeline
  const { kind, member, at } = steps[i]
  if (kind !== 'crash') return []
  const syncs = Array.from({ length: MOST_SYNCS }, () => stepOf('sync', member, { at }))
  const text = `${nameAt(failing, i)} has synced its writes when it crashes (step ${i + 1})`
  return [{ change: 'added', step: i + 1, differs: { steps: steps.toSpliced(i, 0, ...syncs) }, placed: syncs[0], text }]
}

/** The remedy is to recognise a duplicate. */
function repeats(failing: Played, i: number): Candidate[] {
  const { timeline, host } = failing
  const { kind, envelope, value } = timeline.steps[i]
  const isSame = (other: Step): boolean =>
    kind === 'write' ? other.kind === kind && other.value === value : envelope !== null && other.envelope === envelope
  if (!timeline.steps.slice(0, i).some(isSame) || isSegment(host, envelope)) return []
  const what = envelope === null ? 'request' : `\`${messageText(host, envelope)}\``
  return [without(failing, i, `${nameAt(failing, i)} ignores the repeated ${what}`)]
}

/** The remedy is a margin for drift, or a look at the clock in place of a timer. */
function exactClocks({ timeline, host }: Played, i: number): Candidate[] {
  if (i < timeline.steps.length - 1) return []
  const whole = { change: 'removed', step: 0, mostSkipped: FEW_SKIPPED } as const
  const exact = { ...whole, differs: { drift: timeline.drift.map(() => 0) }, text: 'no clock drifts' }
  const punctual = { ...whole, differs: { lateTimers: false }, text: 'no timer is late', mostSkipped: 0 }
  return [
    ...(timeline.drift.some(ppm => ppm !== 0) ? [exact] : []),
    ...(timeline.lateTimers && host.subject.budget.drift !== null ? [punctual] : []),
  ]
}

/** The remedy is to wait after a restart, until what the member has promised is over. */
function laterRestarts(failing: Played, i: number): Candidate[] {
  const { timeline, host } = failing
  const { budget, longestWait } = host.subject
  if (timeline.steps[i].kind !== 'restart' || budget.drift === null) return []
  const steps = timeline.steps.map((step, other) => (other < i ? step : { ...step, at: step.at + longestWait }))
  const text = `${nameAt(failing, i)} waits ${formatDuration(longestWait)} before it restarts (step ${i + 1})`
  return [{ change: 'moved', step: i + 1, differs: { steps }, text, mostSkipped: 0 }]
}

/** The remedy is to recognise a message from an earlier round or life. */
function oldMessages(failing: Played, i: number, rows: readonly CounterexampleRow[]): Candidate[] {
  const { timeline, host } = failing
  const { envelope, member, peer } = timeline.steps[i]
  // A program does not see the segments of a connection, so it cannot ignore one.
  if (envelope === null || isSegment(host, envelope)) return []
  const ignores = `${nameAt(failing, i)} ignores \`${messageText(host, envelope)}\``
  const sentIn = rows[envelope.origin]?.status?.round ?? 0
  const receivedIn = rows.slice(0, i).findLast(row => row.member === member)?.status?.round ?? 0
  const { round } = host.subject.traits
  // A member in round 0 may be one that has no rounds, such as a client.
  if (sentIn > 0 && sentIn < receivedIn && rows[i].effects.length > 0)
    return [without(failing, i, `${ignores}, which is from an earlier ${round}`)]
  const since = timeline.steps.slice(envelope.origin + 1, i)
  const isOvertaken = since.some(
    other => other.member === member && other.peer === peer && (other.envelope?.origin ?? -1) > envelope.origin,
  )
  if (!isOvertaken && !since.some(other => other.kind === 'restart' && other.member === member)) return []
  const why = isOvertaken ? `which a later message has overtaken` : 'which was sent before its restart'
  return [{ ...without(failing, i, `${ignores}, ${why}`), mostSkipped: 0 }]
}
