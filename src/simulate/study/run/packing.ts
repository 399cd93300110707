/** Plain data that JSON can express. */
export type JsonData =
  | null
  | boolean
  | number
  | string
  | readonly JsonData[]
  | { readonly [key: string]: JsonData | undefined }

// A value begins with a byte, which is either a small whole number or the kind of what follows.
const SMALL = 240
const WHOLE = 240
const FLOAT = 241
const NULL = 242
const FALSE = 243
const TRUE = 244
const TEXT = 245
const KNOWN_TEXT = 246
const ARRAY = 247
const OBJECT = 248

/** Maximum number of texts and lists of keys that are stored once and then referred to. */
const MOST_KNOWN = 10_000
const MOST_KNOWN_LENGTH = 12
/** The first lists of keys are found by comparing them, which is faster than building a name. */
const SEARCHED = 16

/** A list with items stores its size in two bytes, so that it is skipped at once. This size means that it is larger. */
const LONG = 0xffff

/** Builds an object from the values of its fields, which `next` returns in order. */
export type Builder = (next: () => JsonData) => { readonly [key: string]: JsonData }

/**
 * Converts plain data to bytes and back. A number takes one to eight bytes, where an object in memory takes dozens.
 * Objects with the same keys share them.
 */
export class Packer {
  private readonly shapes: (readonly string[])[] = []
  private readonly shapeOf = new Map<string, number>()
  private readonly texts: string[] = []
  private readonly placeOf = new Map<string, number>()
  private bytes = new Uint8Array(4096)
  private view = new DataView(this.bytes.buffer)
  private end = 0
  private at = 0
  private source: Uint8Array = this.bytes
  private readonly builders: readonly Builder[]
  private readonly next = (): JsonData => this.value(this.source)

  /**
   * @param builders for frequent objects, each with different keys. A literal is faster than adding key after key.
   * @param dictionary that of another packer with the same builders, whose bytes this one shall read
   */
  constructor(builders: readonly Builder[] = [], dictionary?: string) {
    this.builders = builders
    if (dictionary !== undefined) [this.shapes, this.texts] = JSON.parse(dictionary)
    else for (const build of builders) this.shapeWith(Object.keys(build(() => null)))
  }

  /** The keys and texts to which the bytes refer. */
  get dictionary(): string {
    return JSON.stringify([this.shapes, this.texts])
  }

  /** Begins a new sequence of bytes. */
  clear(): void {
    this.end = 0
  }

  /** Reserves bytes for an offset that is known later. */
  reserve(bytes: number): void {
    this.reserveNumber()
    this.end += bytes
  }

  /** Writes the current offset into the four bytes at `at`. */
  place(at: number): void {
    this.view.setUint32(at, this.end)
  }

  placeAt(bytes: Uint8Array, at: number): number {
    return ((bytes[at] * 256 + bytes[at + 1]) * 256 + bytes[at + 2]) * 256 + bytes[at + 3]
  }

  /** The bytes since the last `clear`. Callers must copy them. */
  get written(): Uint8Array {
    return this.bytes.subarray(0, this.end)
  }

  write(value: JsonData): void {
    this.reserveNumber()
    if (typeof value === 'number') this.writeNumber(value)
    else if (value === null) this.bytes[this.end++] = NULL
    else if (typeof value === 'boolean') this.bytes[this.end++] = value ? TRUE : FALSE
    else if (typeof value === 'string') this.writeText(value)
    else if (Array.isArray(value)) this.writeArray(value)
    else this.writeObject(value as { readonly [key: string]: JsonData | undefined })
  }

  /** Reads the value that begins at an offset. */
  read(bytes: Uint8Array, at: number): JsonData {
    this.source = bytes
    this.at = at
    return this.value(bytes)
  }

  /** Reads one item of a list or one field of an object that begins at an offset; undefined if it does not exist. */
  readPart(bytes: Uint8Array, at: number, part: number | string): JsonData | undefined {
    this.source = bytes
    this.at = at + 1
    const count = this.readWhole(bytes)
    const place = typeof part === 'number' ? part : this.shapes[count].indexOf(part)
    if (place < 0) return undefined
    if (bytes[at] === ARRAY) this.at += 2
    for (let i = 0; i < place; i++) this.skip(bytes)
    return this.value(bytes)
  }

  private writeNumber(value: number): void {
    if (Number.isSafeInteger(value) && value >= 0 && !Object.is(value, -0)) {
      if (value < SMALL) {
        this.bytes[this.end++] = value
        return
      }
      this.bytes[this.end++] = WHOLE
      this.writeWhole(value)
      return
    }
    this.bytes[this.end++] = FLOAT
    this.view.setFloat64(this.end, value)
    this.end += 8
  }

