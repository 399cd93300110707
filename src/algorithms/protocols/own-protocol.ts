import { suggest } from '../../base/diagnostics/index.js'
import type { FaultBudget, Invariant, Plain, Protocol } from './contract.js'
import { completeTraits, ownTraits, wrongTrait } from './own-traits.js'
import type { Traits } from './traits.js'
import { type ClientWorkload, type Condition, wrongWorkload } from './workload.js'

/**
 * The kind of a setting: a duration, a distribution of durations, a whole number, a share of one, a flag, or one of some words.
 */
export type SettingKind = 'duration' | 'law' | 'count' | 'share' | 'flag' | 'choice'

/** One setting of a protocol, as a scenario may give it. */
export interface Setting {
  readonly is: SettingKind
  /** As it would stand in a scenario: `10s`, `150ms..300ms`, `3`, `0.1%`, `true`. */
  readonly default: string | number | boolean
  readonly about: string
  /** The words of a choice. */
  readonly of?: readonly string[]
}

/**
 * A user's protocol: a module that exports `protocol`, `settings` and `traits`. Its configuration is `members` and the
 * settings under their names, with durations and distributions in microseconds.
 */
export interface OwnProtocol {
  readonly name: string
  readonly protocol: Protocol<Plain, Plain, Plain>
  readonly settings: { readonly [name: string]: Setting }
  /** Where the protocol differs from the usual: its roles, its quorums, the orders that it supports. */
  readonly traits?: Partial<Traits<Plain>>
  readonly invariants?: { readonly [name: string]: Invariant<unknown, unknown> }
  /** Conditions that must come to hold once faults and requests have ended. */
  readonly eventually?: { readonly [name: string]: Condition<unknown, unknown> }
  /** Conditions that must each be true after some step of some run. */
  readonly sometimes?: { readonly [name: string]: Condition<unknown, unknown> }
  readonly workload?: ClientWorkload
  /** The protocol with one rule broken, by the name of the bug. */
  readonly mutants?: { readonly [name: string]: Protocol<unknown, unknown, unknown> }
  /** Digest of the module's text, so that results of different texts can be told apart. */
  readonly digest: string
  /** As named on the command line, and the address from which worker threads load it. */
  readonly file: string
  readonly url: string
}

const kinds: readonly string[] = ['duration', 'law', 'count', 'share', 'flag', 'choice'] satisfies SettingKind[]
const duties = ['init', 'step', 'status'] as const
const options = ['describe', 'advance', 'budget', 'listening', 'aloneUntil'] as const

/** The protocol that a module exports, or a sentence that says what is wrong with it. */
export function readOwnProtocol(
  exported: { readonly [name: string]: unknown },
  source: Pick<OwnProtocol, 'digest' | 'file' | 'url'>,
): OwnProtocol | string {
  const { protocol, settings = {}, traits, invariants = {}, mutants = {}, eventually, sometimes, workload } = exported
  if (!isRecord(protocol)) return `it exports no \`protocol\`${renaming(exported, 'protocol')}`
  const { name } = protocol
  if (typeof name !== 'string' || !/^[a-z][a-z0-9-]{0,62}$/.test(name)) {
    return '`protocol.name` must consist of small letters, digits and `-`, such as `majority-lease`'
  }
  for (const duty of duties) {
    if (typeof protocol[duty] !== 'function')
      return `\`protocol.${duty}\` must be a function${renaming(protocol, duty)}`
  }
  for (const option of options) {
    if (!['undefined', 'function'].includes(typeof protocol[option])) return `\`protocol.${option}\` must be a function`
  }
  if (![undefined, 'one', 'several'].includes(protocol['leaders'] as undefined)) {
    return '`protocol.leaders` must be `one` or `several`'
  }
  if (!isRecord(settings)) return '`settings` must be an object'
  for (const key of Object.keys(settings)) {
    const lack = wrongSetting(key, settings[key])
    if (lack !== null) return lack
  }
  if (traits !== undefined) {
    const wrong = isRecord(traits) ? wrongTrait(traits) : '`traits` must be an object'
    if (wrong !== null) return wrong
  }
  return {
    name,
    protocol: protocol as unknown as OwnProtocol['protocol'],
    settings: settings as OwnProtocol['settings'],
    ...(traits !== undefined && { traits: traits as Partial<Traits<Plain>> }),
    invariants: invariants as OwnProtocol['invariants'],
    mutants: mutants as OwnProtocol['mutants'],
    ...(eventually !== undefined && { eventually: eventually as OwnProtocol['eventually'] }),
    ...(sometimes !== undefined && { sometimes: sometimes as OwnProtocol['sometimes'] }),
    ...(workload !== undefined && { workload: workload as ClientWorkload }),
    ...source,
  }
}

