import { digestOf } from '../../host/audit.js'
import type { Host } from '../../host/host.js'
import type { Step } from '../../host/step.js'
import { typeOf } from '../network.js'

/** The values that are read of a state or a message, the depth of their fields, and the characters of a text. */
const MOST_VALUES = 40
const MOST_DEPTH = 2
const MOST_CHARACTERS = 32

/** A state or a message, reduced to its first values. A list counts as its length. */
interface Outline {
  /** The numbers, and the hash of the path to each. */
  readonly numbers: number[]
  readonly paths: number[]
  /** The hash of its texts and flags, such as a role. */
  words: number
  values: number
}

function mix(a: number, b: number): number {
  const mixed = Math.imul(a, 0x9e3779b1) + b
  return Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b)
}

/** Keys that are numbers name members, requests or entries, and there is no end of those. */
const hashKey = (key: string): number => (key.charCodeAt(0) <= 57 ? 0 : digestOf(key))

function collect(value: unknown, path: number, depth: number, into: Outline): void {
  if (typeof value === 'number' || Array.isArray(value)) {
    into.numbers.push(typeof value === 'number' ? value : value.length)
    into.paths.push(path)
  } else if (typeof value === 'string' || typeof value === 'boolean') {
    into.words = (into.words + mix(path, digestOf(String(value).slice(0, MOST_CHARACTERS)))) | 0
  } else if (typeof value === 'object' && depth < MOST_DEPTH) {
    for (const key in value) {
      if (into.values++ >= MOST_VALUES) return
      collect((value as Record<string, unknown>)[key], mix(path, hashKey(key)), depth + 1, into)
    }
  }
}

function outline(value: unknown): Outline {
  const into: Outline = { numbers: [], paths: [], words: 0, values: 0 }
  collect(value, 1, 0, into)
  return into
}

/** Whether number `i` of one outline is below, at or above the same field of another: 1, 2 or 3; 0 if that has none. */
function compare(one: Outline, i: number, other: Outline): number {
  const path = one.paths[i]
  const place = other.paths[i] === path ? i : other.paths.indexOf(path)
  return place < 0 ? 0 : order(one.numbers[i], other.numbers[place])
}

const SAME = 2

const order = (a: number, b: number): number => SAME + Number(a > b) - Number(a < b)

/**
 * The features of the steps of a walk. Protocols decide by comparing numbers such as ballots and offsets, so a feature is
 * how two of them compare when a step changes the state. There are only some thousands. A bug often gives one that the
 * right protocol never has, such as an accepted ballot above the promised one, long before a property breaks.
 */
export class Features {
  /** The hash of each feature, followed by the number of steps up to its first occurrence. */
  readonly found: number[] = []
  readonly #seen = new Set<number>()
  readonly #host: Host
  /** The steps before this one repeat an earlier walk. */
  readonly #firstNew: number
  #outlines: Outline[] | null = null

  constructor(host: Host, firstNew: number) {
    this.#host = host
    this.#firstNew = firstNew
  }

  stepped({ member: m, index, envelope, kind }: Step): void {
    const { members } = this.#host
    // A restart is compared with the state before the crash, so that what was forgotten shows.
    if (index + 1 < this.#firstNew || (this.#outlines !== null && (members[m].state === null || kind === 'sync')))
      return
    if (this.#outlines === null) {
      this.#outlines = members.map(({ state }) => outline(state))
      return
    }
    const before = this.#outlines[m]
    const now = outline(members[m].state)
    this.#outlines[m] = now
    const changed: number[] = []
    for (let i = 0; i < now.paths.length; i++) if (compare(now, i, before) !== SAME) changed.push(i)
    if (changed.length === 0 && now.words === before.words) return
    const input = digestOf(envelope === null ? kind : typeOf(envelope.message))
    const pattern = (other: Outline): number =>
      changed.reduce((all, i) => (all + mix(now.paths[i], compare(now, i, other))) | 0, input)
    // What the step changed, in the roles of all members, and how that compares with each other member.
    const roles = this.#outlines.reduce((all, { words }) => (all + mix(words, 1)) | 0, 0)
    this.#add(mix(mix(pattern(before), now.words), roles))
    for (const other of this.#outlines) if (other !== now) this.#add(mix(pattern(other), other.words))
    for (const i of changed) this.#addComparisons(0, now, i, now)
    if (envelope === null) return
    const message = outline(envelope.message)
    const reaction = mix(mix(input, now.words), this.#typesSentBy(index))
    for (let i = 0; i < message.paths.length; i++) this.#addComparisons(reaction, message, i, before)
  }

  /** Compares one number with all numbers of a state. */
  #addComparisons(context: number, { paths, numbers }: Outline, i: number, state: Outline): void {
    const first = mix(context, paths[i])
    for (let j = 0; j < state.paths.length; j++)
      this.#add(mix(mix(first, state.paths[j]), order(numbers[i], state.numbers[j])))
  }

  /** A bit for each type. */
  #typesSentBy(step: number): number {
    const { envelopes } = this.#host
    let types = 0
    for (let e = envelopes.length - 1; e >= 0 && envelopes[e].origin === step; e--)
      types |= 1 << digestOf(typeOf(envelopes[e].message))
    return types
  }

  #add(hash: number): void {
    // V8 keeps integers of 31 bits without allocating.
    const feature = hash >> 1
    if (this.#seen.has(feature)) return
    this.#seen.add(feature)
    this.found.push(feature, this.#host.steps.length)
  }
}
