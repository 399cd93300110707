import type { Lane, Moment, PolicyEvent } from '../../../results/index.js'
import { isKind, isMessage, isNote, type WorldRecord } from '../../cluster/index.js'
import type { TraceRecord } from '../../kernel/index.js'
import { MessageMatcher } from './message-matcher.js'
import { noteValue, textsOf } from './trace-text.js'

/** Notes of processes that repeat their status. */
const silent: ReadonlySet<string> = new Set(['role', 'term', 'leader', 'serving', 'election-started', 'commit'])

/** Converts the records of one service to moments. Records before `from` are used only to match later arrivals. */
export class MomentReader {
  readonly #lanes: ReadonlyMap<string, number>
  readonly #round: string
  readonly #from: number
  readonly #matcher = new MessageMatcher()

  constructor(lanes: readonly Lane[], round: string, from: number) {
    this.#lanes = new Map(lanes.map(({ id, kind }, lane) => [kind === 'clients' ? '' : id, lane]))
    this.#round = round
    this.#from = from
  }

  /** Converts records in order of time. Times stay those of the simulation. */
  of(records: readonly TraceRecord[], service: string): Moment[] {
    const moments = records
      .flatMap(record => this.#ofOthers(record, service) ?? this.one(record) ?? [])
      .filter(({ at }) => at >= this.#from)
    return moments.filter((moment, i) => moment.kind !== 'timer' || causes(moments, i))
  }

  one(record: TraceRecord): Moment | null {
    const { time: at, source, what, fields } = record
    const { acrossLanes, inLane } = textsOf(record)
    if (acrossLanes !== undefined) return momentIn(-1, at, acrossLanes(fields, source))
    if (isMessage(record)) return isKind(record, 'send') ? this.#matchSend(record) : this.#matchArrival(record)
    const lane = this.#lanes.get(source)
    if (lane === undefined) return null
    if (isNote(record))
      return silent.has(what) ? null : { kind: 'note', at, lane, text: `${what} ${noteValue(record.fields.value)}` }
    return inLane === undefined ? null : momentIn(lane, at, inLane(fields, this.#round))
  }

  /** What happens to a dependency, to its nodes, or to the nodes of pods. It stands across all lanes. */
  #ofOthers(record: TraceRecord, service: string): Moment | null {
    const { time: at, source, fields } = record
    const { acrossLanes, inLane } = textsOf(record)
    // The kinds `down` and `up` are kept for the traced service.
    if (isKind(record, 'up', 'down', 'partial') && source !== service)
      return { kind: record.what === 'up' ? 'start' : 'stop', at, lane: -1, text: acrossLanes!(fields, source).text }
    if (!isKind(record, 'stopped', 'started', 'managed') || this.#lanes.has(source)) return null
    const { kind, text } = inLane!(fields, '')
    return { kind, at, lane: -1, text: `${source} ${text}` }
  }

  /** A node of a calling service is one of the clients. */
  #endpoint(name: string): number {
    return this.#lanes.get(name) ?? this.#lanes.get('') ?? 0
  }

  #matchSend({ time: at, source, fields }: WorldRecord<'send'>): Moment {
    const entry = { at, lane: this.#endpoint(source), to: this.#endpoint(fields.to), text: String(fields.message) }
    const [due, lost] = 'arrives' in fields ? [fields.arrives, 'lost' as const] : [-1, fields.lost]
    return this.#matcher.send(entry, due, lost, at >= this.#from)
  }

  #matchArrival({ time: at, source, what: kind, fields }: WorldRecord<'receive' | 'held' | 'dropped'>): Moment {
    const sender = this.#endpoint(fields.from)
    const lane = this.#endpoint(source)
    const text = String(fields.message)
    const reason = kind === 'dropped' ? fields.why : null
    const fate = kind === 'receive' ? 'arrives' : (reason ?? 'held')
    const entry = this.#matcher.arrive(at, sender, lane, text, fate)
    const number = entry === null || entry.message === 0 ? null : entry.message
    return { kind, at, lane, from: sender, message: number, text, why: reason }
  }
}

const momentIn = (lane: number, at: number, { kind, text }: { kind: PolicyEvent; text: string }): Moment => ({
  kind,
  at,
  lane,
  text,
})

/** A timer is shown only if something happens because of it at the same instant. */
function causes(moments: readonly Moment[], place: number): boolean {
  const { at, lane } = moments[place]
  for (let i = place + 1; i < moments.length && moments[i].at === at; i++) {
    if (moments[i].lane === lane && moments[i].kind !== 'timer') return true
  }
  return false
}
