import type { ClientCall, Plain } from '../../../algorithms/protocols/index.js'
import { shown } from '../host/contract.js'
import { type Asked, operationOf, operationText, writeText } from '../host/operation.js'
import { KEY } from '../host/step.js'
import { commandFor } from '../host/workload.js'
import { checksBuiltIn, type Subject } from '../subject.js'
import { askedIn, hasResult, invented, type OpenCall, resultOf, writesTo } from './calls.js'
import { READ_AGAIN, READ_BACK, READ_OWN, UNDECIDED } from './exercise.js'
import { Linearization } from './linearization.js'
import { missedOwnRead, missedOwnWrite, pastOf, readsIn } from './sessions.js'

interface Verdicts {
  events: number
  fail(property: string, message: string): void
}

/** Records the history of the clients, and checks the properties that need it. */
export class HistoryRecorder {
  readonly #subject: Subject
  readonly #history: OpenCall[]
  readonly #verdicts: Verdicts
  /** Null if it is not checked, or once the judge has given up on this run. */
  #linearization: Linearization | null
  /** By written value: its place in the history. */
  readonly #places: Map<number, number>

  constructor(subject: Subject, history: OpenCall[], verdicts: Verdicts) {
    const { workload, properties } = subject
    this.#subject = subject
    this.#history = history
    this.#verdicts = verdicts
    // An exhaustive search continues histories.
    this.#places = new Map(history.map(({ value }, place) => [value, place]))
    this.#linearization =
      workload !== null && properties.has('linearizable') ? new Linearization(workload, history) : null
  }

  /** Returns the place of the operation. A write that is repeated in a session is one operation. */
  begin(member: number, asked: Asked, start: number): number {
    const history = this.#history
    const known = asked.value > 0 ? this.#places.get(asked.value) : undefined
    if (known !== undefined) {
      if (history[known].outcome === 'ok') return known
      history[known].outcome = 'open'
      if (history[known].member !== member) history[known].member = -1
      return known
    }
    const { op, key, client } = operationOf(asked)
    const command = op === 'read' ? { op, key, value: 0 } : commandFor(this.#subject.workload ?? { keys: [KEY] }, asked)
    this.#places.set(command.value, history.length)
    return history.push({ ...command, member, client, outcome: 'open', result: null, start, end: null }) - 1
  }

  /** `name` is the member that answers. */
  answer(place: number, name: string, result: Plain | undefined, end: number): ClientCall {
    const call = this.#history[place]
    const { workload } = this.#subject
    if (call.outcome === 'ok') return call
    const copy =
      workload === null ? (JSON.parse(JSON.stringify(result ?? null)) as Plain) : resultOf(workload.model, call, result)
    Object.assign(call, { outcome: 'ok', result: workload === null && !hasResult(call) ? null : copy, end })
    const answers = (): string => `${name} answers \`${operationText(askedIn(call))}\` with ${shown(call.result)}`
    if (workload !== null && hasResult(call) && this.#followsWrite(call)) this.#verdicts.events |= READ_BACK
    if (!this.#fits(call)) {
      const possible = this.#linearization!.possibleResultOf(call)
      const instead = possible === undefined ? '' : `; it could have answered ${shown(possible)}`
      this.#verdicts.fail('linearizable', `${answers()}, which fits no order of the operations${instead}`)
    }
    if (hasResult(call)) this.#checkResult(call, answers)
    return call
  }

  reject(place: number, name: string): void {
    const call = this.#history[place]
    if (call.outcome === 'ok') return
    call.outcome = 'fail'
    if (call.op !== 'read' && !this.#fits(call))
      this.#verdicts.fail('linearizable', `${name} rejects ${writeText(askedIn(call))}, whose effect a client has seen`)
  }

  #followsWrite({ key, read = [key!], start }: ClientCall): boolean {
    if ((this.#verdicts.events & READ_BACK) !== 0) return true
    return this.#history.some(call => (call.end ?? start) < start && read.some(one => writesTo(call, one)))
  }

  #fits(call: ClientCall): boolean {
    const verdict = this.#linearization?.add(call)
    if (verdict === 'undecided') {
      this.#linearization = null
      this.#verdicts.events |= UNDECIDED
    }
    return verdict !== 'breaks'
  }

  #checkResult(call: ClientCall, answers: () => string): void {
    const { workload, properties } = this.#subject
    const verdicts = this.#verdicts
    const model = workload?.model ?? 'register'
    const judge = (property: string, why: string | null): void => {
      if (why !== null) verdicts.fail(property, `${answers()}, ${why}`)
    }
    if (workload !== null && this.#linearization === null && properties.has('validity'))
      judge('validity', invented(model, this.#history, call))
    const [ownWrites, monotonic] = ['read-your-writes', 'monotonic-reads'].map(name =>
      checksBuiltIn(this.#subject, name),
    )
    // Without a workload, nothing says what other results than values mean.
    if (!(ownWrites || monotonic) || (workload === null && typeof (call.result ?? 0) !== 'number')) return
    for (const read of readsIn(call)) {
      const past = pastOf(this.#history, read, workload?.isRoaming === true)
      if (past.writes.length > 0) verdicts.events |= READ_OWN
      if (past.reads.some(({ result }) => result !== null && result !== 0 && String(result) !== ''))
        verdicts.events |= READ_AGAIN
      if (ownWrites) judge('read-your-writes', missedOwnWrite(model, read, past))
      if (monotonic) judge('monotonic-reads', missedOwnRead(model, read, past))
    }
  }
}
