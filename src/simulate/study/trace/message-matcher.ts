import type { Sent } from '../../../results/index.js'

/** A message from its sending on. Its fate is filled in later. */
export type MatchedMessage = { -readonly [K in keyof Sent]: Sent[K] }

interface Way {
  /** Messages that may still arrive, the oldest first. */
  readonly pending: { readonly entry: MatchedMessage; readonly due: number }[]
  /** The latest arrivals, one of which a duplicate repeats. */
  readonly done: MatchedMessage[]
}

const remembered = 16

/** Matches each arrival with the sending of the message, by connection, text and expected time of arrival. */
export class MessageMatcher {
  readonly #ways = new Map<string, Way>()
  #count = 0

  /**
   * Records a message. `due` is its time of arrival, or -1 if it does not arrive, for the reason `lost`. Only a message
   * that is shown gets a number.
   */
  send(
    entry: Pick<MatchedMessage, 'at' | 'lane' | 'to' | 'text'>,
    due: number,
    lost: 'lost' | 'cut',
    isShown: boolean,
  ): MatchedMessage {
    const { at, lane, to, text } = entry
    const message = isShown ? ++this.#count : 0
    const fate = due < 0 ? lost : 'under way'
    const sent: MatchedMessage = { kind: 'send', at, lane, to, message, text, fate, arrives: null }
    if (due >= 0) this.#way(lane, to).pending.push({ entry: sent, due })
    return sent
  }

  /**
   * Finds the message that arrives: the one expected now, otherwise the oldest with this text, which a pause or a leap
   * delayed. If there is none, it is a duplicate. Null if the message was sent before recording began.
   */
  arrive(at: number, from: number, lane: number, text: string, fate: Sent['fate']): MatchedMessage | null {
    const { pending, done } = this.#way(from, lane)
    const exact = pending.findIndex(({ entry, due }) => due === at && entry.text === text)
    const place = exact >= 0 ? exact : pending.findIndex(({ entry }) => entry.text === text)
    if (place < 0) return done.find(entry => entry.text === text) ?? null
    const { entry } = pending[place]
    entry.fate = fate
    if (fate === 'arrives' || fate === 'held') entry.arrives = at
    if (fate === 'held') return entry
    pending.splice(place, 1)
    done.unshift(entry)
    if (done.length > remembered) done.pop()
    return entry
  }

  #way(from: number, to: number): Way {
    const key = `${from}>${to}`
    const known = this.#ways.get(key)
    if (known !== undefined) return known
    const way: Way = { pending: [], done: [] }
    this.#ways.set(key, way)
    return way
  }
}
