/** What is likely to lead from some faults to the top event, and how fast. */
import { pow } from '../../../base/numerics/index.js'
import { GRID } from './grid.js'
import type { ForcingPlan } from './plan.js'
import { type Counts, Risk } from './risk.js'

/** Further faults of a class on the way to the top event. */
interface Lead {
  readonly of: number
  /** Their mean number. */
  readonly count: number
  /** By the grid: how many are under way after a time, relative to the long run. */
  readonly growth: readonly number[]
}

/** Every figure is a function of `counts` alone, so it does not matter which side runs a thread has had before. */
export interface Outlook {
  readonly counts: Counts
  readonly risk: number
  /** With one more of each unit, once that is known. */
  readonly next: (Outlook | undefined)[]
  course?: Course
}

/** By the grid: the probability that the top event is down after a time for which the counts last, and its integral. */
export interface Course {
  readonly leads: readonly Lead[]
  readonly down: readonly number[]
  readonly downtime: readonly number[]
}

const MOST_KEPT = 20_000
const NEGLIGIBLE = 1e-12

export class Outlooks {
  readonly #forcing: ForcingPlan
  readonly #risk: Risk
  readonly #known = new Map<string, Outlook>()
  /** For each class, the growth while its crew is busy: no such fault ends then. */
  readonly #queued: readonly (readonly number[])[]
  #none: Outlook

  constructor(forcing: ForcingPlan) {
    this.#forcing = forcing
    this.#risk = new Risk(forcing)
    this.#queued = forcing.classes.map(({ rate, quick }) => GRID.map(time => Math.min(time, 1 / rate) / quick.mean))
    this.#none = this.#of(forcing.units.map(() => 0))
  }

  /** The outlook while all is up. */
  get none(): Outlook {
    if (this.#known.size > MOST_KEPT) {
      this.#known.clear()
      this.#none = this.#of(this.#none.counts)
    }
    return this.#none
  }

  /** The outlook with one more of a unit. -1 stands for none. */
  with(outlook: Outlook, u: number): Outlook {
    if (u < 0 || outlook.counts[u] >= this.#forcing.units[u].size) return outlook
    return (outlook.next[u] ??= this.#of(outlook.counts.with(u, outlook.counts[u] + 1)))
  }

  courseOf(outlook: Outlook): Course {
    if (outlook.course !== undefined) return outlook.course
    const leads = this.#leadsOf(outlook)
    const needed = leads.reduce((all, { count }) => all + count, 0)
    const down = GRID.map((_, g) => {
      const grown = leads.reduce((all, { count, growth }) => all + count * growth[g], 0)
      return needed === 0 ? outlook.risk : Math.min(1, outlook.risk * pow(grown / needed, needed))
    })
    let total = 0
    const downtime = GRID.map((time, g) =>
      g === 0 ? 0 : (total += ((time - GRID[g - 1]) * (down[g - 1] + down[g])) / 2),
    )
    return (outlook.course = { leads, down, downtime })
  }

  #of(counts: Counts): Outlook {
    const key = counts.join()
    const known = this.#known.get(key) ?? { counts, risk: this.#risk.of(counts), next: [] }
    this.#known.set(key, known)
    return known
  }

  #leadsOf(outlook: Outlook): Lead[] {
    const { classes, units } = this.#forcing
    const { counts, risk } = outlook
    if (risk === 0) return []
    // How many more of each unit are out while the top event is down than at other times.
    const excess = units.map(({ kind }, u) =>
      kind === 'crew' ? 0 : (this.#risk.load(counts, u) * Math.max(0, this.with(outlook, u).risk - risk)) / risk,
    )
    const waiting = units.map(({ kind, size }, u) =>
      kind === 'stock' ? Math.min(1, (this.#risk.empty(counts, u) * this.#risk.of(counts.with(u, size))) / risk) : 0,
    )
    const loads = classes.map(({ sources, rate, stock, quick, slow }) => {
      return sources.length * rate * (quick.mean + (waiting[stock] ?? 0) * (slow.mean - quick.mean))
    })
    const totals = units.map(() => 0)
    for (const [c, { unit, stock }] of classes.entries())
      for (const u of [unit, stock]) if (u >= 0) totals[u] += loads[c]
    return classes.flatMap(({ unit, stock, crew, quick, slow }, of): Lead[] => {
      const partOf = (u: number): number => (u < 0 ? 0 : (excess[u] * loads[of]) / totals[u])
      const own = partOf(unit)
      const waits = waiting[stock] ?? 0
      const isQueued = crew >= 0 && counts[crew] >= units[crew].size
      return [
        { of, count: own * (1 - waits), growth: isQueued ? this.#queued[of] : quick.within },
        { of, count: own * waits + partOf(stock), growth: slow.within },
      ].filter(({ count }) => count > NEGLIGIBLE)
    })
  }
}
