import { sum } from '../../base/numerics/index.js'
import { type ComparedRequests, type Estimate, isAbout, needsRequests } from '../../results/index.js'
import type { Measure, Scenario } from '../../scenario/index.js'
import { BatchRunner, type StudyTrials, trialCount } from '../study/index.js'
import { shortHorizon } from './balancer-traffic.js'
import { balancerOf, differ, pathOf } from './changes.js'
import { failuresOf, latencyOf } from './measures.js'
import { observerOf } from './observing.js'
import { isMeasured, type VariantRun } from './variant-run.js'

/** The columns of the table that compares balancers. */
export type RequestMeasures = Readonly<Record<'failed' | 'p50' | 'p99' | 'imbalance', Measure>>

/** Null unless the deciding metric is one of requests. The imbalance is that of the service whose balancer varies. */
export function requestMeasuresOf(
  scenarios: readonly Scenario[],
  by: Measure,
  service: string | undefined,
): RequestMeasures | null {
  const [first] = scenarios
  const isOfService = isAbout(by.metric, 'balance')
  const load = first.workloads.find(one =>
    isOfService
      ? one.caller === undefined && pathOf(first, one).some(({ id }) => id === by.subject)
      : one.id === by.subject,
  )
  if (!needsRequests(by) || load === undefined) return null
  const balancer = (id: string) => (scenario: Scenario) =>
    scenario.services.filter(one => one.id === id).map(balancerOf)
  const path = pathOf(first, load).map(({ id }) => id)
  const subject = isOfService ? by.subject : (service ?? path.find(id => differ(scenarios, balancer(id))) ?? path[0])
  return {
    failed: failuresOf(load.id),
    p50: latencyOf(load.id, 0.5),
    p99: latencyOf(load.id, 0.99),
    imbalance: { metric: 'imbalance', subject, quantile: 0 },
  }
}

/** The figures of each variant; empty without any. */
export function requestFiguresOf(
  requests: RequestMeasures | null,
  runs: readonly VariantRun[],
  studies: readonly (StudyTrials | null)[],
  estimatesOf: (measure: Measure) => readonly (Estimate | null)[],
): ComparedRequests[] {
  if (requests === null) return []
  const [failed, p50, p99, imbalance] = [requests.failed, requests.p50, requests.p99, requests.imbalance].map(
    measure => (runs.every(run => isMeasured(run, measure)) ? estimatesOf(measure) : runs.map(() => null)),
  )
  const names = { workload: requests.failed.subject, service: requests.imbalance.subject }
  return runs.map((_, v) => ({
    ...names,
    failed: failed[v],
    p50: p50[v],
    p99: p99[v],
    imbalance: imbalance[v],
    ...keysOf(studies[v], names.service),
  }))
}

function keysOf(study: StudyTrials | null, service: string): Pick<ComparedRequests, 'keys'> {
  const s = study?.plan.scenario.services.findIndex(({ id, cache }) => id === service && cache !== undefined) ?? -1
  if (study === null || s < 0) return {}
  const members = study.trials.flatMap(({ services }) => services[s].attempts?.members ?? [])
  const mean = (count: 'hits' | 'misses' | 'moved'): number =>
    sum(members.map(member => member[count] ?? 0)) / trialCount(study.trials)
  const lookUps = mean('hits') + mean('misses')
  return lookUps > 0 ? { keys: { lookUps, hits: mean('hits'), moved: mean('moved') } } : {}
}

const SHORT_TRIALS = 4

/** Sampled traffic does not tell members apart. So `--balancers` takes the imbalance from short trials with every request. */
export async function measureImbalance(run: VariantRun, imbalance: Measure, seed: string): Promise<void> {
  if (!isMeasured(run, imbalance)) return
  const { traffic: _, ...whole } = run.simulated
  const batches = new BatchRunner([{ ...whole, horizon: shortHorizon(whole) }], { seed, workers: 1 })
  const evidence = run.evidence(imbalance)
  const observe = observerOf(batches.plans.of(0).plan, imbalance)
  try {
    await batches.run([{ variant: 0, first: 1, count: SHORT_TRIALS }].values(), SHORT_TRIALS, (_, trials) => {
      evidence.observations = trials.map(observe)
    })
  } finally {
    await batches.close()
  }
}
