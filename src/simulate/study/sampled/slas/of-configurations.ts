/** Months and minutes where configurations and changes are simulated apart from the trials. */
import { sum } from '../../../../base/numerics/index.js'
import { longestRequest } from '../../../../scenario/index.js'
import type { TrialSummary } from '../../../tallies/index.js'
import type { SampledClass } from '../allocation.js'
import type { ServiceTraffic } from '../measures-of-traffic.js'
import { sampling } from '../settled.js'
import type { BaseScenario } from '../staged.js'
import { loadStepsOf } from './drawn-trial.js'
import { countedWorkloads, type Piece, type WorkloadSample } from './sampled-counts.js'

/** A mean needs few simulations of a change, but months and minutes depend on how single changes differ. */
const SIMULATIONS = 512
/** They may take this multiple of the requests of one configuration. */
const BUDGET = 2

/** The simulations that each class needs, in proportion to its number of changes, and at most one for each change. */
export function simulationsForMonths(
  { scenario, plan }: BaseScenario,
  all: readonly SampledClass[],
): Map<SampledClass, number> {
  const services = countedWorkloads(plan).map(w => scenario.workloads[w].service)
  const classes = all.filter(c => services.includes(c.of.service))
  const changes = sum(classes.map(c => c.of.count))
  const cost = sum(classes.map(c => c.of.count * c.cost))
  const share = Math.min(1, SIMULATIONS / changes, (BUDGET * sampling(scenario).requests) / cost)
  return new Map(classes.map(c => [c, Math.ceil(share * c.of.count)]))
}

export function sampleOfConfigurations(
  { scenario }: BaseScenario,
  trials: readonly TrialSummary[],
  sample: { readonly services: readonly ServiceTraffic[]; readonly classes: readonly SampledClass[] },
  w: number,
): WorkloadSample {
  const traffic = sample.services.find(({ load }) => load.workloads.includes(w))!
  const part = traffic.load.workloads.indexOf(w)
  const lead = longestRequest(scenario.workloads[w])
  const changes = new Map(trials.map(({ trial }) => [trial, [] as { start: number; last: string; piece: Piece }[]]))
  const pools = sample.classes
    .filter(c => c.traffic === traffic)
    .map(({ of, outcomes, last }) => {
      const pool = { changes: of.count, records: outcomes.map(({ records }) => records![part]!) }
      const simulated = new Map(
        of.kept.slice(0, outcomes.length).map(({ trial, start }, i) => [`${trial} ${start}`, i]),
      )
      for (const { trial, start } of of.starts) {
        const piece = { pool, own: simulated.get(`${trial} ${start}`) ?? -1, skip: Math.max(0, lead - start) }
        changes.get(trial)!.push({ start, last, piece })
      }
      return pool
    })
  const piecesOf = ({ trial, exposures }: TrialSummary): Piece[] => {
    const { configurations, places } = exposures!.find(({ service }) => service === traffic.service)!
    let configuration = traffic.canonical(configurations[places[0]])
    const pieces: Piece[] = []
    for (const { start, last, piece } of changes.get(trial)!.sort((a, b) => a.start - b.start)) {
      pieces.push({ configuration, until: start - lead }, piece)
      configuration = traffic.canonical(last)
    }
    return [...pieces, { configuration, until: scenario.horizon }]
  }
  const steps = loadStepsOf(scenario, traffic.load, w)
  return {
    steps,
    pools,
    trials: trials.map(piecesOf),
    settled(configuration, load) {
      const found = traffic.measureOf(configuration, steps.bands[load])?.parts[part]
      return found && { ...found, requests: found.summary.requests, failed: Math.round(found.summary.failed) }
    },
  }
}
