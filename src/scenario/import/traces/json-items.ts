/** Cuts a stream of JSON into items that are small enough to parse, so that a file need not fit into memory. */

/** Why a stream is not JSON, and where. Lines count from 1. */
export class BrokenJson extends Error {
  readonly fault: 'cut off' | 'syntax' | 'too large'
  readonly line: number

  constructor(fault: BrokenJson['fault'], line: number) {
    super(fault)
    this.fault = fault
    this.line = line
  }
}

export const MOST_ITEM_MEBIBYTES = 128

/** A document that begins with one of these keys only holds a list. */
const WRAPPER = /^\{\s*"(?:resourceSpans|resource_spans|batches|data|trace|result)"/
/** Enough characters to see the first key. */
const LOOK_AHEAD = 200

const [QUOTE, BACKSLASH, NEWLINE, COMMA, SPACE] = ['"', '\\', '\n', ',', ' '].map(char => char.charCodeAt(0))
const [OPEN_OBJECT, CLOSE_OBJECT, OPEN_LIST, CLOSE_LIST] = [...'{}[]'].map(char => char.charCodeAt(0))

/**
 * Documents may follow each other, as in JSON lines. Of a list or a wrapper, the items are the outermost objects in its
 * lists. Any other document is one item.
 */
export class JsonItems {
  readonly #take: (item: unknown) => void
  /** The brackets that are open around the items. */
  readonly #around: number[] = []
  /** The brackets that are open within the current item; 0 between items. */
  #depth = 0
  #pieces: string[] = []
  #size = 0
  #itemLine = 1
  #line = 1
  #isInString = false
  /** The end of the last chunk, which could not be judged without the next one. */
  #held = ''

  constructor(take: (item: unknown) => void) {
    this.#take = take
  }

  push(chunk: string, isLast = false): void {
    const text = this.#held + chunk
    let start = 0
    let at = 0
    while (at < text.length) {
      if (this.#isInString) {
        at = this.#skipString(text, at)
        if (this.#isInString) break
        continue
      }
      const char = text.charCodeAt(at)
      if (char === QUOTE && this.#depth + this.#around.length > 0) {
        this.#isInString = true
      } else if (char === NEWLINE) {
        this.#line++
      } else if (this.#depth > 0) {
        if (char === OPEN_OBJECT || char === OPEN_LIST) this.#depth++
        else if ((char === CLOSE_OBJECT || char === CLOSE_LIST) && --this.#depth === 0)
          this.#finish(text.slice(start, at + 1))
      } else if (char === OPEN_OBJECT && this.#around.length === 0 && !isLast && text.length - at < LOOK_AHEAD) {
        break
      } else if (this.#beginsItem(char, text, at)) {
        start = at
      }
      at++
    }
    this.#held = text.slice(at)
    if (this.#depth > 0) this.#keep(text.slice(start, at))
  }

  /** @throws {BrokenJson} if a document is still open */
  end(): void {
    this.push('', true)
    if (this.#depth + this.#around.length > 0) throw new BrokenJson('cut off', this.#line)
  }

  /** Returns the place after the string, or where to go on with the next chunk. */
  #skipString(text: string, from: number): number {
    for (let at = from; at < text.length; at++) {
      const char = text.charCodeAt(at)
      if (char === QUOTE) {
        this.#isInString = false
        return at + 1
      }
      if (char === BACKSLASH && ++at === text.length) return at - 1
      // A line of JSON lines that was cut off ends like this.
      if (char === NEWLINE) throw new BrokenJson('cut off', this.#line)
    }
    return text.length
  }

  /** Handles a character between items. */
  #beginsItem(char: number, text: string, at: number): boolean {
    const outer = this.#around.at(-1)
    if (char === OPEN_OBJECT) {
      const isWrapper = outer === undefined ? WRAPPER.test(text.slice(at, at + LOOK_AHEAD)) : outer === OPEN_OBJECT
      if (!isWrapper) {
        this.#depth = 1
        this.#itemLine = this.#line
        return true
      }
    }
    if (char === OPEN_OBJECT || char === OPEN_LIST) {
      this.#around.push(char)
    } else if (char === CLOSE_OBJECT || char === CLOSE_LIST) {
      if (this.#around.pop() !== (char === CLOSE_LIST ? OPEN_LIST : OPEN_OBJECT))
        throw new BrokenJson('syntax', this.#line)
    } else if (outer === undefined && char > SPACE && char !== COMMA) {
      throw new BrokenJson('syntax', this.#line)
    }
    return false
  }

  #keep(piece: string): void {
    this.#pieces.push(piece)
    this.#size += piece.length
    if (this.#size > MOST_ITEM_MEBIBYTES * 1024 * 1024) throw new BrokenJson('too large', this.#itemLine)
  }

  #finish(rest: string): void {
    const text = this.#pieces.length === 0 ? rest : this.#pieces.join('') + rest
    this.#pieces = []
    this.#size = 0
    let item: unknown
    try {
      item = JSON.parse(text)
    } catch {
      throw new BrokenJson('syntax', this.#itemLine)
    }
    this.#take(item)
  }
}
