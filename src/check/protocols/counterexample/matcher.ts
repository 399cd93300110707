import type { ScheduleStep } from '../../../scenario/index.js'
import type { Envelope } from '../host/step.js'
import type { RandomChoices } from '../search/random-choices.js'
import { shapeOf, withoutNumbers } from './loose-play.js'
import type { Player } from './player.js'

/** What speaks for a message as the one that a step means. The weights are added. */
const WEIGHTS = { text: 3, shape: 3, learnt: 2, taken: -3, numbers: 1.5, letters: 2, sent: 5, nearest: 2, latest: 0.5 }
/** The largest random addition to a weight. A variation draws one. */
const NOISES = [0.3, 0.3, 1.5, 5]
/** How far back on a link a message is looked for. */
const LOOK_BACK = 64

/** Descriptions of messages without their numbers. */
export interface Shapes {
  readonly recorded: ReadonlySet<string>
  /** Those that the protocol is known to send as it is now. */
  readonly current: ReadonlySet<string>
}

export interface Match {
  readonly envelope: Envelope
  readonly weight: number
}

/** Finds the messages that the steps of a schedule mean, when their descriptions or contents have changed. */
export class Matcher {
  /** By step of this run: the time of the step of the schedule that it stands for. */
  readonly recordedAt: number[] = []
  readonly #player: Player
  readonly #shapes: Shapes
  readonly #random: RandomChoices
  readonly #noise: number
  /** The message that each step got, so that a repeated step gets it again. */
  readonly #chosen = new Map<string, Match>()
  /** The recorded shape that each current one was last taken for. */
  readonly #learnt = new Map<string, string>()

  constructor(player: Player, shapes: Shapes, random: RandomChoices) {
    this.#player = player
    this.#shapes = shapes
    this.#random = random
    this.#noise = random.pick(NOISES)
  }

  /** The most likely message; null if none can be meant. */
  find(given: ScheduleStep): Match | null {
    const repeated = this.#chosen.get(keyOf(given))
    if (repeated !== undefined) return repeated
    const { host } = this.#player
    const { text = '', sent } = given
    const shape = withoutNumbers(text)
    const candidates = this.#candidates(given)
    const offsets = candidates.map(({ origin }) =>
      sent === undefined ? Infinity : Math.abs((origin < 0 ? 0 : (this.recordedAt[origin] ?? Infinity)) - sent),
    )
    const nearest = Math.min(Number.MAX_VALUE, ...offsets)
    let best: Match | null = null
    let highest = -Infinity
    for (const [i, envelope] of candidates.entries()) {
      const ownText = host.describe(envelope)
      const ownShape = shapeOf(host, envelope)
      const learnt = this.#learnt.get(ownShape)
      const weight =
        (ownText === text ? WEIGHTS.text : 0) +
        (ownShape === shape ? WEIGHTS.shape : WEIGHTS.letters * similarityOf(ownShape, shape)) +
        (learnt === undefined ? 0 : learnt === shape ? WEIGHTS.learnt : WEIGHTS.taken) +
        (numbersIn(ownText) === numbersIn(text) ? WEIGHTS.numbers : 0) +
        (offsets[i] === 0 ? WEIGHTS.sent : offsets[i] === nearest ? WEIGHTS.nearest : 0)
      const drawn = weight + (i === candidates.length - 1 ? WEIGHTS.latest : 0) + this.#random.between(0, this.#noise)
      if (drawn > highest) {
        best = { envelope, weight }
        highest = drawn
      }
    }
    return best
  }

  /** Whether more than chance speaks for a match. */
  isLikely(match: Match | null): boolean {
    return match !== null && match.weight >= WEIGHTS.shape
  }

  remember(given: ScheduleStep, match: Match): void {
    this.#chosen.set(keyOf(given), match)
    this.#learnt.set(shapeOf(this.#player.host, match.envelope), withoutNumbers(given.text ?? ''))
  }

  /** The messages on a link that have not arrived, and whose shape the schedule does not know. */
  unknownOn(from: number, to: number): Envelope[] {
    return this.#waitingOn(from, to).filter(one => !this.#shapes.recorded.has(shapeOf(this.#player.host, one)))
  }

  #waitingOn(from: number, to: number): Envelope[] {
    return this.#player
      .sentOn(from, to)
      .slice(-LOOK_BACK)
      .filter(({ deliveries }) => deliveries === 0)
  }

  /** A shape that the protocol still sends was not reworded, so no other one stands for it. */
  #candidates({ peer = 0, member, text = '' }: ScheduleStep): Envelope[] {
    const shape = withoutNumbers(text)
    const like = this.#waitingOn(peer, member).filter(one => shapeOf(this.#player.host, one) === shape)
    return like.length > 0 || this.#shapes.current.has(shape) ? like : this.unknownOn(peer, member)
  }
}

const keyOf = ({ peer, member, nth = 1, text }: ScheduleStep): string => `${peer} ${member} ${nth} ${text}`

const numbersIn = (text: string): string => String(text.match(/\d+/g)?.sort((a, b) => Number(a) - Number(b)))

/** The share of the triples of letters that two texts have in common, from 0 to 1. */
function similarityOf(a: string, b: string): number {
  const [ofA, ofB] = [a, b].map(
    text =>
      new Set(
        text
          .toLowerCase()
          .match(/\p{L}+/gu)
          ?.flatMap(triplesOf),
      ),
  )
  return (2 * [...ofA].filter(triple => ofB.has(triple)).length) / (ofA.size + ofB.size || 1)
}

const triplesOf = (word: string): string[] =>
  Array.from({ length: Math.max(1, word.length - 2) }, (_, i) => word.slice(i, i + 3))
