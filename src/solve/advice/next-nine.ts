import { byText, nearly } from '../../base/numerics/index.js'
import type { Change, NextNine } from '../../results/index.js'
import { AnalysisLimitError } from '../bdd/index.js'
import { leftOutOf, Model, runningCost } from '../model/index.js'
import { candidatesFor } from './changes.js'
import type { CandidateChange, TunedScenario } from './design.js'

/** Maximum number of changes in a plan. */
const MOST_STEPS = 6
/** Changes with a smaller share of the unavailability are not listed. */
const LEAST_GAIN = 1e-3

/** Single changes, the best first, and a plan for the next nine: the best change, then the best after it. */
export function improvements(start: TunedScenario, model: Model, s: number): { changes: Change[]; nextNine: NextNine } {
  const total = model.total(s)
  const target = nextNineAbove(total)
  if (total === 0) return { changes: [], nextNine: { target: 0, reached: true, steps: [] } }
  const first = ranked(start, model, s)
  const steps: Change[] = []
  let before = total
  for (let found = first; found.length > 0 && steps.length < MOST_STEPS && before > target; ) {
    const [{ what, design, unavailability }] = found
    before = unavailability
    steps.push({ what, unavailability })
    if (before > target) found = ranked(design, new Model(design.scenario, design.tuning), s)
  }
  const changes = byGainPerCost(first, start, model, total)
  return { changes, nextNine: { target, reached: before <= target, steps } }
}

/** With prices, changes of nodes and domains come first. The price of a faster repair or a longer life is not known. */
function byGainPerCost(all: readonly Ranked[], start: TunedScenario, model: Model, total: number): Change[] {
  const before = runningCost(model)
  const changes = all.map(({ what, unavailability, design }): Change => {
    const after = before === null || design.scenario === start.scenario ? null : runningCost(new Model(design.scenario))
    if (before === null || after === null) return { what, unavailability }
    return { what, unavailability, cost: { amount: after.running - before.running, currency: before.currency } }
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

interface Ranked extends CandidateChange {
  readonly unavailability: number
}

function ranked(design: TunedScenario, model: Model, s: number): Ranked[] {
  const topEvent = model.ask(model.structure.serviceDown(s))
  const before = model.total(s, topEvent)
  const leftOut = leftOutOf(model, s, topEvent)
  const all = candidatesFor(model, design, s, topEvent.components).flatMap((candidate): Ranked[] => {
    const { scenario, tuning } = candidate.design
    const changed = new Model(scenario, tuning)
    try {
      // Other times may separate components that struck together.
      const isSame = scenario === model.scenario && model.periodic.size < 2
      const asked = isSame ? topEvent : changed.ask(changed.structure.serviceDown(s))
      const unavailability = changed.total(s, asked)
      if (before - unavailability <= LEAST_GAIN * before) return []
      // A change does not count as a gain if it only removes causes from the figures.
      return leftOutOf(changed, s, asked).every(reason => leftOut.includes(reason))
        ? [{ ...candidate, unavailability }]
        : []
    } catch (error) {
      // One more replica may make a diagram too large.
      if (error instanceof AnalysisLimitError) return []
      throw error
    }
  })
  return all.sort((a, b) => nearly(a.unavailability) - nearly(b.unavailability) || byText(a.what, b.what))
}
