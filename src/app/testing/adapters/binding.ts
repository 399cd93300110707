import type { Effects, FaultBudget, Input, Protocol, Status, Stored } from '../../../algorithms/protocols/index.js'
import { distance } from '../../../base/diagnostics/index.js'
import { setUpError } from './errors.js'

/** What both adapters need to know about foreign code. */
export interface Binding<C, M> {
  readonly name: string
  /** One short line. A counterexample identifies a message by it. */
  describe?(message: M): string
  budget?(config: C): FaultBudget
  readonly leaders?: 'one' | 'several'
  /** True if a member that is cut off from its quorum still answers clients. False by default. */
  readonly answersAlone?: boolean
}

/** Indexes and `pending` are 0 by default. */
export type MemberStatus = Pick<Status, 'role' | 'term' | 'leader' | 'serving'> & Partial<Status>

/** Foreign code from one start to the next crash. */
export interface Running<M> {
  /** What `start` returned, for invariants. */
  readonly member: unknown
  step(input: Input<M>, out: Effects<M>): void
  /** Null before the input `start`. */
  status(): MemberStatus | null
}

/** Its state holds live objects, so a host cannot copy it. */
export type AdaptedProtocol<C, M> = Protocol<C, Running<M>, M> & { readonly opaque: true }

const STARTING: Status = {
  role: 'starting',
  term: 0,
  leader: -1,
  serving: false,
  lastIndex: 0,
  commitIndex: 0,
  pending: 0,
}

export function adapt<C, M>(
  binding: Omit<Binding<C, M>, 'describe'>,
  init: (config: C, self: number, stored: Stored) => Running<M>,
): Omit<AdaptedProtocol<C, M>, 'describe'> {
  return {
    name: binding.name,
    opaque: true,
    init,
    step(_config, running, input, out) {
      const before = running.status()?.role
      running.step(input, out)
      const role = running.status()?.role
      if (role !== undefined && role !== before) out.note('role', role)
    },
    status: (_config, running) => ({ ...STARTING, ...running.status() }),
    advance() {
      throw new Error('adapted code cannot skip quiet time; run it with `--fidelity full`')
    },
    ...(binding.budget && { budget: binding.budget.bind(binding) }),
    ...(binding.leaders && { leaders: binding.leaders }),
    ...(!binding.answersAlone && { aloneUntil: () => 0 }),
  }
}

/** The value after a trip through JSON, as a network or a disk would return it. */
export function copyOf<T>(value: T): T {
  return JSON.parse(JSON.stringify(value) ?? 'null')
}

const COMMON_FIELDS = ['name', 'describe', 'budget', 'leaders', 'answersAlone']

/** The exports of a module, which would check nothing in a binding. */
const EXPORTS = ['invariants', 'eventually', 'sometimes', 'traits', 'settings', 'workload']

/** The fields of a binding decide what is checked, so none is ignored. */
export function requireFields(binding: object, own: readonly string[]): void {
  const known = [...COMMON_FIELDS, ...own]
  const unknown = Object.keys(binding ?? {}).find(name => !known.includes(name))
  if (unknown === undefined) return
  const near = known.find(name => distance(name.toLowerCase(), unknown.toLowerCase(), 2) <= 2)
  const advice = EXPORTS.includes(unknown)
    ? 'export it from the module'
    : near === undefined
      ? `its fields are ${known.join(', ')}`
      : `did you mean \`${near}\`?`
  throw new TypeError(`the binding has no field \`${unknown}\`; ${advice}`)
}

export function requireFunctions(object: unknown, what: string, names: readonly string[]): void {
  const missing = names.find(name => typeof (object as Record<string, unknown> | null)?.[name] !== 'function')
  if (missing !== undefined) throw setUpError(new TypeError(`${what} must have a function \`${missing}\``))
}

/** A whole number from 0 to `count` - 1. Hosts differ in whether they round a draw. */
export function drawBelow<M>(out: Effects<M>, purpose: string, count: number): number {
  return Math.min(count - 1, Math.floor(out.draw(purpose, { kind: 'uniform', low: 0, high: count })))
}
