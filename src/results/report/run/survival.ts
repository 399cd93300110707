/** What a service survives, and the failovers that this costs. */
import { inSingular } from '../../../base/diagnostics/index.js'
import { formatRounded } from '../../../base/units/index.js'
import type { ServiceResult, SolvedService } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted } from '../format/numbers.js'

type Service = ServiceResult | SolvedService

const MOST_NAMED = 2

/** The mean length of its failovers; undefined if it had none. */
const failoverLength = (service: Service | undefined): number | undefined =>
  service && ('total' in service ? service.failover?.length : service.failoverSteps?.whole.mean)

/** `the loss of any one zone, or of any 2 nodes, but is down during a failover of orders (about 46m)` */
export function survivalFacts({ survives = [], survivesAfter }: Service, all: readonly Service[]): Fact[] {
  if (survives.length === 0) return []
  const parts = survives.map(
    ({ kind, count }) => `any ${count === 1 ? `one ${inSingular(kind)}` : counted(count, kind)}`,
  )
  // A result of an earlier version does not say which services the failovers are of.
  const price =
    survivesAfter === undefined
      ? all.some(one => failoverLength(one) !== undefined) && 'may be down during a failover'
      : survivesAfter.length > 0 && `is down during a failover of ${failoversText(survivesAfter, all)}`
  const value = `the loss of ${parts.join(', or of ')}${price ? `, but ${price}` : ''}`
  return [{ kind: 'survives', label: 'survives', value }]
}

/** The longest come first. */
function failoversText(ids: readonly string[], all: readonly Service[]): string {
  const lengths = new Map(all.map(service => [service.id, failoverLength(service)]))
  const named = ids
    .map(id => ({ id, length: lengths.get(id) }))
    .sort((a, b) => (b.length ?? 0) - (a.length ?? 0))
    .slice(0, MOST_NAMED)
    .map(({ id, length }) => (length === undefined ? id : `${id} (about ${formatRounded(length)})`))
  const rest = ids.length - named.length
  return rest === 0 ? named.join(' or ') : `${named.join(', ')} or ${counted(rest, 'other service')}`
}
