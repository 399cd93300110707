import { nearly } from '../../base/numerics/index.js'
import type { Change, SolvedService } from '../../results/index.js'
import { isEstimate, isLargeSystem, runningCost } from '../model/index.js'
import { hasOnlyRange, judgedBounds, leavesCausesOut, solvedFailoversPerYear } from './bounded.js'
import { candidatesFor } from './changes.js'
import type { LazyChanges, SolvedDesign } from './design.js'
import { withFailovers } from './instructions.js'
import type { Search, SolvedChange } from './search.js'

/** Maximum number of changes in a plan. */
const MOST_STEPS = 6

/** Single changes, the best first, and a plan for the next nine: the best change, then the best after it. */
export function improvements(
  start: SolvedDesign,
  s: number,
  search: Search,
): Pick<SolvedService, 'changes' | 'nextNine' | 'changesTruncated'> {
  if (start.unavailability === 0) return { changes: [], nextNine: { target: 0, reached: true, steps: [] } }
  const target = nextNineAbove(start.unavailability)
  if (search.isExhausted())
    return { changes: [], nextNine: { target, reached: false, steps: [] }, changesTruncated: true }
  const isLarge = isLargeSystem(start.model.scenario)
  const first = search.helpful(start, candidatesFor(start, s), { share: isLarge ? 1 / 2 : 2 / 3 })
  const steps: SolvedChange[] = []
  let last = start
  for (let [best] = first; best !== undefined;) {
    steps.push(best)
    last = best.solved
    if (last.unavailability <= target || steps.length === MOST_STEPS) break
    const before = last.unavailability
    const isWorth = ({ mostGain }: LazyChanges, found: readonly SolvedChange[]): boolean =>
      found.every(({ solved }) => mostGain >= (before - solved.unavailability) * (1 - 1e-6))
    ;[best] = search.helpful(last, candidatesFor(last, s), { share: isLarge ? 1 / 10 : 1 / 2, isWorth })
  }
  const hadOnlyRange = hasOnlyRange(start, s)
  const changeOf = (change: SolvedChange): Change => describedChange(change, s, hadOnlyRange)
  return {
    changes: byGainPerCost(first, start, changeOf),
    nextNine: { target, reached: last.unavailability <= target, steps: steps.map(changeOf) },
    ...(search.truncated && { changesTruncated: true }),
  }
}

function describedChange(change: SolvedChange, s: number, hadOnlyRange: boolean): Change {
  const { what, names, assumes, solved } = change
  return {
    what,
    instruction: withFailovers(change, n => solvedFailoversPerYear(solved, n)),
    names,
    ...(change.kind === 'up' && { lowersFailureRate: true }),
    unavailability: solved.unavailability,
    ...(isEstimate(solved.model, solved.topEvent) && { isEstimate: true }),
    ...((hadOnlyRange || leavesCausesOut(solved, s)) && { wideBounds: judgedBounds(solved, s) }),
    ...(assumes && { assumes }),
  }
}

/** With prices, changes of nodes and domains come first. The price of a faster repair or a longer life is not known. */
function byGainPerCost(
  all: readonly SolvedChange[],
  { model, unavailability: total }: SolvedDesign,
  changeOf: (change: SolvedChange) => Change,
): Change[] {
  const before = runningCost(model)
  const changes = all.map((change): Change => {
    const after =
      before === null || !['members', 'domains'].includes(change.kind) ? null : runningCost(change.solved.model)
    if (before === null || after === null) return changeOf(change)
    return { ...changeOf(change), cost: { amount: after.running - before.running, currency: before.currency } }
  })
  const importance = ({ cost, unavailability }: Change): number => {
    if (cost === undefined) return 0
    return cost.amount <= 0 ? Number.MAX_VALUE : nearly((total - unavailability) / cost.amount)
  }
  return changes.sort((a, b) => importance(b) - importance(a))
}

/** The unavailability of the next whole nine: 1e-4 for 99.95 %, and 1e-5 for 99.99 %. */
export function nextNineAbove(unavailability: number): number {
  let nines = 0
  while (nines < 300 && powerOfTenth(nines) >= unavailability) nines++
  return powerOfTenth(nines)
}

/** Parsed from a decimal, so that the result is the nearest double. */
const powerOfTenth = (nines: number): number => Number(`1e-${nines}`)
