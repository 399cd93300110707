import { mean as meanOf } from '../../../src/base/distributions/index.js'
import type { Note } from '../../../src/results/index.js'
import { cutsOfNeededLinks, type FailureMode, type Scenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { assumptionsOf } from '../../../src/solve/model/assumptions.js'
import { Model } from '../../../src/solve/model/index.js'
import { componentImportances } from '../../../src/solve/model/structure/importance.js'
import { meanOver } from '../../support/trials.js'

/** One figure by formula and by simulation. */
export interface Comparison {
  readonly figure: 'down' | 'degraded' | 'outages'
  readonly formula: number
  readonly simulated: number
  /** Standard errors of the simulation by which the two differ. */
  readonly z: number
  /** Of those, what lies beyond what the notes of the formula allow. */
  readonly beyond: number
  /** Whether nodes of one service boot at random after a failure that they share, so that a bound is all there is (R423). */
  readonly bounded: boolean
}

/**
 * By how much the notes allow the share of time of a service to be off: each part that stands still by a factor, and boots of
 * random length by a share of all time.
 */
export function boundOf(notes: readonly Note[], parts: number, share: number): number {
  const stated = (code: string): number =>
    Number(/at most ([\d.e+-]+) %/.exec(notes.find(note => note.code === code)?.message ?? '')?.[1] ?? 0) / 100
  return share * ((1 + stated('R422')) ** parts - 1) + stated('R423')
}

/** What `nines solve` says, without its advice, which takes most of the time. Rates are per microsecond. */
export function solved(design: Scenario) {
  const model = new Model(design)
  const { structure, components, probabilities } = model
  const services = design.services.map((_, s) => {
    const question = model.ask(structure.serviceDown(s))
    // `solve` declines the degraded time of a service that a cut keeps from a soft dependency.
    const degraded = cutsOfNeededLinks(design, s, 'soft').length > 0 ? null : structure.serviceDegraded(s)
    return {
      unavailability: question.probability(probabilities),
      degraded: degraded === null ? null : model.ask(degraded).probability(probabilities),
      rate: componentImportances(question, components, probabilities).reduce((sum, worth) => sum + worth.rate, 0),
    }
  })
  return { services, notes: assumptionsOf(model) }
}

/** With fewer outages expected in all trials, a standard error means nothing. */
const FEWEST = 30

/** The steady state of a design by formula against so many trials of it: a comparison for every figure of every service that differs. */
export function compared(design: Scenario, trials: number, horizon: number, seed: string): Comparison[] {
  const plan = compile({ ...design, start: 'steady', horizon, seed })
  const runs = Array.from({ length: trials }, (_, i) => runTrial(plan, seed, i + 1).services)
  const { notes, services } = solved(design)
  const bounded = notes.some(({ code }) => code === 'R423')
  return services.flatMap(({ unavailability, degraded, rate }, s): Comparison[] => {
    const told = services.slice(0, s).some(before => before.unavailability === unavailability)
    if (told || rate * horizon * trials < FEWEST) return []
    const relative = unavailability === 0 ? 0 : boundOf(notes, design.nodes.length, unavailability) / unavailability
    const over = (figure: Comparison['figure'], formula: number, of: (run: (typeof runs)[number]) => number) => {
      const { mean, error } = meanOver(runs.map(of))
      const off = mean - formula
      const excess = Math.sign(off) * Math.max(0, Math.abs(off) - relative * formula)
      return {
        figure,
        formula,
        simulated: mean,
        z: off === 0 ? 0 : off / error,
        beyond: excess === 0 ? 0 : excess / error,
        bounded,
      }
    }
    return [
      over('down', unavailability, run => run[s].downtime / horizon),
      ...(degraded === null || degraded * horizon * trials < FEWEST * 1e9
        ? []
        : [over('degraded', degraded, run => run[s].degraded / horizon)]),
      // An outage that is under way at the start is one of those that a trial counts.
      over('outages', rate * horizon + unavailability, run => run[s].outages),
    ]
  })
}

/** What may come together in a design, for a table. */
export const combinations: readonly (readonly [name: string, has: (design: Scenario) => boolean])[] = [
  ['boots after failures', ({ nodes }) => nodes.some(n => meanOf(n.boot) > 0 && n.failures.length > 0)],
  ['several power failures of one domain', design => design.domains.some((_, d) => powersOf(design, d) > 1)],
  ['a part that ages always beside one that does not', ({ nodes, domains }) => [...nodes, ...domains].some(mixed)],
  ['a pause beside a crash', ({ nodes }) => nodes.some(n => has(n, 'pause') && has(n, 'crash'))],
  [
    'a crash in a domain that loses power',
    design => design.nodes.some(n => has(n, 'crash') && powered(design, n.domain)),
  ],
  [
    'a fault of the file that stops nodes',
    ({ faults }) => faults.some(f => ['crash', 'power'].includes(f.effect.kind)),
  ],
]

interface Failing {
  readonly failures: readonly FailureMode[]
}

const has = ({ failures }: Failing, effect: FailureMode['effect']): boolean => failures.some(m => m.effect === effect)
const mixed = ({ failures }: Failing): boolean => new Set(failures.map(m => m.aging)).size > 1

function powersOf({ domains, faults }: Scenario, d: number): number {
  const own = domains[d].failures.filter(m => m.effect !== 'network').length
  return own + faults.filter(({ effect }) => effect.kind === 'power' && effect.domain === d).length
}

function powered(design: Scenario, d: number): boolean {
  return d >= 0 && (powersOf(design, d) > 0 || powered(design, design.domains[d].parent))
}