  private writeText(value: string): void {
    let place = value.length > MOST_KNOWN_LENGTH ? undefined : this.placeOf.get(value)
    if (place === undefined && value.length <= MOST_KNOWN_LENGTH && this.texts.length < MOST_KNOWN) {
      place = this.texts.push(value) - 1
      this.placeOf.set(value, place)
    }
    if (place !== undefined) {
      this.bytes[this.end++] = KNOWN_TEXT
      this.writeWhole(place)
      return
    }
    this.bytes[this.end++] = TEXT
    this.writeWhole(value.length)
    for (let i = 0; i < value.length; i++) {
      this.reserveNumber()
      this.writeWhole(value.charCodeAt(i))
    }
  }

  private writeArray(values: readonly JsonData[]): void {
    this.bytes[this.end++] = ARRAY
    this.writeWhole(values.length)
    if (values.length === 0) return
    this.end += 2
    const start = this.end
    for (let i = 0; i < values.length; i++) this.write(values[i])
    this.view.setUint16(start - 2, Math.min(LONG, this.end - start))
  }

  private writeObject(value: { readonly [key: string]: JsonData | undefined }): void {
    const keys = Object.keys(value).filter(key => value[key] !== undefined)
    this.bytes[this.end++] = OBJECT
    this.writeWhole(this.shapeWith(keys))
    for (const key of keys) this.write(value[key] as JsonData)
  }

  private shapeWith(keys: readonly string[]): number {
    const { shapes } = this
    for (let shape = 0; shape < shapes.length && shape < SEARCHED; shape++) {
      if (shapes[shape].length === keys.length && shapes[shape].every((key, i) => key === keys[i])) return shape
    }
    const name = `${keys.length}\n${keys.join('\n')}`
    if (!this.shapeOf.has(name)) this.shapeOf.set(name, shapes.push(keys) - 1)
    return this.shapeOf.get(name)!
  }

  /** Writes a whole number in seven bits a byte, the lowest first. */
  private writeWhole(value: number): void {
    let rest = value
    while (rest >= 128) {
      this.bytes[this.end++] = (rest & 127) | 128
      rest = Math.floor(rest / 128)
    }
    this.bytes[this.end++] = rest
  }

  /** Makes room for a number and the byte before it. */
  private reserveNumber(): void {
    if (this.end + 16 <= this.bytes.length) return
    const larger = new Uint8Array(2 * this.bytes.length)
    larger.set(this.bytes)
    this.bytes = larger
    this.view = new DataView(larger.buffer)
  }

  private value(bytes: Uint8Array): JsonData {
    const kind = bytes[this.at++]
    if (kind < SMALL) return kind
    switch (kind) {
      case WHOLE:
        return this.readWhole(bytes)
      case FLOAT:
        this.at += 8
        return new DataView(bytes.buffer, bytes.byteOffset).getFloat64(this.at - 8)
      case NULL:
        return null
      case FALSE:
      case TRUE:
        return kind === TRUE
      case KNOWN_TEXT:
        return this.texts[this.readWhole(bytes)]
      case TEXT: {
        let text = ''
        for (let left = this.readWhole(bytes); left > 0; left--) text += String.fromCharCode(this.readWhole(bytes))
        return text
      }
      case ARRAY: {
        const length = this.readWhole(bytes)
        if (length > 0) this.at += 2
        const values = new Array<JsonData>(length)
        for (let i = 0; i < length; i++) values[i] = this.value(bytes)
        return values
      }
      default: {
        const shape = this.readWhole(bytes)
        if (shape < this.builders.length) return this.builders[shape](this.next)
        const found: { [key: string]: JsonData } = {}
        for (const key of this.shapes[shape]) found[key] = this.value(bytes)
        return found
      }
    }
  }

  private skip(bytes: Uint8Array): void {
    const kind = bytes[this.at++]
    if (kind < SMALL || kind === NULL || kind === TRUE || kind === FALSE) return
    if (kind === FLOAT) {
      this.at += 8
      return
    }
    const count = this.readWhole(bytes)
    if (kind === ARRAY && count > 0) {
      const size = 256 * bytes[this.at++] + bytes[this.at++]
      if (size < LONG) {
        this.at += size
        return
      }
    }
    const inside = kind === ARRAY ? count : kind === OBJECT ? this.shapes[count].length : 0
    for (let i = 0; i < inside; i++) this.skip(bytes)
    if (kind === TEXT) for (let i = 0; i < count; i++) this.readWhole(bytes)
  }

  private readWhole(bytes: Uint8Array): number {
    let value = 0
    for (let unit = 1; ; unit *= 128) {
      const byte = bytes[this.at++]
      if (byte < 128) return value + unit * byte
      value += unit * (byte - 128)
    }
  }
}
