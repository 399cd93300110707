import type { Plain, Reply, Status } from '../../../algorithms/protocols/index.js'
import { formatDuration } from '../../../base/units/index.js'
import type { Counterexample, CounterexampleOperation, CounterexampleRow } from '../../../results/index.js'
import { completesCall, isEffect } from '../../../results/stored-text/index.js'
import type { Host } from '../host/host.js'
import { latest, type Member } from '../host/member.js'
import { operationOf, operationText, writeText } from '../host/operation.js'
import { type Envelope, type Observation, type Step, stepOf } from '../host/step.js'
import { hasResult } from '../properties/calls.js'
import { brokenProperties, commandText } from '../properties/monitor.js'
import type { Subject } from '../subject.js'
import { changedFields, dataOf, timeText, undoneFields, valueText } from './changes.js'
import { type Application, withConflict } from './conflict.js'
import { arrivesLater, type Standstill, standstillAt, standstillText } from './delays.js'
import { isSegment, type Played } from './loose-play.js'
import { RowParts } from './parts-of-rows.js'
import { Player } from './player.js'
import { withoutRepeats } from './repeats.js'
import { arrivalText, eventText, lossTexts, slowWriteText, statusChanges, syncText, writesText } from './wording.js'

/** Of the steps after the faults, so many are looked at. */
const MOST_READ = 2000
/** The most fields of a member's state that the ending shows. */
const MOST_FIELDS = 4

/** A process that ends or begins is drawn like a member that does. */
const SHOWN_KINDS = { ended: 'crash', running: 'restart', unstarted: 'timer' } as const

/** The program takes no part in these. */
const STEPS_OF_HOST: readonly Step['kind'][] = ['pause', 'resume', 'clock-step']

type Fields = { readonly [key: string]: Plain }
type Request = Extract<Observation, { kind: 'asked' }>

/** Executes a run once more, and notes what each step changes, up to the failure. `idle` has timers that do not matter. */
export function tell(
  subject: Subject,
  played: Played,
  idle: ReadonlySet<Step>,
): Pick<Counterexample, 'story' | 'afterFaults' | 'operations' | 'ending'> {
  const { timeline: given, host, violation } = played
  const narrator = new Narrator(subject, played, idle)
  const rows = narrator.withOpenStandstills(given.steps.map(step => narrator.perform(step)))
  const breaksLater = violation !== null && rows.at(-1)?.broken.includes(violation.property) !== true
  const later = breaksLater ? host.steps.slice(rows.length, rows.length + MOST_READ) : []
  const laterRows = later.map((step, i) => ({ step: rows.length + i + 1, ...narrator.perform(step) }))
  const marked = withConflict([...rows, ...laterRows], narrator.applied)
  const told = withoutRepeats(marked.slice(rows.length))
  const operations = narrator.operations.filter(
    ({ called }) => called <= rows.length || told.some(({ step }) => step === called),
  )
  return {
    story: marked.slice(0, rows.length),
    ...(breaksLater && { afterFaults: { story: told, steps: host.steps.length - rows.length } }),
    ...(operations.length > 0 && { operations }),
    ending: breaksLater ? endingOf(subject, host) : [],
  }
}

/** The status of each member, and the fields in which the members differ. */
function endingOf(subject: Subject, host: Host): string[] {
  const { members } = host
  const fields = members.map(({ state }) => fieldsOf(subject, state))
  const differs = (key: string): boolean =>
    key !== 'self' && new Set(fields.filter(one => key in one).map(one => JSON.stringify(one[key]))).size > 1
  return members.map(({ status, phase }, m) => {
    if (status === null || phase !== 'running') return 'down'
    const own = Object.keys(fields[m]).filter(differs).slice(0, MOST_FIELDS)
    const role = isPlainPeer(host, status) ? ['runs'] : statusChanges(subject, null, status)
    return [
      ...role,
      ...own.map(
        key => timeText(key, fields[m][key], subject.traits.times ?? []) ?? `${key}=${valueText(fields[m][key])}`,
      ),
    ].join(', ')
  })
}

class Narrator {
  readonly operations: CounterexampleOperation[] = []
  readonly applied: Application[] = []
  readonly #played: Played
  readonly #player: Player
  /** The place of each message among those of the run. */
  readonly #places: ReadonlyMap<Envelope | null, number>
  /** The messages that arrive. One whose copy arrives does not count as lost. */
  readonly #arriving: ReadonlySet<string>
  /** By member: its fields and status when it last ran, and the times of its writes that are not synced. */
  readonly #fields: Fields[]
  readonly #statuses: (Status | null)[]
  readonly #written: number[][]
  readonly #requests = new Map<number, { readonly request: Request; readonly place: number }>()
  readonly #lateTimers = new Set<string>()
  /** By member of a Node program: the time of the last step that its code noticed. */
  readonly #lastRan: number[] = []
  /** By member: its fields before its last step, and the effects that were told of that step. */
  readonly #last: { readonly fields: Fields; readonly effects: string[] }[] = []
  readonly #idle: ReadonlySet<Step>
  readonly #parts: RowParts
  /** Whether the condition of `eventually` that breaks in the end held after the last step. */
  #holds = false
  #observed: Observation[] = []
  #notes: string[] = []

