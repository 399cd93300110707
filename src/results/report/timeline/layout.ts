import type { LaneState, Timeline, TimelineEvent } from '../../index.js'
import { isElecting, isReadyPhase, readLabel } from '../../stored-text/index.js'
import type { Tone } from '../drawing/palette.js'
import { duration } from '../format/numbers.js'

/** A time in which a lane looks the same. Its ends are indices of events: -1 is the beginning, their number the end. */
export interface Band {
  readonly from: number
  to: number
  readonly label: string
  readonly tone: Tone
}

/** A message between two events. One that is lost on the way has no arrival, and `to` is `from`. */
export interface Arrow {
  readonly from: number
  readonly to: number
  readonly lane: number
  readonly peer: number
  readonly text: string
  readonly lost: boolean
}

/** The number of items from the start for which a test holds, if it holds for no later ones. */
export function countWhile(length: number, holds: (index: number) => boolean): number {
  let low = 0
  let high = length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (holds(middle)) low = middle + 1
    else high = middle
  }
  return low
}

/** A timeline with the indices that drawing and scrubbing need. */
export class TimelineLayout {
  readonly timeline: Timeline
  readonly events: readonly TimelineEvent[]
  /** For each lane, its roles; and its faults, suspicions and cuts. */
  readonly roles: readonly (readonly Band[])[]
  readonly conditions: readonly (readonly Band[])[]
  /** For each lane, the states of its data. Empty without `replication`. */
  readonly data: readonly (readonly Band[])[]
  /** Those that are shown. */
  readonly arrows: readonly Arrow[]
  readonly showsRoutine: boolean
  readonly #states: (LaneState & { readonly event: number })[][]
  readonly #quiet: boolean[]

  constructor(timeline: Timeline, showsRoutine = false) {
    this.showsRoutine = showsRoutine
    this.timeline = timeline
    this.events = timeline.events
    this.#states = timeline.lanes.map(() => [])
    for (const change of timeline.changes) {
      const states = this.#states[change.lane]
      states.push({ run: 'up', ...states.at(-1), ...change })
    }
    this.roles = timeline.lanes.map((_, lane) => this.#bands(lane, state => this.#roleOf(lane, state)))
    this.conditions = timeline.lanes.map((_, lane) =>
      this.#bands(lane, state => conditionBandOf(state, this.nameOf(lane))),
    )
    this.data = timeline.changes.some(({ data }) => data !== undefined)
      ? timeline.lanes.map((_, lane) =>
          this.#bands(lane, state => ({ label: dataText(state, timeline), tone: state.isAtRisk ? 'warn' : 'good' })),
        )
      : []
    this.arrows = this.events.flatMap(({ kind, lane, peer, text, cause, fate }, i): Arrow[] => {
      if (peer === undefined || peer === lane || kind === 'vote' || !this.isShown(i)) return []
      if (kind === 'send')
        return fate === 'lost' || fate === 'cut' ? [{ from: i, to: i, lane, peer, text, lost: true }] : []
      if (cause === undefined || kind === 'held' || fate === 'cut') return []
      return [{ from: cause, to: i, lane: peer, peer: lane, text, lost: kind === 'dropped' }]
    })
    const [from, to] = timeline.focus
    const isSeen = ({ from: a, to: b }: Band): boolean => this.timeOf(a) <= to && this.timeOf(b) >= from
    this.#quiet = this.conditions.map((bands, lane) => !bands.some(isSeen) && !this.data[lane]?.length)
    for (const { at, lane } of this.events) if (at >= from && at <= to) this.#quiet[lane] = false
    for (const { lane, peer } of this.arrows) this.#quiet[lane] = this.#quiet[peer] = false
  }

  /** Whether nothing happens in a lane in the stretch that is shown first, and it has no messages or data. */
  isQuiet(lane: number): boolean {
    return this.#quiet[lane]
  }

  /** Routine events are hidden unless they are asked for. Explanations use them in either case. */
  isShown(event: number): boolean {
    return this.showsRoutine || this.events[event]?.routine !== true
  }

  /** The lanes of the members of the service in a lane. */
  membersOf(service: number): number[] {
    const { lanes } = this.timeline
    return [...lanes.keys()].filter(lane => lanes[lane].kind === 'member' && (lanes[lane].parent ?? 0) === service)
  }

  /** The number of services above a lane. */
  depthOf(lane: number): number {
    const { parent } = this.timeline.lanes[lane]
    return parent === undefined ? 0 : 1 + this.depthOf(parent)
  }

  nameOf(lane: number): string {
    return this.timeline.lanes[lane].name
  }

  /** The state of a lane after an event. */
  stateAt(lane: number, event: number): LaneState {
    const states = this.#states[lane]
    return states[Math.max(0, countWhile(states.length, i => states[i].event <= event) - 1)]
  }

  timeOf(event: number): number {
    return this.events[event]?.at ?? this.timeline.holds[event < 0 ? 0 : 1]
  }

  /** The last event of the step that an input begins. */
  endOfStep(input: number): number {
    let last = input
    while (this.events[last + 1]?.cause === input && this.events[last + 1].at === this.events[input].at) last++
    return last
  }

  /** Whether an input changes the role or the round of its member. */
  isDecisive(input: number): boolean {
    for (let i = this.endOfStep(input); i > input; i--) if (this.events[i].kind === 'status') return true
    return false
  }

  /** Whether all messages between two times were recorded. */
  isDetailed(from: number, to: number): boolean {
    return this.timeline.detailed.some(stretch => stretch[0] <= from && to <= stretch[1])
  }

  /** The last event before another that passes a test, or -1. */
  lastBefore(event: number, passes: (event: TimelineEvent) => boolean): number {
    let i = event - 1
    while (i >= 0 && !passes(this.events[i])) i--
    return i
  }

  #roleOf(lane: number, { run, role, round, serving, phase }: LaneState): Look {
    const { kind, round: term = this.timeline.round } = this.timeline.lanes[lane]
    if (kind === 'clients' || run === 'empty') return { label: '', tone: 'faint' }
    if (run !== 'up') return { label: phase || run, tone: run === 'down' || run === 'paused' ? 'bad' : 'warn' }
    if (kind === 'service') return { label: 'available', tone: 'accent' }
    if (!role) return { label: phase || 'up', tone: !phase || isReadyPhase(phase) ? 'faint' : 'warn' }
    const label = `${serving ? '★ ' : ''}${role} · ${term} ${round}`
    return { label, tone: serving ? 'good' : isElecting(role) ? 'warn' : 'faint' }
  }

