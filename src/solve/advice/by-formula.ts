import { sum } from '../../base/numerics/index.js'
import type { ReadDraft, Scenario } from '../../scenario/index.js'
import { causesOf, failoversByTrigger, isEstimate, leftOutOf, noTuning } from '../model/index.js'
import { judgedBounds, leavesCausesOut, rangeIfWide, solvedFailoversPerYear } from './bounded.js'
import { type ChangeKind, isStructural, placesOf, type SolvedDesign } from './design.js'
import type { Blame } from './remedies.js'
import { REREAD, type Search } from './search.js'
import { type DowntimeTarget, downtimeTarget } from './targets.js'
import type { Judge, Judged } from './to-target.js'

/** Where bounds are loose, the steps end when this multiple of the estimate meets the target. */
const MARGIN = 1.25

interface Solved extends Judged {
  readonly solved: SolvedDesign
}

/** Judges changes by the formulas for service `s`. */
export class FormulaJudge implements Judge<Solved> {
  readonly #s: number
  readonly #target: DowntimeTarget
  readonly #search: Search
  readonly #work: number
  readonly #hadOnlyRange: boolean

  /** @param hadOnlyRange whether formulas have only a range for the unchanged design */
  constructor(s: number, target: DowntimeTarget, search: Search, hadOnlyRange: boolean) {
    this.#hadOnlyRange = hadOnlyRange
    this.#s = s
    this.#target = target
    this.#search = search
    this.#work = search.left
  }

  get spent(): number {
    return 1 - this.#search.left / this.#work
  }

  countRead(scenario: Scenario): void {
    this.#search.countReads(scenario, REREAD)
  }

  figuresOf(read: ReadDraft, solved: SolvedDesign): Solved {
    const { unavailability } = solved
    const bounds = judgedBounds(solved, this.#s)
    const high = bounds.high < 1 ? bounds.high : null
    const isLoose = hasLooseBounds(solved, this.#s)
    // A loose bound would ask for steps that the service does not need.
    const cautious = isLoose ? Math.min(high ?? 1, MARGIN * unavailability) : (high ?? unavailability)
    const meets = high !== null && this.#target.isMetBy(high)
    const isEnough = this.#target.isMetBy(cautious)
    return {
      ...read,
      solved,
      unavailability,
      meets,
      isEnough,
      bound: bounds.high,
      ...(isLoose && { isEstimate: true }),
      ...rangeIfWide(bounds, this.#hadOnlyRange || leavesCausesOut(solved, this.#s)),
      failoversPerYear: n => solvedFailoversPerYear(solved, n),
    }
  }

  judge(read: ReadDraft, { solved: from }: Solved, kind: ChangeKind): Solved | null {
    // A restart also takes a failure away from its crew.
    const isSame = !isStructural(kind) && kind !== 'canary' && kind !== 'restart'
    const solved = this.#search.solve({ ...read, tuning: noTuning }, from.model, isSame ? from.topEvent : undefined)
    if (solved === null) return null
    // A change does not count as a gain if it only removes causes from the figures.
    const before = leftOutOf(from.model, this.#s, from.topEvent)
    const hides = leftOutOf(solved.model, this.#s, solved.topEvent).some(reason => !before.includes(reason))
    const gainsAnyway = (): boolean => judgedBounds(solved, this.#s).high < from.unavailability
    return hides && !gainsAnyway() ? null : this.figuresOf(read, solved)
  }

  /** Only a change of the structure can harm. True if there is no work left to find out. */
  harms({ solved: after }: Solved, { solved: before }: Solved): boolean {
    const now = after.design.scenario
    const then = before.design.scenario
    const changed = now.services.map((_, n) => placesOf(now, n) !== placesOf(then, n))
    // A further node may keep a crew busy that others need.
    const sharesQueues = after.model.hasDependence && changed.includes(true)
    return then.services.some((_, other) => {
      const target = other === this.#s ? null : downtimeTarget(then, other)
      if (target === null || !(sharesQueues || after.model.needed(other).some(n => changed[n]))) return false
      const downIn = ({ model }: SolvedDesign): number | null => {
        const topEvent = this.#search.isExhausted() ? null : this.#search.ask(model, other)
        return topEvent && model.total(other, topEvent)
      }
      const down = downIn(after)
      return down === null || (!target.isMetBy(down) && down > (downIn(before) ?? 0) * (1 + 1e-3))
    })
  }
}

/** Whether the figure depends on hours, on distributions of waits, or on manual failovers. */
const hasLooseBounds = ({ model, topEvent }: SolvedDesign, s: number): boolean =>
  isEstimate(model, topEvent) ||
  model.needed(s).some(n => {
    const found = model.failover(n)
    return found !== null && 'estimate' in found && (found.estimate.manual?.unavailability ?? 0) > 0
  })

export function blamesByFormula({ model, topEvent, unavailability }: SolvedDesign, s: number): Blame[] {
  const started = failoversByTrigger(model, s)
  return causesOf(model, s, topEvent).map(({ ids, fault, planned, share }) => ({
    ids,
    fault,
    planned,
    unavailability: share * unavailability,
    inFailovers: sum(ids.map(id => started.get(id) ?? 0)),
  }))
}
