import type { Distribution } from '../../../base/distributions/index.js'
import type { Effects, Plain, Write } from '../contract.js'

/** Passes the effects of an inner protocol with messages `I` to the host of an outer one with messages `O`. */
export abstract class Relay<I, O> implements Effects<I> {
  protected readonly out: Effects<O>

  constructor(out: Effects<O>) {
    this.out = out
  }

  abstract send(to: number, message: I): void

  after(name: string, distribution: Distribution): void {
    this.out.after(name, distribution)
  }
  again(name: string): void {
    this.out.again(name)
  }
  every(name: string, period: number): void {
    this.out.every(name, period)
  }
  cancel(name: string): void {
    this.out.cancel(name)
  }
  persist(token: number, writes: readonly Write[]): void {
    this.out.persist(token, writes)
  }
  apply(index: number, command: Plain): Plain {
    return this.out.apply(index, command)
  }
  read(query: Plain): Plain {
    return this.out.read(query)
  }
  capture(): Plain {
    return this.out.capture()
  }
  restore(index: number, captured: Plain): void {
    this.out.restore(index, captured)
  }
  reply(request: number, result: Plain): void {
    this.out.reply(request, result)
  }
  note(what: string, value: Plain): void {
    this.out.note(what, value)
  }
  draw(purpose: string, distribution: Distribution): number {
    return this.out.draw(purpose, distribution)
  }
  readClock(): void {
    this.out.readClock()
  }
  clock(): number {
    return this.out.clock()
  }
}
