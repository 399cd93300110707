import { formatDuration } from '../../../base/units/index.js'
import type { Sibling } from '../../../results/index.js'
import { guarded } from '../host/guard.js'
import { receiving, type Step, stepOf } from '../host/step.js'
import type { Subject } from '../subject.js'
import { type Played, playLoosely } from './loose-play.js'
import { eventText } from './tell.js'

interface Candidate extends Omit<Sibling, 'scenario'> {
  readonly steps: readonly Step[]
  /** The step that is added or moved. */
  readonly placed?: Step
  /** Lower ranks explain more. */
  readonly rank: number
}

/** Only the last steps of a long story are varied, and all attempts together take at most so many steps. */
const LAST = 60
const EFFORT = 200_000

const faults: readonly Step['kind'][] = ['crash', 'pause', 'suspect', 'clock-step']

/**
 * The passing run that is nearest to a failing one. Every step of a shortened story is needed, so a removed step
 * explains little. An event that comes earlier shows the race. Among those, the best one leaves most other steps possible.
 */
export function nearestPassing(
  subject: Subject,
  failing: Played,
): (Omit<Sibling, 'scenario'> & { readonly played: Played }) | null {
  let effort = EFFORT
  const play = ({ steps }: Candidate, settles: boolean): Played => {
    const played = guarded(() => playLoosely(subject, { ...failing.story, steps }, settles))
    effort -= played.host.steps.length + 20
    return played
  }
  const safe: { readonly candidate: Candidate; readonly distance: number }[] = []
  for (const candidate of candidates(subject, failing)) {
    if (effort < EFFORT / 2) break
    const { violation, skipped } = play(candidate, false)
    if (violation === null && !skipped.includes(candidate.placed!)) safe.push({ candidate, distance: skipped.length })
  }
  safe.sort((a, b) => a.candidate.rank - b.candidate.rank || a.distance - b.distance)
  for (const { candidate } of safe) {
    if (effort < 0 && candidate.change !== 'removed') continue
    const played = play(candidate, true)
    if (played.violation === null)
      return { change: candidate.change, step: candidate.step, text: candidate.text, played }
  }
  return null
}

function* candidates({ names }: Subject, { story: { steps }, host }: Played): Generator<Candidate> {
  const received = new Set(steps.map(({ envelope }) => envelope))
  for (let i = steps.length - 1; i >= Math.max(0, steps.length - LAST); i--) {
    const { member, at, kind, envelope } = steps[i]
    const step = i + 1
    const name = names[member]
    const rest = steps.toSpliced(i, 1)
    const isRepeat = envelope !== null && steps.findIndex(other => other.envelope === envelope) < i
    const removed = `step ${step} does not happen (${name} ${eventText(host, steps[i])}${isRepeat ? ' again' : ''})`
    yield { change: 'removed', step, steps: rest, rank: isRepeat ? 0 : faults.includes(kind) ? 2 : 3, text: removed }
    const adding = (event: Step, rank: number): Candidate => {
      const placed = { ...event, at }
      return {
        change: 'added',
        step,
        steps: steps.toSpliced(i, 0, placed),
        placed,
        rank,
        text: `${name} ${eventText(host, placed)} before step ${step}`,
      }
    }
    if (kind === 'crash') yield adding(stepOf('sync', member), 0)
    for (let later = i + 1; later < steps.length; later++) {
      const event = steps[later]
      if (event.member !== member || (event.kind !== 'sync' && (event.envelope?.origin ?? i) >= i)) continue
      const placed = { ...event, at }
      const by = event.at > at ? ` ${formatDuration(event.at - at)} earlier,` : ''
      const text = `${name} ${eventText(host, event)} (step ${later + 1})${by} before step ${step}`
      yield { change: 'moved', step, steps: steps.toSpliced(later, 1).toSpliced(i, 0, placed), placed, rank: 1, text }
    }
    const lost = host.envelopes.filter(one => one.to === member && one.origin < i && !received.has(one))
    for (const one of lost.slice(-8).reverse()) yield adding(receiving(one), 2)
  }
}
