import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { type CostTrial, CostTrials, type Stopped } from './cost-trials.js'
import type { ObservedProtocol } from './observed.js'

export interface PairedDesign {
  readonly scenario: Scenario
  readonly service: number
  /** The faulty protocol, then the correct one if it is known. */
  readonly protocols: readonly ObservedProtocol[]
  /** Writes a second; 0 for none. */
  readonly rate: number
  readonly mayShorten: boolean
  /** Where the first trial stopped, if trials were shortened because of it. */
  readonly pilot?: Stopped
}

export interface Sample {
  readonly kind: 'sample'
  /** The design after its adjustments. */
  readonly design: PairedDesign
  readonly runner: CostTrials
  /** For each protocol, the same trials. */
  readonly trials: readonly (readonly CostTrial[])[]
}

/** An interval needs some trials. A first trial that takes more than its share of the work is too long. */
const fewestTrials = 4
/** Shortened trials last this share of the time that the first one reached. */
const shortening = 1 / 4
/** The trial that crosses the budget may finish within this multiple. Dropping it would favour quiet trials. */
const overrun = 2
/** A shortened trial must last this many times as long as the effect of its start. */
const leastCycles = 30

/** Runs the same trials with each protocol until `budget` events are spent. The first trial may adjust the design. */
export function pairedSample(design: PairedDesign, budget: number, spentBefore = 0): Sample | Stopped {
  const { scenario, service, protocols, rate, mayShorten } = design
  const runners = protocols.map(
    (one, p) => new CostTrials(scenario, service, one, p === 0 ? 'protocol' : 'reference', rate),
  )
  const trials = runners.map((): CostTrial[] => [])
  let spent = spentBefore
  for (let trial = 1; trial <= fewestTrials || spent < budget; trial++) {
    for (const [p, runner] of runners.entries()) {
      const isPilot = trial === 1 && mayShorten
      const found = runner.run(trial, isPilot ? budget / fewestTrials / runners.length : overrun * budget - spent)
      spent += runner.work
      if (found.kind === 'error') return found
      if (trial === 1 && p === 0 && runner.ignoresWrites) return pairedSample({ ...design, rate: 0 }, budget, spent)
      if (found.kind === 'unfinished') {
        if (!isPilot || found.at <= 0) return found
        const horizon = Math.ceil(found.at * shortening)
        if (!isLongEnough(runner, horizon)) return pairedSample({ ...design, mayShorten: false }, budget, spent)
        return pairedSample(
          { ...design, scenario: { ...scenario, horizon }, mayShorten: false, pilot: found },
          budget,
          spent,
        )
      }
      trials[p].push(found)
    }
  }
  return { kind: 'sample', design, runner: runners[0], trials }
}

/** Trials that start new lack repairs in progress. They also have too few faults of a source that is regular or ages. */
function isLongEnough({ plan, sources }: CostTrials, horizon: number): boolean {
  if (plan.scenario.start === 'steady') return true
  return sources.every(source => {
    const { lifetime, repair } = plan.sources[source]
    const life = lifetime === null || lifetime.kind === 'exponential' ? 0 : mean(lifetime)
    return horizon >= leastCycles * (life + sum(repair.map(({ law: distribution }) => mean(distribution))))
  })
}
