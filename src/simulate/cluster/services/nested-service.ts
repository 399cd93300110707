import { isProtocol, type Service } from '../../../scenario/index.js'
import { type ChargeSets, kOfN } from '../../tallies/index.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { Conditions, OwnCondition } from './charges.js'
import { standbyCondition } from './nested-standby.js'

/** Returns the condition of a service whose members are services. Their conditions are up to date. */
export function nestedCondition(world: World, s: ServiceIndex, service: Service): OwnCondition {
  if (service.standby !== undefined) return standbyCondition(world, s, service.standby)
  const sets = quorumOfServices(world.state.services, service)
  return { up: sets.length === 0, sets }
}

/** Returns the causes for which too few of the services in `of` are up. */
export function quorumOfServices(services: Conditions, { id, of = [], redundancy }: Service): ChargeSets {
  if (isProtocol(redundancy)) throw new Error(`service ${id} is not a k-of-n service`)
  return kOfN(
    redundancy.needs,
    of.map(member => services[member].charges),
  )
}
