import type { Phrase } from '../../base/diagnostics/index.js'
import type { Protocol } from './contract.js'
import type { Owners } from './failover.js'
import type { Preset } from './preset.js'
import type { BuiltInSettings, ValuesOf } from './settings.js'
import type { TraceTexts } from './trace-texts.js'
import type { Traits } from './traits.js'

/**
 * A protocol that comes with the program, as its folder describes it: what a user's module exports, `protocol` and
 * `settings`, and its place in the scenario language.
 *
 * @typeParam C configuration
 * @typeParam S settings
 */
export interface BuiltInProtocol<C, S extends BuiltInSettings> {
  readonly protocol: Protocol<C, unknown, unknown>
  readonly settings: S
  /** Pairs of settings, of which the first must not exceed the second. */
  readonly ranges?: readonly (readonly [minimum: string, maximum: string])[]
  readonly traits: Traits<C>
  /** What reports call it. */
  readonly title: string
  /** One line for the reference. */
  readonly about: string
  /** Why `witnesses` is not a key here, for readers who expect it; absent where it would not be expected. */
  readonly noWitnesses?: string
  /**
   * The configuration of a group with so many members. The first `own` of them are on the nodes of `on`, and settings
   * add the others. What a scenario leaves at its default may be left out.
   */
  configure(settings: ValuesOf<S>, members: number, own: number): C
  /** The product that it models; absent for a protocol from the literature. */
  readonly preset?: Preset
  /** How traces show its own notes and messages. */
  readonly trace?: TraceTexts
  /** The settings that own the steps of a failover. A detector of the host owns the detection by itself. */
  owners?(config: C): Owners
  /** Of a preset: the members of which a failover needs a majority. */
  voters?(config: C): readonly number[]
  /**
   * What is wrong with the state of one process between two steps; null if its invariants hold. Tests and `nines check`
   * call it after every step, so its time must not grow with the log. Simulations never call it.
   */
  brokenInvariant?(config: C, state: unknown): string | null
  /** Errors: settings that cannot be used together. */
  conflicts?(config: C): readonly ConfigWarning[]
  /** Warnings about settings that can be used but rarely are what the author wants. */
  doubts?(config: C, group: Group): readonly ConfigWarning[]
}

/** A built-in protocol for callers that know neither its configuration nor its settings. */
export interface AnyBuiltInProtocol extends Omit<BuiltInProtocol<unknown, BuiltInSettings>, 'configure'> {
  configure(settings: unknown, members: number, own: number): unknown
}

/** The members of a service and what the scenario does to them, as far as protocols warn of it. */
export interface Group {
  readonly service: string
  readonly members: readonly {
    readonly id: string
    /** Largest rate error of its clock, a fraction. */
    readonly drift: number
    /** Mean time of a disk sync while the node is at its slowest, in microseconds; 0 for a node that never slows down. */
    readonly slowSync: number
  }[]
  /** Operators' orders to this service. */
  readonly orders: readonly { readonly name: string; readonly kind: string; readonly inTime: boolean }[]
  /** Whether clients send requests. */
  readonly hasClients: boolean
}

export interface ConfigWarning {
  readonly code: string
  /** The setting in question; the protocol as a whole unless given. */
  readonly at?: string
  readonly message: Phrase
  readonly help?: readonly Phrase[]
  /** Present if it can lose acknowledged writes. Only `nines check` finds those, so no target on them passes, unless the setting `at` has this value. */
  readonly losesWrites?: { readonly unless: string }
  /** Other settings and orders that play a part. */
  readonly beside?: readonly { readonly setting?: string; readonly order?: string; readonly text: Phrase }[]
  /** A word that fixes it, and what the word does. */
  readonly instead?: { readonly word: string; readonly effect: Phrase }
}
