/**
 * Chooses the rates of forced faults and the bias of repair times, in proportion to the downtime that is likely to
 * follow. A wrong guess makes the weights uneven, but leaves their mean right.
 */
import { type Distribution, survivalQuantile } from '../../../base/distributions/index.js'
import { pow } from '../../../base/numerics/index.js'
import type { Stream } from '../../../base/random/index.js'
import { downtimeBy, type Failover } from './failovers.js'
import { GRID, onGrid } from './grid.js'
import { type Outlook, Outlooks } from './outlook.js'
import type { ForcingPlan, Lengths } from './plan.js'

/** A fault or an order for a spare: the units that it adds to, and for how much longer it is expected to. */
export interface Pending {
  readonly units: readonly number[]
  readonly left: number
}

/** What a time that is being drawn prolongs. */
export interface Prolonged {
  readonly units: readonly number[]
  /** The expected time that follows it. */
  readonly rest: number
  /** The time after which nothing counts. */
  readonly limit: number
  /** Whether later faults may come to wait for it, although they do not yet. */
  readonly mayBlock: boolean
  /** Those that the fault may yet start. */
  readonly failovers: readonly Failover[]
}

/** A span of the grid in which the same faults are pending. */
interface Span {
  readonly from: number
  readonly to: number
  readonly outlook: Outlook
}

/** The tail of a distribution is cut into cells, each half as probable as the one before. The last two are equal. */
const CELLS = 44
const TAILS = Array.from({ length: CELLS + 1 }, (_, i) => (i < CELLS ? pow(0.5, i) : 0))
const CHANCES = TAILS.slice(1).map((tail, i) => TAILS[i] - tail)
/** The share of times that are drawn without a bias. No weight grows by more than its inverse. */
const UNBIASED = 0.1
/** Forced faults come a little sooner than the outlook says, because their rate does not rise towards the end. */
const HASTE = 1.2
/** Times are whole microseconds, so forced faults must be many of them apart. */
const FASTEST = 1e-3

/** The time that stands for a cell. Mixtures and measured values can jump within one, and its longest times count most. */
function timeOfCell(distribution: Distribution, i: number): number {
  const longest = TAILS[i + 1] > 0 ? survivalQuantile(distribution, TAILS[i + 1]) : 0
  return Math.max(survivalQuantile(distribution, TAILS[i + 1] + CHANCES[i] / 3), longest / 2)
}

export class Guide {
  readonly #forcing: ForcingPlan
  readonly #outlooks: Outlooks
  readonly #cells = new Map<Distribution, readonly number[]>()

  constructor(forcing: ForcingPlan) {
    this.#forcing = forcing
    this.#outlooks = new Outlooks(forcing)
  }

