import type { Happening, Lane, Moment } from '../../../results/index.js'
import type { Plan } from '../../cluster/index.js'
import type { TraceRecord } from '../../kernel/index.js'
import { MessageBook } from './message-matcher.js'
import { linesOfRecord } from './trace-text.js'

type Fields = TraceRecord['fields']

/** The texts for notes of processes. Notes that repeat other records of the same instant have none. */
const texts: { readonly [what: string]: (fields: Fields, round: string) => readonly [Happening, string] } = {
  timer: ({ name }) => ['timer', `${name} timer`],
  status: ({ role, term, serving }, round) => [
    'status',
    `${role}, ${round} ${term}${serving === true ? ', serving' : ''}`,
  ],
  follows: ({ leader }) => ['status', `follows ${leader}`],
  synced: ({ writes }) => ['synced', `synced ${writes}`],
  commit: ({ index }) => ['commit', `commit ${index}`],
  apply: ({ index }) => ['apply', `apply ${index}`],
  restore: ({ index }) => ['apply', `restore ${index}`],
  suspect: ({ of }) => ['suspect', `suspects ${of}`],
  trust: ({ of }) => ['trust', `trusts ${of}`],
  stopped: () => ['stop', 'stops'],
  started: () => ['start', 'runs again'],
}

/** Notes of processes that repeat their status. */
const silent: ReadonlySet<string> = new Set(['role', 'term', 'leader', 'serving', 'election-started', 'commit'])

/** Converts the records of one service to moments. Records before `from` are used only to match later arrivals. */
export class Moments {
  readonly #plan: Plan
  readonly #lanes: ReadonlyMap<string, number>
  readonly #round: string
  readonly #from: number
  readonly #book = new MessageBook()

  constructor(plan: Plan, lanes: readonly Lane[], round: string, from: number) {
    this.#plan = plan
    this.#lanes = new Map(lanes.map(({ id, kind }, lane) => [kind === 'clients' ? '' : id, lane]))
    this.#round = round
    this.#from = from
  }

  /** Converts records in order of time. Times stay those of the simulation. */
  of(records: readonly TraceRecord[]): Moment[] {
    const moments = records.flatMap(record => this.one(record) ?? []).filter(({ at }) => at >= this.#from)
    return moments.filter((moment, i) => moment.kind !== 'timer' || causes(moments, i))
  }

  one(record: TraceRecord): Moment | null {
    const { time: at, source, what, fields } = record
    const whole = this.#ofAll(record)
    if (whole !== null) return whole
    const lane = 'message' in fields ? this.#endpoint(source) : this.#lanes.get(source)
    if (lane === undefined) return null
    if ('value' in fields) {
      return silent.has(what) ? null : { kind: 'note', at, lane, text: `${what} ${plain(fields['value'])}` }
    }
    if (what === 'managed') return { kind: 'note', at, lane, text: String(fields['said']) }
    if (what === 'send') return this.#sent(at, lane, fields)
    if (what === 'receive' || what === 'held' || what === 'dropped') return this.#arrived(at, lane, what, fields)
    const entry = Object.hasOwn(texts, what) ? texts[what](fields, this.#round) : null
    return entry === null ? null : { kind: entry[0], at, lane, text: entry[1] }
  }

  /** A moment of a fault or of the service, which belongs to no lane. */
  #ofAll(record: TraceRecord): Moment | null {
    const { what, source, time: at } = record
    if (what === 'down' || what === 'up') {
      return { kind: what, at, lane: -1, text: what === 'up' ? `${source} is available` : `${source} is not available` }
    }
    if (what === 'operation') return { kind: 'note', at, lane: -1, text: `${source}: ${record.fields['said']}` }
    if (!['fault', 'repair-step', 'repaired'].includes(what)) return null
    const [line] = linesOfRecord(this.#plan, record)
    if (line === undefined) return null
    return { kind: line.kind === 'fault' ? 'fault' : 'repair', at, lane: -1, text: `${source} ${line.text}` }
  }

  /** A node of a calling service is one of the clients. */
  #endpoint(name: unknown): number {
    return this.#lanes.get(String(name)) ?? this.#lanes.get('') ?? 0
  }

  #sent(at: number, lane: number, { to, message, arrives, lost }: Fields): Moment {
    const entry = { at, lane, to: this.#endpoint(to), text: String(message) }
    const due = arrives === undefined ? -1 : Number(arrives)
    return this.#book.send(entry, due, lost === 'cut' ? 'cut' : 'lost', at >= this.#from)
  }

  #arrived(at: number, lane: number, kind: 'receive' | 'held' | 'dropped', { from, message, why }: Fields): Moment {
    const sender = this.#endpoint(from)
    const text = String(message)
    const reason = why === 'down' || why === 'cut' ? why : null
    const fate = kind === 'receive' ? 'arrives' : (reason ?? 'held')
    const entry = this.#book.arrive(at, sender, lane, text, fate)
    const number = entry === null || entry.message === 0 ? null : entry.message
    return { kind, at, lane, from: sender, message: number, text, why: reason }
  }
}

/** A timer is shown only if something happens because of it at the same instant. */
function causes(moments: readonly Moment[], place: number): boolean {
  const { at, lane } = moments[place]
  for (let i = place + 1; i < moments.length && moments[i].at === at; i++) {
    if (moments[i].lane === lane && moments[i].kind !== 'timer') return true
  }
  return false
}

/** Values of notes are JSON text, which is shown without quotes. */
const plain = (value: Fields[string]): string =>
  String(value).replace(/[{}"]/g, '').replaceAll(',', ', ').replaceAll(':', ' ')
