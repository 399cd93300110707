import { say, words } from '../../base/diagnostics/index.js'
import type { BuiltInBody } from '../language/protocols.js'
import type { ServiceEntry } from '../language/services.js'
import type { StandbyKeys } from '../language/standby.js'
import type { Service } from '../scenario.js'
import { nodesByMember, servicesWithin } from '../services/standby.js'
import { type Reading, report } from '../shape/reading.js'
import type { NameIndex } from './context.js'

/** A lifetime divided by a lower speed could overflow. */
const COLD = 1e-15

export const keysOf = ({ settings }: BuiltInBody): StandbyKeys => settings as unknown as StandbyKeys

/** The fields of a service for `dormancy` and `manual`. Values that change nothing leave them absent. */
export function standbyFieldsOf(
  body: BuiltInBody | null,
  { crewOf }: NameIndex,
  reading: Reading,
): Pick<Service, 'dormancy' | 'manual'> {
  if (body === null) return {}
  checkElection(body, reading)
  const { dormancy, fails, manual, crew } = keysOf(body)
  const manualFailover = manual && { fails: fails?.value ?? 1, time: manual.value, ...crewOf(crew) }
  return {
    ...(dormancy !== null && dormancy.value < 1 && { dormancy: dormancy.value < COLD ? 0 : dormancy.value }),
    ...(manualFailover !== null && manualFailover.fails > 0 && { manual: manualFailover }),
  }
}

function checkElection({ settings: { elect, failback } }: BuiltInBody, reading: Reading): void {
  if (elect === null || elect.value === 'order' || failback?.value !== true) return
  const message = say`${'failback'} returns to the first member, and ${`elect: ${elect.value}`} prefers none`
  report(reading, 'S296', failback.place, message, { help: [words('remove `failback`, or write `elect: order`')] })
}

/** Reports a node whose speed of ageing two standbys would decide, unless one of them is inside the other. */
export function checkDormancy(
  entries: readonly ServiceEntry[],
  services: readonly Service[],
  nodeIds: readonly string[],
  reading: Reading,
): void {
  const standbysOf = new Map<number, number[]>()
  const contains = (outer: number, inner: number): boolean => servicesWithin(services, outer).includes(inner)
  for (const [s, { id, dormancy }] of services.entries()) {
    if (dormancy === undefined) continue
    for (const n of new Set(nodesByMember(services, s).flat())) {
      const earlier = standbysOf.get(n) ?? []
      standbysOf.set(n, [...earlier, s])
      const other = earlier.find(o => !contains(o, s) && !contains(s, o))
      if (other === undefined) continue
      const message = say`${nodeIds[n]} would age by its role in both ${services[other].id} and ${id}`
      report(reading, 'S295', keysOf(entries[s].value.standby!).dormancy!.place, message, {
        help: [words('keep `dormancy` in one of them, or give each its own nodes')],
      })
      break
    }
  }
}
