import { DAY, SECOND } from '../../../base/units/index.js'
import type { GaugeWindow, SampleWindow, Series, SeriesSample } from '../series.js'
import type { PagerConfig, ScrapedSeries } from './config.js'
import { countedBy, endOf, type History, indexAt, lostBy } from './history.js'

/** `rate` treats a counter near zero specially, so counters are at least this old. */
const AGE = DAY

/**
 * Computes samples from histories when they are read, so no scrape takes time or memory. Requests are a fluid, and
 * counters need not be whole.
 */
export class Scraper {
  /** All that was read since this was last set stays the same if it is read later by less than this time. */
  unchangedFor = Infinity
  readonly #config: PagerConfig
  readonly #interval: number
  readonly #offset: number

  /** @param offset the time of some scrape */
  constructor(config: PagerConfig, offset: number) {
    this.#config = config
    this.#interval = config.scrapeInterval
    this.#offset = offset
  }

  seriesOf({ labels, of }: ScrapedSeries, history: History): Series {
    const valueAt = (time: number): number =>
      typeof of === 'number'
        ? 1 - history[indexAt(history, time)].share
        : this.#requestsIn(AGE + timeCounted(of, history, time))
    const sampleAt = (time: number): SeriesSample | null =>
      history[indexAt(history, time)].isSilent ? null : { time, value: valueAt(time) }
    return {
      labels,
      latest: time => {
        this.#noteRead(history, time - this.#interval, time, false)
        return sampleAt(this.#lastUpTo(time))
      },
      samples: (from, to) => {
        this.#noteRead(history, from, to, false)
        const samples: SeriesSample[] = []
        for (let time = this.#lastUpTo(from) + this.#interval; time <= to; time += this.#interval) {
          const sample = sampleAt(time)
          if (sample !== null) samples.push(sample)
        }
        return samples
      },
      ...(typeof of === 'number'
        ? { gauge: (from, to) => this.#gauge(history, from, to) }
        : { window: (from, to) => this.#window(of, history, from, to) }),
    }
  }

  #lastUpTo(time: number): number {
    return this.#offset + Math.floor((time - this.#offset) / this.#interval) * this.#interval
  }

  #requestsIn(time: number): number {
    return (this.#config.rate * time) / SECOND
  }

  /** Calls `visit` with the first and last scrape of each piece that has one after `from` and up to `to`. */
  #eachPiece(history: History, from: number, to: number, visit: (i: number, first: number, last: number) => void) {
    for (let i = indexAt(history, from), after = from; after < to; after = endOf(history, i++) - 1) {
      const first = this.#lastUpTo(after) + this.#interval
      const last = this.#lastUpTo(Math.min(to, endOf(history, i) - 1))
      if (first <= last) visit(i, first, last)
    }
  }

  /** Values are relative to the first sample, so that equal windows give equal bits however old the counter is. */
  #window(of: Counted, history: History, from: number, to: number): SampleWindow | null {
    this.#noteRead(history, from, to, true)
    let first = this.#lastUpTo(from) + this.#interval
    let last = this.#lastUpTo(to)
    let count = (last - first) / this.#interval + 1
    if (this.#config.counters === 'inside') {
      count = 0
      this.#eachPiece(history, from, to, (i, begin, end) => {
        if (history[i].isSilent) return
        if (count === 0) first = begin
        last = end
        count += (end - begin) / this.#interval + 1
      })
    }
    if (count <= 0) return null
    const grown = Math.round(timeCounted(of, history, last) - timeCounted(of, history, first))
    const base = Math.ceil(this.#requestsIn(AGE))
    return {
      first: { time: first, value: base },
      last: { time: last, value: base + this.#requestsIn(grown) },
      count,
      beforeResets: 0,
    }
  }

  #gauge(history: History, from: number, to: number): GaugeWindow | null {
    this.#noteRead(history, from, to, true)
    let count = 0
    let sum = 0
    let changes = 0
    let before = 0
    this.#eachPiece(history, from, to, (i, first, last) => {
      const scrapes = (last - first) / this.#interval + 1
      const up = 1 - history[i].share
      if (count > 0 && up !== before) changes++
      count += scrapes
      sum += scrapes * up
      before = up
    })
    return count === 0 ? null : { count, sum, min: Number(sum === count), max: Number(sum > 0), changes }
  }

  /**
   * A window within one piece stays the same until the piece ends. The summary of a window with changes stays the same
   * while it gains at one edge what it loses at the other.
   */
  #noteRead(history: History, from: number, to: number, isSummary: boolean): void {
    if (this.unchangedFor <= 0) return
    const left = indexAt(history, from)
    const right = indexAt(history, to)
    let time = endOf(history, right) - to
    if (left !== right) {
      const { share, isSilent, at } = history[right]
      const isEven = isSummary && (to - from) % this.#interval === 0 && history[left].share === share && !isSilent
      time = isEven && at <= to - this.#interval ? Math.min(time, endOf(history, left) - from - this.#interval) : 0
    }
    this.unchangedFor = Math.min(this.unchangedFor, time)
  }
}

type Counted = Exclude<ScrapedSeries['of'], number>

/** The value of a counter, as the time in which so many requests arrive. */
function timeCounted(of: Counted, history: History, time: number): number {
  const piece = history[indexAt(history, time)]
  if (of === 'total') return countedBy(piece, time)
  return of === 'errors' ? lostBy(piece, time) : countedBy(piece, time) - lostBy(piece, time)
}
