import { say, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import { formatRounded } from '../../base/units/index.js'
import type { Root } from '../language/root.js'
import type { FailureWarning } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'

/** Maximum mean number of false alarms of one `warning` and node in a trial. */
const mostAlarms = 1_000_000

/** Each `warning` in a file, with its group of nodes. */
export function writtenWarnings({ nodes }: Root): (Located<FailureWarning> & { readonly group: string })[] {
  return nodes.flatMap(({ name: group, value }) =>
    [value, ...value.failures.map(mode => mode.value)].flatMap(({ warning }) =>
      warning === null ? [] : [{ ...warning, group }],
    ),
  )
}

/** Reports warnings that cannot be simulated. */
export function checkWarnings(root: Root, reading: Reading): void {
  for (const { value, place } of writtenWarnings(root)) {
    const lead = mean(value.lead)
    if (!(lead >= 1 && lead < Infinity)) {
      report(reading, 'S107', place, say`${'lead'} must have a finite mean above zero`, {
        help: [words('write how long before the failure the warning comes, such as `lead: 10m`')],
      })
    }
    if (root.horizon.value > mostAlarms * (value.falseEvery ?? Infinity)) {
      const least = formatRounded(root.horizon.value / mostAlarms)
      report(reading, 'S280', place, words('a node would have more than a million false alarms in a trial'), {
        help: [say`write a ${'false-every'} above ${words(least)}, or a shorter ${'horizon'}`],
      })
    }
  }
}
