/** What stands beside the metric of a variant. It comes from the result that `run` would have for its trials. */
import { sum } from '../../base/numerics/index.js'
import type { ComparedVariant, Estimate, PhaseTimes, ServiceResult } from '../../results/index.js'
import { type Measure, type Scenario, writeRateOf } from '../../scenario/index.js'
import { compile } from '../cluster/index.js'
import { type StudyTrials, serviceResult, whyNoLoss, worstOutageIn } from '../study/index.js'
import { causesByTrials } from './causes.js'
import type { ComparisonDesign } from './design.js'
import { LEVEL } from './ranking.js'
import type { VariantRun } from './variant-run.js'

type Figures = Pick<ComparedVariant, 'data' | 'causes' | 'downtimeByMonth' | 'waiting' | 'phases' | 'worstOutage'>

/**
 * @param study its trials and side runs; null without trials
 * @param estimateOf the figure that the result has for a measure; null for one that was not measured
 * @param isTraced whether the trial with the longest outage runs again
 */
export function figuresOf(
  { availability, lostWrites, blamed, seed }: ComparisonDesign,
  run: VariantRun,
  study: StudyTrials | null,
  estimateOf: (measure: Measure) => Estimate | null,
  isTraced: boolean,
): Figures {
  const known = new Map<number, ServiceResult>()
  const resultOf = (measure: Measure | null): ServiceResult | null => {
    const s = run.simulated.services.findIndex(({ id }) => id === measure?.subject)
    if (study === null || s < 0 || measure?.metric === 'request-availability') return null
    return known.get(s) ?? known.set(s, serviceResult(study, s, LEVEL)).get(s)!
  }
  const main = resultOf(availability)
  const phases = main && phaseSharesOf(main.forcing ?? main)
  const { crew = 0, spare = 0 } = phases ?? {}
  const longest = isTraced && main?.outages.longest
  const causes = run.solvedCauses ?? (blamed && study && causesByTrials(study, blamed, resultOf(blamed)))
  return {
    ...(lostWrites && dataOf(run.simulated, lostWrites.subject, resultOf(lostWrites), estimateOf(lostWrites))),
    ...(causes && { causes }),
    downtimeByMonth: main?.downtimeByMonth ?? [],
    ...(crew + spare > 0 && { waiting: { crew, spare } }),
    ...(phases && { phases }),
    ...(longest && worstOutageIn(run.simulated, { ...longest, seed, service: main.id })),
  }
}

function phaseSharesOf({ phases }: Pick<ServiceResult, 'phases'>): PhaseTimes | null {
  const whole = sum(Object.values(phases))
  const shares = Object.entries(phases).map(([phase, time]) => [phase, time / whole])
  return whole > 0 ? (Object.fromEntries(shares) as PhaseTimes) : null
}

function dataOf(
  scenario: Scenario,
  service: string,
  result: ServiceResult | null,
  lost: Estimate | null,
): Pick<ComparedVariant, 'data'> {
  const s = scenario.services.findIndex(({ id }) => id === service)
  const { backup, replication } = scenario.services[s] ?? {}
  const data = backup ?? replication
  if (data === undefined) return {}
  const lostWrites = writeRateOf(data) > 0 ? lost : null
  const rpo = (result?.durability?.restores ?? result?.replication)?.rpo ?? null
  const guarantee = backup || lostWrites?.value || rpo?.max ? null : whyNoLoss(compile(scenario), s)
  return { data: { service, horizon: scenario.horizon, lostWrites, rpo, ...(guarantee !== null && { guarantee }) } }
}