  #bands(lane: number, lookOf: (state: LaneState) => Look): Band[] {
    const bands: Band[] = []
    for (const state of this.#states[lane]) {
      const look = lookOf(state)
      // In a trial, a state that is undone in the same microsecond is not shown.
      if (
        this.timeline.trial > 0 &&
        bands.at(-2)?.label === look.label &&
        this.timeOf(bands[bands.length - 1].from) === this.timeOf(state.event)
      )
        bands.pop()
      const last = bands.at(-1)
      const goesOn = last?.label === look.label
      if (last !== undefined) last.to = goesOn ? this.events.length : state.event
      if (!goesOn) bands.push({ from: state.event, to: this.events.length, ...look })
    }
    return bands.filter(({ label }) => label !== '')
  }
}

/** A fault as the state of a part: `crash` in the lane of the node that crashed, `zone a: no power` in that of its nodes. */
export function faultIn(name: string, label: string): string {
  const found = readLabel(label)
  if (found === null) return label
  const state = found.mode === 'power' || found.mode === 'network' ? `no ${found.mode}` : found.mode
  return found.part === name ? state : `${found.part}: ${state}`
}

/** `out of sync · lacks writes since −1m 10s`; empty for a lane without data. */
export function dataText({ data = '', position = null }: LaneState, { origin }: Timeline): string {
  if (position === null) return data
  const time = position === origin ? '0' : (position < origin ? '−' : '+') + duration(Math.abs(position - origin))
  return `${data} · lacks writes since ${time}`
}

type Look = Pick<Band, 'label' | 'tone'>

function conditionBandOf({ faults = [], suspectedBy = [], cutOff }: LaneState, name: string): Look {
  const words = [
    ...(cutOff ? ['cut off'] : []),
    ...(suspectedBy.length > 0 ? ['suspected'] : []),
    ...faults.map(label => faultIn(name, label)),
  ]
  return { label: words.join(' · '), tone: faults.length > 0 ? 'bad' : 'warn' }
}
