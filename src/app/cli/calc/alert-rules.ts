import { ERROR_RATIO, errorRatioOf, type Indicator, promDurationOf } from '../../../algorithms/alerts/index.js'
import { printAvailability } from '../../../base/units/index.js'
import { type BurnAlert, burnAlerts } from '../../../solve/calculator/budgets/index.js'

/** An objective that gets a group of rules. Its name needs no escapes. */
export interface RuledObjective {
  readonly name: string
  readonly allowed: number
  readonly window: number
  readonly indicator: Indicator
}

const ALERTS = { page: 'ErrorBudgetFastBurn', ticket: 'ErrorBudgetSlowBurn' } as const

const HEADER = `# Multiwindow burn-rate alerts, written by nines calc alert.
# Count requests in front of the service, for example at its load balancer.
# A service that is down reports no errors of its own.
groups:`

/** A rule file of Prometheus with the alerts of `burnAlerts`. */
export function renderAlertRules(objectives: readonly RuledObjective[]): string {
  return `${[HEADER, ...objectives.flatMap(groupOf)].join('\n')}\n`
}

const rounded = (value: number): number => Number(value.toPrecision(12))

const expr = (text: string): string[] => [
  '        expr: |',
  ...text.split('\n').map(line => `          ${line}`.trimEnd()),
]

function groupOf({ name, allowed, window, indicator }: RuledObjective): string[] {
  const alerts = burnAlerts(window)
  const windows = [...new Set(alerts.flatMap(({ long, short }) => [long, short]))].sort((a, b) => a - b)
  const recorded = (length: number): string => ERROR_RATIO + promDurationOf(length)
  const target = `${printAvailability(allowed)} over ${promDurationOf(window)}`
  const condition = ({ long, short, burn }: BurnAlert): string => {
    const above = (length: number): string =>
      `  ${recorded(length)}{slo="${name}"} > ${rounded(burn)} * ${rounded(allowed)}`
    return ['(', above(long), '  and', above(short), ')'].join('\n')
  }
  return [
    `  - name: "slo-${name}" # ${target}`,
    '    rules:',
    ...windows.flatMap(length => [
      `      - record: ${recorded(length)}`,
      ...expr(errorRatioOf(indicator, length)),
      `        labels: { slo: "${name}" }`,
    ]),
    ...Object.entries(ALERTS).flatMap(([severity, alert]) => [
      `      - alert: ${alert}`,
      ...expr(
        alerts
          .filter(one => one.severity === severity)
          .map(condition)
          .join('\nor\n'),
      ),
      `        labels: { slo: "${name}", severity: ${severity} }`,
      '        annotations:',
      `          summary: "${name} is spending its error budget (${target})"`,
    ]),
  ]
}
