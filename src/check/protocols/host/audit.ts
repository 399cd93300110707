import type { AnyProtocol, Effects } from '../../../algorithms/protocols/index.js'
import { CheckError } from '../check-error.js'
import type { NamedConditions, Subject } from '../subject.js'
import { activity } from './guard.js'
import { runtimeOf } from './runtime.js'

const COPY = 'copy it first, for example with structuredClone'
const MOST_DEPTH = 200
/** So many of the last messages and writes of each member are watched for changes. */
const WATCHED = 6

export const determinismHelp = (protocol: AnyProtocol): string =>
  runtimeOf(protocol)?.determinism ??
  'use `out.draw` for Math.random and `out.clock` for Date.now, and keep all variables in the state'

/**
 * Does the same work twice, and checks the rules of the contract that are too costly to check in every run. The second
 * time, every step must have the same effects and lead to the same state. A broken rule ends a run like an exception.
 */
export function audit<T>(subject: Subject, work: (subject: Subject) => T): T {
  if (subject.module === null) return work(subject)
  const digests: number[] = []
  const once = (answers: Answer[]): T =>
    work({
      ...subject,
      config: structuredClone(subject.config),
      protocol: audited(subject.protocol, digests),
      invariants: recording(subject.invariants, answers),
      eventually: recording(subject.eventually, answers),
      sometimes: recording(subject.sometimes, answers),
    })
  const first: Answer[] = []
  const second: Answer[] = []
  once(first)
  const result = once(second)
  const other = second.findIndex(({ name, holds }, i) => name !== first[i]?.name || holds !== first[i].holds)
  // Where the order of the questions differs, the protocol itself has gone another way.
  if (other >= 0 && second[other].name === first[other]?.name) throw keptStateError(second[other].name, subject)
  return result
}

interface Answer {
  readonly name: string
  holds: boolean
}

const recording = (conditions: NamedConditions, answers: Answer[]): NamedConditions =>
  conditions.map(([name, condition]) => [
    name,
    (...given) => {
      // It stays false if the condition throws.
      const noted = { name, holds: false }
      answers.push(noted)
      const answer = condition(...given)
      noted.holds = answer === true
      return answer
    },
  ])

/** The state of a Node program is not compared, so its cause may lie in the program too. */
export const keptStateError = (condition: string, { protocol }: Subject): CheckError =>
  new CheckError(
    `the condition \`${condition}\` gave another answer when the same run was repeated, so it seems to keep state between runs`,
    `keep what it must remember in its fourth argument, \`memory\`, and not in a variable of the module${protocol.opaque ? `; if it has none, ${determinismHelp(protocol)}` : ''}`,
  )

function audited(protocol: AnyProtocol, digests: number[]): AnyProtocol {
  let steps = 0
  const watchedBy = new WeakMap<object, { readonly what: string; readonly data: unknown; readonly text: string }[]>()
  const init: AnyProtocol['init'] = (config, self, stored) => {
    const state = protocol.init(config, self, stored)
    if (typeof state === 'object' && state !== null) return state
    throw new CheckError(`\`init\` returned ${String(state)}`, 'return the state as an object')
  }
  const step: AnyProtocol['step'] = (config, state, input, out) => {
    const before = [JSON.stringify(input), JSON.stringify(config)]
    const calls: unknown[] = []
    const watched = watchedBy.get(state as object)?.slice(-WATCHED) ?? []
    watchedBy.set(state as object, watched)
    const watch = (what: string, data: unknown): void => {
      requirePlain(data, what)
      watched.push({ what, data, text: JSON.stringify(data) })
    }
    const recording = Object.entries(out).map(([name, effect]) => [
      name,
      (...given: unknown[]): unknown => {
        const answer = effect(...given)
        if (name === 'send' || name === 'persist') watch(name === 'send' ? 'message' : 'write', given[1])
        if (name !== 'note' && name !== 'clock') calls.push(name, given)
        return answer
      },
    ])
    const returned: unknown = protocol.step(config, state, input, Object.fromEntries(recording) as Effects<unknown>)
    if (returned instanceof Promise) {
      returned.catch(() => {})
      throw new CheckError('`step` returned a promise', 'remove `async`; to wait, set a timer and return')
    }
    if (JSON.stringify(input) !== before[0]) throw new CheckError('the protocol changed its input', COPY)
    if (JSON.stringify(config) !== before[1]) throw new CheckError('the protocol changed its configuration', COPY)
    const changed = watched.find(({ data, text }) => JSON.stringify(data) !== text)
    if (changed !== undefined)
      throw new CheckError(`the protocol changed a ${changed.what} that it shares with the host`, COPY)
    if (input.kind === 'message') watch('message', input.message)
    if (protocol.opaque !== true) requirePlain(state, 'state')
    if (isNewState(returned, state)) {
      throw new CheckError(
        '`step` returned a new state, which the host ignores',
        'change the state that `step` is given',
      )
    }
    activity.calls(': `status`')
    const digest = digestOf(JSON.stringify([calls, protocol.status(config, state), protocol.opaque === true || state]))
    if ((digests[steps++] ??= digest) !== digest) {
      throw new CheckError(
        'the protocol is not deterministic: the same inputs had another result before',
        determinismHelp(protocol),
      )
    }
  }
  return { ...withStep(protocol, step), init }
}

/** The protocol with another `step`. It may be an object of a class, whose methods need it as `this`. */
export function withStep(protocol: AnyProtocol, step: AnyProtocol['step']): AnyProtocol {
  const { init, status, describe, aloneUntil } = protocol
  return {
    ...protocol,
    init: init.bind(protocol),
    step,
    status: status.bind(protocol),
    describe: describe?.bind(protocol),
    aloneUntil: aloneUntil?.bind(protocol),
  }
}

/** Other return values are harmless, such as that of `return list.push(x)`. */
function isNewState(returned: unknown, state: unknown): boolean {
  if (typeof returned !== 'object' || returned === null || returned === state) return false
  return Object.keys(state as object).every(key => key in returned)
}

/** FNV-1a. */
export function digestOf(text: string): number {
  let hash = 0x811c9dc5 | 0
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 16777619)
  return hash
}

function requirePlain(data: unknown, what: string): void {
  const found = data === undefined ? ['', 'undefined'] : notPlain(data, 0)
  if (found === null) return
  throw new CheckError(
    `\`${what}${found[0].slice(0, 40)}\` is ${found[1]}, which is not plain data`,
    'use only objects, arrays, texts, finite numbers, booleans and null',
  )
}

function notPlain(value: unknown, depth: number): readonly [path: string, kind: string] | null {
  if (typeof value === 'number') return Number.isFinite(value) ? null : ['', String(value)]
  if (value === null || value === undefined || typeof value === 'string' || typeof value === 'boolean') return null
  if (typeof value !== 'object') return ['', `a ${typeof value}`]
  if (depth > MOST_DEPTH) return ['', 'circular']
  const prototype = Object.getPrototypeOf(value)
  if (!Array.isArray(value) && prototype !== null && Object.getPrototypeOf(prototype) !== null)
    return ['', `a ${value.constructor.name}`]
  for (const [key, part] of Object.entries(value)) {
    const found = notPlain(part, depth + 1)
    if (found !== null) return [`.${key}${found[0]}`, found[1]]
  }
  return null
}
