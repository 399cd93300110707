/** The alerts that a pager leaves out can only add pages. Those may be false, or come sooner than the simulated ones. */
import { isAbout } from '../../results/index.js'
import { linesToWrite, type Measure, type Pager, pageWaitsOf, type Scenario } from '../../scenario/index.js'

/** Why the real alerts may give another figure, and on which side. */
interface LeftOutAlerts {
  readonly why: string
  readonly product: 'worse' | 'better'
}

/** @param behind the services that the metric depends on */
export function limitsOfLeftOutAlerts(
  scenario: Scenario,
  measure: Measure,
  behind: readonly number[],
): LeftOutAlerts[] {
  return (scenario.pagers ?? []).flatMap((pager, p): LeftOutAlerts[] => {
    if (pager.leftOut.length === 0) return []
    const why = describe(scenario, pager)
    if (isAbout(measure.metric, 'detector'))
      return measure.subject === pager.id ? [{ why, product: measure.metric === 'detection' ? 'better' : 'worse' }] : []
    const isAwaited = behind.includes(pager.service) && pageWaitsOf(scenario).some(({ page }) => page.pager === p)
    return isAwaited ? [{ why, product: 'better' }] : []
  })
}

function describe(scenario: Scenario, { id, leftOut, config }: Pager): string {
  const used = new Set(config.rules.flatMap(({ kind, name }) => (kind === 'alert' ? [name] : [])))
  const line = { path: ['detectors', id, 'prometheus', 'page'], value: `[${[...used].join(', ')}]` }
  const others = leftOut.length > 1 ? ' and others' : ''
  return `${id} leaves out the alert ${leftOut[0].name}${others}, which may page too; ${linesToWrite(scenario, line)} to judge the rest alone`
}