  constructor(subject: Subject, played: Played, idle: ReadonlySet<Step>) {
    const { timeline, host: original } = played
    this.#played = played
    this.#player = new Player(subject, timeline, {
      observed: observation => this.#observed.push(observation),
      // The state of adapted code is mostly hidden, so its notes stand in.
      noted: (what, value) => {
        if (subject.protocol.opaque && what !== 'role')
          this.#notes.push(what === '' ? String(value) : `${what}: ${valueText(value)}`)
      },
    })
    this.#idle = idle
    this.#parts = new RowParts(this.#player.host)
    this.#places = new Map(original.envelopes.map((envelope, place) => [envelope, place]))
    this.#arriving = new Set(
      original.steps
        .slice(0, timeline.steps.length + MOST_READ)
        .flatMap(({ envelope }) => (envelope === null ? [] : keyOf(original, envelope))),
    )
    const { members } = this.#player.host
    this.#fields = members.map(({ state }) => fieldsOf(subject, state))
    this.#statuses = members.map(({ status }) => status)
    this.#written = members.map(({ storage }) => storage.unsynced.map(() => 0))
    this.#noteCondition()
  }

  #standstillOf(m: number, at: number): Standstill | null {
    const { host } = this.#player
    return host.runtime && this.#played.timeline.lateTimers ? standstillAt(host, m, this.#lastRan[m] ?? 0, at) : null
  }

  /** Notes that the program of a member has run, and tells of the pause before. */
  #noteRun(m: number, at: number, standstill: Standstill | null): string[] {
    const isNews = standstill !== null && this.#isUntold(m, standstill)
    this.#lastRan[m] = at
    return isNews ? [standstillText('has stood still', standstill)] : []
  }

  perform(given: Step): CounterexampleRow {
    const { host, monitor } = this.#player
    const { subject } = host
    const { kind, member: m, at } = given
    const member = host.members[m]
    const envelope = host.envelopes[this.#places.get(given.envelope) ?? -1] ?? null
    const step = { ...stepOf(kind, m, given), envelope }
    const { status: before, phase: phaseBefore } = member
    const sent = host.envelopes.length
    const unsynced = [...member.storage.unsynced]
    const known = this.#fields[m]
    const waited = kind === 'sync' ? at - this.#written[m].shift()! : 0
    const isSlow = waited > subject.timeout / 2
    const hostEvent = kind === 'sync' ? syncText(subject, unsynced[0]) : eventText(host, step)
    const arrival = envelope === null ? '' : arrivalText(host, envelope, at)
    const standstill = this.#standstillOf(m, at)
    const late = host.runtime === undefined ? this.#noteLateTimers(m, at) : []
    this.#observed = []
    this.#notes = []
    this.#player.perform(step, at, given.draws)
    const { status, phase } = member
    const account = status !== null && !STEPS_OF_HOST.includes(kind) ? host.runtime?.lastStep(member.state) : undefined
    // A step that only the runtime sees has no row, so the next one tells of the pause.
    if (account?.isNoticed) late.push(...this.#noteRun(m, at, standstill))
    const delay = isSlow ? slowWriteText(host, waited) : arrival
    const event = (account?.event ?? hostEvent) + delay
    const isRunning = status !== null && phase === 'running'
    this.#written[m] = member.storage.unsynced.map((_, i) => this.#written[m][i] ?? at)
    if (isRunning) this.#fields[m] = fieldsOf(subject, member.state)
    // A member that starts on time has no step that could show its first state.
    const isFirstStart = phaseBefore === 'unstarted' && kind === 'timer'
    const isRetransmission = kind === 'timer' && account?.isNoticed === false
    const effects = [
      ...late,
      ...(isRunning && !isPlainPeer(host, status) ? statusChanges(subject, before, status, this.#statuses[m]) : []),
      ...this.#notes,
      ...(isFirstStart && monitor.violation === null
        ? []
        : changedFields(known, this.#fields[m], subject.traits.times ?? [])),
      ...(kind === 'crash' ? this.#lossTexts(unsynced) : []),
      ...this.#observed.flatMap(observation => this.#note(observation)),
      ...(monitor.violation === null && !isRetransmission ? this.#missingTexts(step, sent) : []),
    ]
    if (monitor.violation === null) this.#hideUndone(m, known, effects)
    effects.push(...this.#noteCondition())
    if (isRunning) this.#statuses[m] = status
    const broken = brokenProperties(monitor)
    const hasSignOfCall = completesCall(event) || effects.length > 0 || account?.event != null
    const isRoutine =
      kind === 'sync' && !isSlow && broken.length === 0 && !this.#isSyncSeen(hasSignOfCall, before, status)
    const hasSamePhase = phase === phaseBefore || status === null || before === null
    const row = {
      at,
      member: m,
      kind: hasSamePhase ? kind : SHOWN_KINDS[phase],
      ...(envelope === null ? { from: -1 } : { from: step.peer, sentIn: envelope.origin + 1 }),
      ...statusField(isRunning ? status : null),
      event,
      effects,
      broken,
    }
    const isNeedless = account?.isNoticed === false || this.#idle.has(given)
    const isFolded = isNeedless && effects.length === 0 && broken.length === 0
    const marked = markRow(row, { isFolded, isRoutine })
    if (host.runtime === undefined || step.index >= this.#played.timeline.steps.length) return marked
    // Calls that hold back the output end in their order, so they cannot race.
    const isOnlyCall = unsynced.length === 1 || unsynced.every(({ held }) => held !== undefined)
    const standsOut = isEffect('condition', effects.at(-1)) || late.length > 0
    const facts = {
      envelope,
      endsOnlyCall: isOnlyCall && !isSlow && !standsOut,
      isUnusual: arrival !== '' || standsOut,
    }
    return this.#parts.place(marked, step.index + 1, facts)
  }

  #lossTexts(unsynced: Member['storage']['unsynced']): string[] {
    const { subject, runtime } = this.#player.host
    // A call of a Node program that changes nothing, such as a `stat`, waits in a write without contents.
    const lostWrites = unsynced.filter(({ writes }) => writes.length > 0 || runtime === undefined)
    return lostWrites.length === 0 ? [] : [`loses what is not synced: ${writesText(subject, lostWrites)}`]
  }

  /** Whether a sync has ended a call of a program, has changed whether its member serves, or has released a reply. */
  #isSyncSeen(hasSignOfCall: boolean, before: Status | null, after: Status | null): boolean {
    const endsCall = hasSignOfCall && this.#player.host.subject.protocol.opaque === true
    return endsCall || after?.serving !== before?.serving || this.#observed.some(({ kind }) => kind === 'replied')
  }

  /** While the same timers stay late, only a long wait for the member's next step is another pause. */
  #isUntold(m: number, { timers, length }: Standstill): boolean {
    const told = this.#lateTimers
    return told.size < told.add(`${m} ${timers}`).size || length > this.#player.host.subject.timeout / 2
  }

  /** A process that still stands still when the timeline ends has no later row that could say so. Its last one does. */
  withOpenStandstills(timeline: readonly CounterexampleRow[]): CounterexampleRow[] {
    const { host } = this.#player
    const rows = [...timeline]
    if (host.runtime === undefined || !this.#played.timeline.lateTimers) return rows
    for (const [m, { status, paused }] of host.members.entries()) {
      const standstill = status === null || paused ? null : standstillAt(host, m, this.#lastRan[m] ?? 0, host.now)
      if (standstill === null || standstill.length <= host.subject.timeout / 2) continue
      const own = rows.findLastIndex(({ member, folded }) => member === m && !folded)
      const verb = own < 0 ? `${host.subject.names[m]} has stood still` : 'then stands still'
      const place = own < 0 ? rows.length - 1 : own
      rows[place] = { ...rows[place], effects: [...rows[place].effects, standstillText(verb, standstill)] }
    }
    return rows
  }

  /** No single step breaks a condition of `eventually`. But the steps at which it turns false show where to look. */
  #noteCondition(): string[] {
    const { subject, members, now, runtime } = this.#player.host
    const condition = subject.eventually.find(([name]) => name === this.#played.violation?.property)
    if (runtime === undefined || condition === undefined) return []
    // These conditions are written for the time when all members run.
    if (members.some(({ state, phase }) => state === null || phase !== 'running')) return []
    const held = this.#holds
    this.#holds = this.#player.monitor.conditions.peek(condition, members, now)
    return held && !this.#holds ? [`\`${condition[0]}\` stops holding`] : []
  }

  /** What a step has sent, from the place `first` on, and no step of the timeline receives. */
  #missingTexts(step: Step, first: number): string[] {
    const { host } = this.#player
    const { timeline, host: original } = this.#played
    const sent = host.envelopes.slice(first)
    if (step.index >= timeline.steps.length) return []
    // Equal bytes on a connection are another request, and not a copy.
    const arrives = (envelope: Envelope, i: number): boolean =>
      isSegment(host, envelope)
        ? original.envelopes[first + i]?.deliveries > 0
        : this.#arriving.has(keyOf(host, envelope))
    const isDelayed = (i: number): boolean =>
      original.envelopes[first + i] !== undefined && arrivesLater(original, original.envelopes[first + i])
    const delayed = sent.filter((envelope, i) => !arrives(envelope, i) && isDelayed(i))
    const missing = sent.filter((envelope, i) => !arrives(envelope, i) && !delayed.includes(envelope))
    const lost = timeline.loses
      ? lossTexts(host, missing)
      : lossTexts(
          host,
          missing.filter(envelope => isSegment(host, envelope)),
          'on the way',
        )
    return [...lossTexts(host, delayed, 'delayed'), ...lost]
  }

  #hideUndone(m: number, between: Fields, effects: string[]): void {
    const last = this.#last[m]
    const after = this.#fields[m]
    this.#last[m] = { fields: between, effects }
    if (last === undefined) return
    const undone = undoneFields(last.fields, between, after)
    const hide = (told: string[], changes: readonly string[]): unknown =>
      told.splice(0, told.length, ...told.filter(effect => !changes.includes(effect)))
    hide(last.effects, changedFields(last.fields, between, [], undone))
    hide(effects, changedFields(between, after, [], undone))
  }

  /** A late timer is a fault only for a protocol whose safety depends on clocks. Each is told once. */
  #noteLateTimers(m: number, at: number): string[] {
    const { subject, members } = this.#player.host
    const told = this.#lateTimers
    if (!this.#played.timeline.lateTimers || subject.budget.drift === null) return []
    return members[m].timers
      .filter(timer => timer.since >= 0 && at - latest(members[m], timer) > subject.timeout / 2)
      .filter(({ name, since }) => told.size < told.add(`${m} ${name} ${since}`).size)
      .map(timer => `timer \`${timer.name}\` is ${formatDuration(at - latest(members[m], timer))} late`)
  }

  /** Adds the requests and answers of clients to the operations. Returns the observation in words. */
  #note(observation: Observation): string[] {
    const { values, steps } = this.#player.host
    const { operations } = this
    if (observation.kind === 'applied') {
      const { command, index } = observation
      this.applied.push({ ...observation, step: steps.length })
      const write = values.get(command as number)
      return command === 0
        ? []
        : [`applies ${write === undefined ? commandText(command) : writeText(write)} at index ${index}`]
    }
    if (observation.kind === 'asked') {
      const { id, member, what, operation } = observation
      this.#requests.set(id, { request: observation, place: what === 'order' ? -1 : operations.length })
      const client = operation?.client ? { client: operation.client } : {}
      const { session } = steps.at(-1)!
      const text = operationText(observation) + (session > 0 ? ` in session ${session}` : '')
      if (what !== 'order')
        operations.push({ member, ...client, text, called: steps.length, returned: null, answer: '' })
      return []
    }
    const { request, place } = this.#requests.get(observation.id)!
    const reply = observation.reply as Reply | null
    const isDone = reply?.kind === 'done'
    const tellsResult = request.what !== 'order' && hasResult(operationOf(request))
    const answer = !isDone ? valueText(reply?.kind ?? reply) : tellsResult ? valueText(reply.result ?? null, 60) : 'ok'
    // A client takes the first answer.
    if (operations[place]?.returned === null)
      operations[place] = { ...operations[place], returned: steps.length, answer }
    const what = request.what === 'write' ? writeText(request) : `the ${request.what}`
    return [isDone && !tellsResult ? `acknowledges ${what}` : `answers ${what} with ${answer}`]
  }
}

/** A Node program without a function `status` has one that says nothing. */
const isPlainPeer = ({ runtime }: Host, { role, term }: Status): boolean =>
  runtime !== undefined && term === 0 && (role === 'peer' || role === 'starting')

const keyOf = (host: Host, one: Envelope): string => `${one.from} ${one.to} ${host.describe(one)}`

function statusField(status: Status | null): Pick<CounterexampleRow, 'status'> {
  if (status === null) return {}
  const { role, term: round, serving, lastIndex: log, commitIndex: commit } = status
  return { status: { role, round, serving, log, commit } }
}

/** A copy of the fields of a user's state that the status does not show. Those of built-in protocols would only distract. */
function fieldsOf({ module, protocol }: Subject, state: unknown): Fields {
  if (module === null) return {}
  try {
    const fields = protocol.opaque ? dataOf((state as { member?: unknown } | null)?.member) : state
    return JSON.parse(JSON.stringify({ ...(fields as object), role: undefined, term: undefined }))
  } catch {
    // The audit reports a state that is not plain data.
    return {}
  }
}

function markRow(
  row: CounterexampleRow,
  { isFolded, isRoutine }: { isFolded: boolean; isRoutine: boolean },
): CounterexampleRow {
  if (isFolded) return { ...row, folded: true }
  return isRoutine ? { ...row, routine: true } : row
}
