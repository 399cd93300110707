export type HeadersInit = Iterable<readonly [string, unknown]> | { readonly [name: string]: unknown }

/** The headers of `fetch`. Node's own class would load all of its HTTP client. */
export class Headers {
  readonly #values = new Map<string, string[]>()

  constructor(init: HeadersInit = {}) {
    for (const [name, value] of Symbol.iterator in init ? init : Object.entries(init)) this.append(name, value)
  }

  append(name: string, value: unknown): void {
    this.#values.set(name.toLowerCase(), [...(this.#values.get(name.toLowerCase()) ?? []), String(value).trim()])
  }

  set(name: string, value: unknown): void {
    this.delete(name)
    this.append(name, value)
  }

  delete(name: string): void {
    this.#values.delete(name.toLowerCase())
  }

  get(name: string): string | null {
    return this.#values.get(name.toLowerCase())?.join(', ') ?? null
  }

  has(name: string): boolean {
    return this.get(name) !== null
  }

  getSetCookie(): string[] {
    return [...(this.#values.get('set-cookie') ?? [])]
  }

  keys(): IterableIterator<string> {
    return [...this.#values.keys()].sort().values()
  }

  values(): IterableIterator<string> {
    return [...this].map(([, value]) => value).values()
  }

  entries(): IterableIterator<[string, string]> {
    return [...this.keys()].map((name): [string, string] => [name, this.get(name)!]).values()
  }

  [Symbol.iterator](): IterableIterator<[string, string]> {
    return this.entries()
  }

  forEach(visit: (value: string, name: string, headers: this) => void): void {
    for (const [name, value] of this) visit(value, name, this)
  }
}
