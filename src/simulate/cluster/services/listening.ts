import type { Listening } from '../../../algorithms/protocols/index.js'
import { isProtocol, type Service } from '../../../scenario/index.js'
import { configOf, protocolOf } from './protocols.js'

/**
 * Returns the timers with which a service's protocol detects silence, or null when the protocol does not declare them.
 */
export function listeningOf(service: Service): Listening | null {
  if (!isProtocol(service.redundancy)) return null
  return protocolOf(service).listening?.(configOf(service)) ?? null
}
