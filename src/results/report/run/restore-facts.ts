/** What a run says about the restores of a service with `backup`. */

import { type Calendar, yearLength } from '../../../base/units/index.js'
import {
  countsWrites,
  type DurabilityResult,
  type ExpectationResult,
  type LossAdvice,
  type RunResult,
  type ServiceResult,
} from '../../index.js'
import { type ExpectationRow, type Fact, factsBlock, type HeadlineLine } from '../document/blocks.js'
import { countIn } from '../format/data-loss.js'
import { quantileText } from '../format/durations.js'
import { counted, duration, grouped } from '../format/numbers.js'
import { shareCounted } from '../format/service-hours.js'
import { countPeriodIn } from './data-facts.js'
import { lossAdviceBlock } from './loss-advice.js'

type Restores = NonNullable<DurabilityResult['restores']>

function howOften(service: ServiceResult, count: number, { scenario, scripted, trials }: RunResult): string {
  if (scripted) return `${counted(count, 'restore')} in ${counted(trials.done, 'trial')}`
  const years = service.measured / shareCounted(service) / count / yearLength(scenario.calendar as Calendar)
  const rounded = (x: number): string => grouped(Number(x.toPrecision(2)))
  return years > 1.05 ? `one restore every ${rounded(years)} years` : `${rounded(1 / years)} restores a year`
}

/** `db: a restore in 10 years; median RPO 12h, RTO 4h 1m`, for the lines beside the verdict. */
export const restoreLines = (result: RunResult): HeadlineLine[] =>
  result.services.flatMap(service => {
    const { rpo, rto } = service.durability?.restores ?? {}
    if (!rpo || !rto) return []
    const times = `median RPO ${duration(rpo.p50)}, RTO ${duration(rto.p50)}`
    return [{ text: `${service.id}: ${howOften(service, rpo.count, result)}; ${times}` }]
  })

export function restoreFacts(service: ServiceResult, result: RunResult): Fact[] {
  const restores = service.durability?.restores
  if (restores === undefined) return []
  const { rpo, rto, lostWrites } = restores
  if (rpo === null || rto === null) return [{ label: 'restores', value: 'none in these trials' }]
  return [
    { label: 'restores', value: howOften(service, rpo.count, result) },
    { label: 'their RPO', value: quantileText(rpo) },
    { label: 'their RTO', value: quantileText(rto) },
    ...(lostWrites === null ? [] : [{ label: 'writes lost', value: countIn(lostWrites, countPeriodIn(result)) }]),
  ]
}

/** Whether failovers do more than restores for a target on the lost data of a service with a backup. */
export function isMostlyOfFailovers({ replication }: ServiceResult, restores: Restores, metric: string): boolean {
  if (countsWrites(metric)) return (replication?.lostWrites?.value ?? 0) > 2 * (restores.lostWrites?.value ?? 0)
  return (replication?.rpo?.p90 ?? 0) > (restores.rpo?.p90 ?? 0)
}

/** What stands under a target on the lost data of a service with a backup. */
export function explainRestores(
  restores: Restores,
  { verdict, op }: ExpectationResult,
  advice?: LossAdvice,
): Pick<ExpectationRow, 'blocks'> {
  if (verdict !== 'fail' || !op.startsWith('<') || restores.rpo === null) return {}
  return {
    blocks: [
      advice
        ? lossAdviceBlock(advice)
        : factsBlock([{ kind: 'remedy', label: 'would help', value: remedyFor(restores) }]),
    ],
  }
}

/** A restore loses half an interval on average, and all of the time until the damage is noticed. */
function remedyFor({ every, noticed }: Restores): string {
  const oftener = `Back up every ${duration(every / 2)} instead of ${duration(every)}`
  if (noticed === undefined) return `${oftener}, which halves what restores lose`
  return noticed > every / 2 ? `Notice the damage sooner: a restore loses all of those ${duration(noticed)}` : oftener
}
