import { say } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import { formatDuration } from '../../base/units/index.js'
import { paceOf } from '../faults/fault-hours.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'

/** Reports faults that are too long for their period or their hours. The scenario must have no other errors. */
export function checkFaultLengths(root: Root, { faults }: Scenario, reading: Reading): void {
  for (const [f, fault] of faults.entries()) {
    const { id, when, duration, probability = 1, hits } = fault
    // Each victim of a shock has a length of its own, and the others are struck meanwhile.
    if (hits !== undefined) continue
    const { every, hours } = root.faults[f].value
    const length = formatDuration(Math.round(mean(duration)))
    if (when.kind === 'at' && when.recurs !== undefined && probability * mean(duration) >= when.recurs.every) {
      const message = say`fault ${id} lasts ${length}, but begins again every ${formatDuration(when.recurs.every)}`
      const help = [say`with ${'at'}, the period counts from start to start; without it, from the end of the fault`]
      report(reading, 'S245', every!.place, message, { help })
    } else if (!(paceOf(fault) > 0)) {
      const message = say`${hours!.value.text} has no room for so many faults ${id} of ${length}`
      report(reading, 'S245', hours!.place, message, { help: [say`write a longer ${'mtbf'}, or more hours`] })
    }
  }
}
