import { productOf } from './failover-owners.js'
import { keepsData } from './keeps-log.js'
import { type PresetName, presetFaults } from './preset-faults.js'
import type { Service } from './services.js'

/**
 * Whether the writes of a service wait for the disks of its members. Only `stateful: false` says that they do not. A
 * preset follows the recordings of its product. Without those, it stores nothing or a stall leaves its targets open.
 */
export function needsDisks(service: Service): boolean {
  if (service.readsOf !== undefined || service.members.length === 0) return false
  const product = productOf(service)
  if (product !== null) return presetFaults[product.name as PresetName]['disk-stall'] === 'recorded'
  return keepsData(service) || service.stateful !== false
}
