/**
 * Finds the value of a range up to which all targets hold, by bisection. A point gets further trials only while they may
 * decide it. Each point that the search tries becomes a variant of the curve, so the report reads the limit from those.
 */
import { type ExpectationResult, ROUGH, type Verdict, worst } from '../../results/index.js'
import { type RoughOptions, workOfEvent } from '../study/index.js'
import type { ComparisonDesign } from './design.js'
import type { ComparisonEnd } from './result.js'
import { type CompareExecution, ComparisonRunner, NoTrialsError, type RunnerOfVariant } from './runner.js'
import type { SearchedRange } from './searched-range.js'
import { isSampled, type VariantRun } from './variant-run.js'
import type { PointOfRange } from './variants.js'

/** The search ends when the two sides of the limit are this close, as a share of the value and of the range. */
const TOLERANCE = 0.05
/** Each step at least leaves 70% of a gap, and most leave half. */
const MOST_STEPS = 16
/** A point near the limit may stay undecided with any number of trials. It gets this work, which takes about two seconds. */
const WORK_OF_POINT = 1_500_000

/** However quick its trials are, it gets at most this many times those of the file. */
const MOST_OF_POINT = 64

interface Point extends PointOfRange<VariantRun>, RunnerOfVariant {
  verdict: Verdict
}

interface FoundLimit {
  /** With the points as its variants, in order. */
  readonly design: ComparisonDesign
  readonly points: readonly RunnerOfVariant[]
  readonly ending: ComparisonEnd
}

export async function findLimit(
  design: ComparisonDesign,
  range: SearchedRange,
  execution: CompareExecution,
): Promise<FoundLimit> {
  const search = new LimitSearch(design, range, execution)
  const ending = await search.run()
  const { points } = search
  const axis = { ...design.axes[0], labels: points.map(one => one.label), numbers: points.map(one => one.number) }
  const runs = points.map(({ variant }, i) => Object.assign(variant, { at: [i] }))
  return { design: { ...design, runs, axes: [axis] }, points, ending }
}

/** Twice the trials leave 40% of an interval at best, because its factor of Student also falls. */
const LEFT_BY_DOUBLING = 0.4

function mayBeDecidedSoon({ observed, threshold }: ExpectationResult): boolean {
  if (observed === null || observed.value === 0 || threshold < observed.low || threshold > observed.high) return false
  return Math.abs(observed.value - threshold) > (LEFT_BY_DOUBLING * (observed.high - observed.low)) / 2
}

class LimitSearch {
  /** In ascending order. */
  readonly points: Point[] = []
  readonly #design: ComparisonDesign
  readonly #range: SearchedRange
  readonly #execution: CompareExecution
  #isCut = false

  constructor(design: ComparisonDesign, range: SearchedRange, execution: CompareExecution) {
    this.#design = design
    this.#range = range
    this.#execution = execution
  }

