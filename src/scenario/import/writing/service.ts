import type { OutputEntry } from '../entry.js'
import type { ImportPlace } from '../place.js'
import type { ProductService } from '../products/product.js'
import type { ImportedPool, ImportedUnit } from '../system.js'
import type { ImportedMember } from './members.js'

export interface JoinedService {
  readonly name: string
  readonly place: ImportPlace
  readonly members: readonly ImportedMember[]
  readonly pool?: ImportedPool
  /** The settings of the pool's servers, by member. */
  readonly servers: readonly OutputEntry[]
  /** A node that stands for the pool's `unusedServer`. */
  readonly unusedNode?: string
  readonly dependencies: Map<JoinedService, OutputEntry>
  readonly product?: ProductService
  /** A service for each member, because one that counts its members has the pods of one workload. */
  readonly parts?: readonly string[]
  /** Of a managed service or one that the files lack, which has no members: what it is. */
  readonly provider?: string
  /** Units that only the protocol names. */
  readonly joined?: readonly ImportedUnit[]
}

export const unitsOf = ({ members }: Pick<JoinedService, 'members'>): ImportedUnit[] => [
  ...new Set(members.flatMap(({ unit }) => unit ?? [])),
]

export const allUnitsOf = (service: JoinedService): ImportedUnit[] => [...unitsOf(service), ...(service.joined ?? [])]

export const sizeOf = ({ members }: Pick<JoinedService, 'members'>): number =>
  members.reduce((sum, { size }) => sum + size, 0)

/** The service, and all that it depends on. */
export function reachedFrom(service: JoinedService): Set<JoinedService> {
  const reached = new Set([service])
  for (const one of reached) for (const next of one.dependencies.keys()) reached.add(next)
  return reached
}
