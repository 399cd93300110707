import type { RunResult, SampledService, SampledTrafficResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted, grouped, threeDigits } from '../format/numbers.js'
import { percent, shareText } from '../format/percent-text.js'

/** Number of states and changes printed in text. The JSON has all of them. */
const MOST_SHOWN = 4

/** How request figures were obtained, where not all requests were simulated. */
export function sampledFacts({ sampled }: RunResult): Fact[] {
  if (sampled === undefined) return []
  // Earlier versions stored some results without states and changes.
  if (sampled.services.length === 0 && sampled.windows !== undefined)
    return [methodFact(sampled), windowsFact(sampled.windows), ...sampled.workloads.map(failures)]
  return [methodFact(sampled), ...sampled.workloads.map(variance), ...sampled.services.flatMap(parts)]
}

function methodFact({ simulated, represented, fine }: SampledTrafficResult): Fact {
  const value = `sampled: ${counted(simulated, 'request')} simulated, which stand for ${grouped(Math.round(represented))}`
  return { label: 'method', value: fine ? value : `${value}; less precise than asked` }
}

function windowsFact({ steady, changes, simulatedChanges }: NonNullable<SampledTrafficResult['windows']>): Fact {
  const value = `${grouped(steady)} in steady state, and around ${grouped(simulatedChanges)} of ${counted(changes, 'change')}`
  return { label: 'windows', value }
}

type Workload = SampledTrafficResult['workloads'][number]

const failures = ({ id, settled, changes }: Workload): Fact => ({
  label: id,
  value:
    settled + changes <= 0
      ? 'no request failed'
      : `${percent(settled, settled + changes)} of the failures are in steady state, ${percent(changes, settled + changes)} after changes`,
})

function variance(workload: Workload): Fact {
  const of = workload.variance
  const shares = `variance: trials ${percent(of.trials, 1)}, steady state ${percent(of.settled, 1)}, changes ${percent(of.changes, 1)}`
  return { ...failures(workload), aside: shares }
}

function parts({ id, measures, classes, changes, configurations, transients }: SampledService): Fact[] {
  const value = `${counted(measures, 'state')} · ${counted(changes, 'change')} of ${counted(classes, 'kind')}`
  return [
    { label: id, value },
    ...configurations.slice(0, MOST_SHOWN).map(({ label, rates, time, share, unsettled, precise }): Fact => {
      const state = unsettled === '' ? `${shareText(share)} fail` : `does not settle: ${unsettled}`
      const coarse = precise || unsettled !== '' ? '' : ', less precise than asked'
      return {
        label: 'steady state',
        value: `${label} at ${load(rates)}, ${percent(time, 1)} of time: ${state}${coarse}`,
      }
    }),
    ...transients.slice(0, MOST_SHOWN).map(({ label, rates, changes: many, simulations, each, stayed, cut }): Fact => {
      const odd = [
        ...(stayed > 0 ? [`${stayed} had not recovered at their end`] : []),
        ...(cut > 0 ? [`${cut} cut short`] : []),
      ]
      const remark = odd.length === 0 ? '' : ` (${odd.join(', ')})`
      const value = `${label} at ${load(rates)}, ${counted(many, 'time')}: ${amount(each)} requests fail each time, by ${counted(simulations, 'simulation')}${remark}`
      return { label: 'change', value }
    }),
  ]
}

/** Three significant digits, with separators. */
const amount = (x: number): string => (x < 1000 ? threeDigits(x) : grouped(Number(x.toPrecision(3))))

const load = (rates: readonly number[]): string => rates.map(rate => `${amount(rate)}/s`).join(' and ')