  async run(): Promise<ComparisonEnd> {
    const { runs, axes } = this.#design
    const grid = runs.map((variant, v) => ({ variant, label: axes[0].labels[v], number: axes[0].numbers![v] }))
    if (this.#range.beginsAtEnds) {
      for (const end of [grid[0], grid.at(-1)!]) await this.#add([end])
      // The ends may agree although the targets cross twice between them.
      if (this.points[0].verdict === this.points.at(-1)!.verdict)
        for (const point of grid.slice(1, -1)) await this.#add([point])
    } else {
      const ending = await this.#add(grid)
      if (this.#isCut) return ending!
    }
    for (let step = 0; step < MOST_STEPS && !this.#isStopped(); step++) {
      const next = this.#nextPoint()
      if (next !== null) await this.#add([next])
      else if (!(await this.#confirmOne())) break
    }
    if (this.#execution.stop?.requested) return { stopped: 'interrupted', cutAt: null }
    const isSimulated = this.points.some(({ runner, v }) => runner.tallies.has(v))
    return { stopped: this.#isStopped() ? 'limit' : isSimulated ? 'count' : 'decided', cutAt: null }
  }

  #isStopped(): boolean {
    return this.#isCut || this.#execution.stop?.requested === true || this.#execution.isLate?.() === true
  }

  /** Neighbours whose verdicts differ. */
  #turns(): [Point, Point][] {
    return this.points.slice(1).flatMap((high, i): [Point, Point][] => {
      const low = this.points[i]
      return low.verdict === high.verdict ? [] : [[low, high]]
    })
  }

  #nextPoint(): PointOfRange<VariantRun> | null {
    const numbers = this.#design.axes[0].numbers!
    for (const [low, high] of this.#turns()) {
      const undecided = this.#undecidedAt(low, high)
      const near = (undecided[0] ?? low).number || high.number
      const tolerance = TOLERANCE * Math.min(near, numbers.at(-1)! - numbers[0])
      const width = undecided.length === 0 ? 0 : undecided.at(-1)!.number - undecided[0].number
      // The limit is likely among the undecided points, so each side may be a tolerance away from the furthest of them.
      const allowed = Math.max(tolerance - width, tolerance / 2, width)
      if (high.number - low.number <= allowed) continue
      // Undecided points are near the limit, so the next one stays near them.
      const reach = undecided.length === 0 ? Infinity : 1.5 * allowed
      const isAbove = low.verdict === 'unknown'
      const middle = isAbove
        ? this.#range.between(low.number, Math.min(high.number, low.number + reach))
        : this.#range.between(Math.max(low.number, high.number - reach), high.number)
      if (middle !== null && middle.number > low.number && middle.number < high.number) return middle
    }
    return null
  }

  /** The undecided points in a row that end at one of these neighbours. */
  #undecidedAt(low: Point, high: Point): Point[] {
    const isDecided = ({ verdict }: Point): boolean => verdict !== 'unknown'
    const { points } = this
    if (!isDecided(low)) {
      const below = points.slice(0, points.indexOf(high))
      return below.slice(below.findLastIndex(isDecided) + 1)
    }
    const above = points.slice(points.indexOf(high))
    return above.some(isDecided) ? above.slice(0, above.findIndex(isDecided)) : above
  }

  /** Gives a second look to a side of the limit that has had only a few trials; false if there is none. */
  async #confirmOne(): Promise<boolean> {
    const { firstTrials } = this.#range
    const point = this.#turns()
      .flat()
      .find(({ runner, v, verdict }) => verdict !== 'unknown' && runner.tallies.get(v)?.trials === firstTrials)
    if (point === undefined || firstTrials === this.#design.trials) return false
    await this.#using(point.runner, () => this.#settle(point, Math.min(2 * firstTrials, this.#design.trials!)))
    return true
  }

  async #add(added: readonly PointOfRange<VariantRun>[]): Promise<ComparisonEnd | null> {
    const isFirst = this.points.length === 0
    if (!isFirst && this.#isStopped()) return null
    const { firstTrials } = this.#range
    const runs = added.map(one => one.variant)
    const runner = new ComparisonRunner({ ...this.#design, runs }, { ...this.#execution, ...this.#paceNear(added[0]) })
    try {
      return await this.#using(runner, async () => {
        const ending = await runner.fixed(firstTrials)
        this.#isCut ||= ending.cutAt !== null || ending.stopped === 'interrupted'
        for (const [v, one] of added.entries()) {
          const point: Point = { ...one, runner, v, verdict: 'unknown' }
          await this.#settle(point, firstTrials, added.length === 1)
          this.points.push(point)
        }
        this.points.sort((a, b) => a.number - b.number)
        return ending
      })
    } catch (error) {
      // The points so far are an answer.
      if (isFirst || !(error instanceof NoTrialsError)) throw error
      return null
    }
  }

  /** The events of a trial at the nearest point, which save the beginning of a trial that would estimate them. */
  #paceNear({ number }: PointOfRange<VariantRun>): RoughOptions {
    const [nearest] = this.points.toSorted((a, b) => Math.abs(a.number - number) - Math.abs(b.number - number))
    const tally = this.points.length < 2 ? undefined : nearest.runner.tallies.get(nearest.v)
    return tally === undefined ? {} : { eventsPerTrial: tally.events / tally.trials }
  }

  /** Each runner has threads of its own, so they end whenever it pauses. */
  async #using<T>(runner: ComparisonRunner, work: () => Promise<T>): Promise<T> {
    try {
      return await work()
    } finally {
      await runner.batches.close()
    }
  }

  /** Brings a point to at least so many trials, and doubles them while that may decide it. */
  async #settle(point: Point, least: number, mayGrow = true): Promise<void> {
    const { runner, v, variant } = point
    for (;;) {
      const results = await runner.targets.soFar(v)
      // What a file leaves unstated is tried after the search, so the verdict of the model itself guides it.
      point.verdict = worst(results.map(({ verdict, withdrawn = verdict }) => withdrawn))
      const tally = runner.tallies.get(v)
      if (tally === undefined || !mayGrow || isSampled(variant) || this.#isStopped()) return
      const { trials, events } = tally
      const affordable = (WORK_OF_POINT * trials) / (events * workOfEvent(variant.simulated))
      const open = results.filter(({ verdict, withdrawn = verdict }) => withdrawn === 'unknown')
      // A narrow interval that contains the threshold says that the limit is near, and so its neighbours decide.
      const isNear =
        open.length > 0 &&
        open.every(({ observed, threshold }) => observed && observed.high - observed.low <= 2 * ROUGH * threshold)
      const most = Math.min(
        this.#design.input.request.maxTrials ?? MOST_OF_POINT * this.#design.trials!,
        Math.max(affordable, isNear ? 2 * this.#range.firstTrials : this.#design.trials!),
      )
      const mayDouble = point.verdict !== 'fail' && 2 * trials <= most
      const isWanted =
        mayDouble &&
        (open.some(mayBeDecidedSoon) ||
          ((!isNear || 2 * trials <= affordable) && (await runner.targets.needTrials(v, most))))
      if (trials >= least && !isWanted) return
      this.#isCut ||= !(await runner.grow(v, isWanted ? 2 * trials : least))
    }
  }
}
