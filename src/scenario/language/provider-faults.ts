/** A provider is a service without nodes, and a fault that fails all its requests. */
import { say } from '../../base/diagnostics/index.js'
import { exponential, mean } from '../../base/distributions/index.js'
import { DEFAULT_OUTAGE, providerFaultId } from '../services/providers.js'
import { type Reading, report } from '../shape/reading.js'
import { treeOf } from '../text/tree.js'
import { faults } from './faults.js'
import type { ServiceEntry } from './services.js'

interface WithFaults {
  readonly services: readonly ServiceEntry[]
  readonly faults: ReturnType<typeof faults.read>
}

/** The file with the outages of its providers, which follow its own faults. */
export function withProviderFaults<File extends WithFaults>(root: File, reading: Reading): File {
  const outages = root.services.flatMap(({ name, namePlace, value: { availability, mttr } }) => {
    if (availability === null || availability.value === Infinity) return []
    const any = { mtbf: '1y', for: '1h', errors: { service: name, share: '100%' } }
    const [{ value }] = faults.read(treeOf({ outage: any }, availability.place), reading)
    const length = mttr ?? exponential(DEFAULT_OUTAGE)
    const up = mean(length) * availability.value
    if (up >= 1 && up < Infinity)
      return [{ name: providerFaultId(name), namePlace, value: { ...value, mtbf: exponential(up), for: length } }]
    report(reading, 'S107', availability.place, say`the outages of ${name} need a finite mean length above zero`, {
      help: [say`write their usual length, such as ${'mttr: 30m'}`],
    })
    return []
  })
  if (outages.length === 0) return root
  const whole = { ...root, faults: [...root.faults, ...outages] }
  if (reading.broken.has(root)) reading.broken.add(whole)
  return whole
}