  /** The share of side runs that begin with a fault of each class. */
  firstShares(): number[] {
    const scores = this.#forcing.classes.map(({ sources, rate, unit, crew, stock, quick, slow, failovers }) => {
      const downtimeWith = (units: readonly number[]): readonly number[] =>
        this.#outlooks.courseOf(this.#add(this.#outlooks.none, units)).downtime
      const ofFault = downtimeWith([unit, crew, stock]).map((time, g) => time + downtimeBy(failovers, GRID[g]))
      const ofOrder = stock < 0 ? 0 : this.#meanOf(downtimeWith([stock]), slow)
      return sources.length * rate * (this.#meanOf(ofFault, quick) + ofOrder)
    })
    return balanced(scores, 0.25, 0.25, 0)
  }

  /** The mean of a function of the length of a fault, which is given by the grid. */
  #meanOf(values: readonly number[], { mean, within }: Lengths): number {
    let all = 0
    for (let g = onGrid(this.#forcing.plan.to); g > 0; g--) {
      const longer = (mean * (within[g] - within[g - 1])) / (GRID[g] - GRID[g - 1])
      all += longer * (values[g] - values[g - 1])
    }
    return all
  }

  /** The rate of forced faults of each class, and the downtime that is likely to follow. */
  adviceOn(pending: readonly Pending[]): { readonly rates: readonly number[]; readonly downtime: number } {
    const rates = this.#forcing.classes.map(() => 0)
    let downtime = 0
    let gained = 0
    for (const { from, to, outlook } of this.#spansOf(pending)) {
      const course = this.#outlooks.courseOf(outlook)
      downtime += course.downtime[to] - course.downtime[from]
      const gain = course.down[to] - course.down[from]
      const grown = course.leads.reduce((all, { count, growth }) => all + count * (growth[to] - growth[from]), 0)
      if (!(gain > 0 && grown > 0)) continue
      gained += gain
      for (const { of, count, growth } of course.leads)
        rates[of] += (gain * count * (growth[to] - growth[from])) / grown
    }
    if (!(gained > 0 && downtime > 0)) return { rates: [], downtime }
    const rate = Math.min(FASTEST, (HASTE * gained) / downtime)
    return { rates: balanced(rates, 0.15, 0.05, Number.MIN_VALUE).map(share => share * rate), downtime }
  }

  /**
   * Draws a time with a bias. Returns it with its likelihood ratio.
   *
   * @param failback the downtime that follows whatever is drawn
   */
  draw(
    distribution: Distribution,
    stream: Stream,
    pending: readonly Pending[],
    prolonged: Prolonged,
    failback: number,
  ): readonly [number, number] {
    const { units, rest, limit, mayBlock, failovers } = prolonged
    const spans = this.#spansOf(pending)
    const idle = { from: spans.at(-1)?.to ?? 0, to: GRID.length - 1, outlook: this.#outlooks.none }
    const courses = [...spans, idle].map(span => ({
      ...span,
      during: this.#outlooks.courseOf(this.#add(span.outlook, units)).downtime,
      after: span === idle ? null : this.#outlooks.courseOf(span.outlook).downtime,
    }))
    const times = this.#cellsOf(distribution)
    const useful = [] as number[]
    const longer = [] as number[]
    let allUseful = 0
    let allLonger = 0
    for (let i = 0; i < CELLS; i++) {
      const end = onGrid(Math.min(limit, times[i] + rest))
      let downtime = failovers.length === 0 ? failback : failback + downtimeBy(failovers, times[i] + rest)
      for (const { from, to, during, after } of courses) {
        const turn = Math.max(from, Math.min(to, end))
        downtime += during[turn] - during[from] + (after === null ? 0 : after[to] - after[turn])
      }
      allUseful += useful[i] = CHANCES[i] * downtime
      allLonger += longer[i] = useful[i] * (mayBlock ? GRID[end] : 1)
    }
    const chanceOf = (i: number): number =>
      allLonger > 0
        ? UNBIASED * CHANCES[i] + (1 - UNBIASED) * ((0.6 * useful[i]) / allUseful + (0.4 * longer[i]) / allLonger)
        : CHANCES[i]
    let cell = 0
    for (let left = stream.unit(); cell < CELLS - 1; cell++) if ((left -= chanceOf(cell)) < 0) break
    const time = survivalQuantile(distribution, TAILS[cell + 1] + CHANCES[cell] * stream.openUnit())
    return [time, CHANCES[cell] / chanceOf(cell)]
  }

  #add(outlook: Outlook, units: readonly number[]): Outlook {
    return units.reduce((before, u) => this.#outlooks.with(before, u), outlook)
  }

  /** In order of time, up to the end of the last. */
  #spansOf(pending: readonly Pending[]): Span[] {
    const ends = pending.map(({ units, left }) => ({ units, end: onGrid(Math.max(1, left)) }))
    ends.sort((a, b) => b.end - a.end)
    const spans: Span[] = []
    let outlook = this.#outlooks.none
    for (const [i, { units, end }] of ends.entries()) {
      outlook = this.#add(outlook, units)
      const from = ends[i + 1]?.end ?? 0
      if (from < end) spans.push({ from, to: end, outlook })
    }
    return spans.reverse()
  }

  #cellsOf(distribution: Distribution): readonly number[] {
    const known = this.#cells.get(distribution) ?? CHANCES.map((_, i) => timeOfCell(distribution, i))
    this.#cells.set(distribution, known)
    return known
  }
}

/**
 * Shares that follow scores, but give the small ones a chance too, in case a score is wrong.
 *
 * @param byRoot the part that follows the square roots of the scores
 * @param equal the part that all scores of at least `least` share equally
 */
function balanced(scores: readonly number[], byRoot: number, equal: number, least: number): number[] {
  let all = 0
  let roots = 0
  let count = 0
  for (const score of scores) {
    all += score
    roots += Math.sqrt(score)
    if (score >= least) count++
  }
  if (!(all > 0)) return scores.map(() => 1 / scores.length)
  return scores.map(score =>
    score < least ? 0 : ((1 - byRoot - equal) * score) / all + (byRoot * Math.sqrt(score)) / roots + equal / count,
  )
}
