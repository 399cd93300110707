/** What formulas say about the writes that a service loses. */

import type { SolvedFigure, SolvedService } from '../../index.js'
import type { ExpectationRow, Fact } from '../document/blocks.js'
import { amountText } from '../format/data-loss.js'
import { duration } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { lossAdviceBlock } from '../run/loss-advice.js'

/** `about 1,200 a year (1,100 to 1,300)`, or the time whose writes are lost. */
function lostText({ value, low, high }: SolvedFigure, writeRate: number): string {
  if (high === 0) return 'none'
  const text = (time: number): string => (writeRate > 0 ? amountText((time * writeRate) / 1e6) : duration(time))
  const what = writeRate > 0 ? '' : 'those of '
  if (value === 0) return high === null ? 'no bound' : `${what}at most ${text(high)} a year`
  return `${what}about ${text(value)} a year (${high === null ? `at least ${text(low)}` : `${text(low)} to ${text(high)}`})`
}

/** `83% of the loss is from the promotion of stale members`; empty if they lose little. */
const staleText = ({ losses }: SolvedService): string =>
  losses === undefined || losses.stale < 0.01
    ? ''
    : `${percent(losses.stale, 1)} of the loss is from stale members that take over`

export function lossFacts(service: SolvedService): Fact[] {
  const { losses } = service
  if (losses === undefined) return []
  const { time, writeRate, guarantee } = losses
  const value = guarantee === undefined ? lostText(time, writeRate) : `none: ${guarantee}`
  return [{ label: 'lost writes', value, ...(staleText(service) !== '' && { aside: staleText(service) }) }]
}

/** What stands under a target on losses that is not met. */
export const explainLosses = (service: SolvedService): Pick<ExpectationRow, 'lines' | 'blocks'> => ({
  lines: [staleText(service)].filter(Boolean),
  blocks: [service.lossAdvice !== undefined && lossAdviceBlock(service.lossAdvice)],
})
