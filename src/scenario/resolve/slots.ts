import { say } from '../../base/diagnostics/index.js'
import type { ServiceEntry } from '../language/services.js'
import type { Service } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import { type Machines, settingsByNode } from './balancer.js'

/**
 * Resolves `concurrency`. A map must cover all members, because one slot by default would decide the result in silence.
 *
 * @param own the members that `on` names. Those that a preset adds to them take no requests.
 */
export function slotFieldsOf(
  { name, namePlace, value: { concurrency } }: ServiceEntry,
  { own, members }: { readonly own: readonly number[]; readonly members: readonly number[] },
  machines: Machines,
  reading: Reading,
): Pick<Service, 'concurrency' | 'slots'> {
  if (typeof concurrency === 'number') return { concurrency }
  const stated = settingsByNode(concurrency, new Set(members), machines, reading)
  const missing = own.find(n => !stated.has(n))
  if (missing !== undefined) {
    const { id, group } = machines.nodes[missing]
    const place = concurrency[0]?.namePlace ?? namePlace
    report(reading, 'S297', place, say`${'concurrency'} of ${name} has no number for ${id}`, {
      help: [say`add one, such as ${`${group}: 4`}`],
    })
  }
  const fewest = stated.size === 0 ? 1 : Math.min(...stated.values())
  const slots = members.map(n => stated.get(n) ?? fewest)
  return slots.every(count => count === fewest) ? { concurrency: fewest } : { concurrency: fewest, slots }
}