/** The first field that the `budget` of a module lacks, or gives a wrong value; null if there is none. */
export function wrongFieldOf(budget: Partial<FaultBudget> | undefined): keyof FaultBudget | null {
  const { down = -1, keeps, drift } = budget ?? {}
  if (!(down >= 0)) return 'down'
  if (keeps !== 'disk' && keeps !== 'nothing') return 'keeps'
  return drift === null || (typeof drift === 'number' && drift >= 0) ? null : 'drift'
}

/** A message in one short line. A module need not have `describe`. */
export const describeMessage = (
  protocol: Partial<Pick<Protocol<unknown, unknown, unknown>, 'describe'>>,
  message: unknown,
): string =>
  protocol.describe === undefined ? String(JSON.stringify(message)).slice(0, 60) : protocol.describe(message)

/** The end of a sentence about a missing name, if another one may stand for it. */
function renaming(owner: { readonly [name: string]: unknown }, meant: string): string {
  const found = meant in owner ? null : suggest(meant, Object.keys(owner))
  if (found !== null) return `; did you mean \`${meant}\` for \`${found}\`?`
  return meant === 'protocol' && 'default' in owner ? '; write `export const protocol` for `export default`' : ''
}

/**
 * What is wrong with the exports that only `nines check` uses; null if they can be used. Other commands accept modules
 * that use these names for something else.
 */
export function wrongForChecking(own: OwnProtocol): string | null {
  const { invariants = {}, eventually = {}, sometimes = {}, mutants = {}, workload = {}, traits } = own
  const { orders, symmetry } = traits ?? {}
  const order = (['change', 'transfer', 'warn'] as const).find(
    name => !['undefined', 'function'].includes(typeof orders?.[name]),
  )
  if (order !== undefined) return `\`traits.orders.${order}\` must be a function`
  if (symmetry && ![symmetry.members, ...Object.values(symmetry)].every(part => typeof part === 'function')) {
    return '`traits.symmetry` must be an object of functions, with `members`'
  }
  for (const [name, conditions] of Object.entries({ invariants, eventually, sometimes })) {
    if (!isRecord(conditions) || Object.values(conditions).some(condition => typeof condition !== 'function'))
      return `\`${name}\` must be an object of functions`
  }
  const { whileDown = [], times = [] } = traits ?? {}
  if (!Array.isArray(times)) return '`traits.times` must be a list of fields of the state'
  if (!Array.isArray(whileDown)) return '`traits.whileDown` must be a list of names from `eventually`'
  const stray = whileDown.find(name => !Object.hasOwn(eventually, name))
  if (stray !== undefined) return `\`traits.whileDown\` names \`${stray}\`, which is not a condition of \`eventually\``
  const isProtocol = (one: unknown): boolean => isRecord(one) && duties.every(duty => typeof one[duty] === 'function')
  return isRecord(mutants) && Object.values(mutants).every(isProtocol)
    ? wrongWorkload(workload)
    : '`mutants` must be an object of protocols'
}

function wrongSetting(key: string, setting: unknown): string | null {
  if (key === 'members' || !/^[a-z][A-Za-z0-9-]{0,62}$/.test(key)) return `a setting cannot be called \`${key}\``
  if (!isRecord(setting)) return `setting \`${key}\` must be an object`
  if (!kinds.includes(setting['is'] as string)) return `setting \`${key}\`: \`is\` must be one of ${kinds.join(', ')}`
  if (!['string', 'number', 'boolean'].includes(typeof setting['default']))
    return `setting \`${key}\` has no \`default\``
  if (typeof setting['about'] !== 'string') return `setting \`${key}\` has no \`about\`, which says what it is for`
  const words = setting['of']
  const isChoice = setting['is'] === 'choice'
  if (isChoice && !(Array.isArray(words) && words.length > 0 && words.every(word => typeof word === 'string'))) {
    return `setting \`${key}\` is a choice and lists no words in \`of\``
  }
  return null
}

const isRecord = (value: unknown): value is { readonly [name: string]: unknown } =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/**
 * The protocols that this process has adopted, by name. They are adopted at the start of the program, before a scenario
 * is read or a trial runs, and are the same in every worker thread.
 */
const adopted = new Map<string, OwnProtocol>()
const traitsOf = new Map<string, Traits<unknown>>()

/** Makes a protocol available to scenarios. It replaces an earlier one of the same name. */
export function adoptProtocol(own: OwnProtocol): void {
  adopted.set(own.name, own)
  traitsOf.set(own.name, completeTraits(own))
}

/** The traits of an adopted protocol; the usual ones for a protocol that was not loaded. */
export function traitsOfOwn(name: string): Traits<unknown> {
  return traitsOf.get(name) ?? ownTraits
}

export function ownProtocol(name: string): OwnProtocol | undefined {
  return adopted.get(name)
}

/** Sorted by name. */
export function ownProtocolNames(): string[] {
  return [...adopted.keys()].sort((a, b) => (a < b ? -1 : 1))
}
