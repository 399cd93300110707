/** Manifests seldom show who calls whom, and a service without its dependencies looks excellent. */
import { isTool } from '../products/roles.js'
import type { PlacedGap } from './not-modelled.js'
import { type JoinedService, reachedFrom, unitsOf } from './service.js'
import { entriesOf } from './targets.js'

/** Beside fewer other services, one may well stand alone. */
const SOME = 2
/** Among this many, an entry usually reaches more than this share of them. Both figures are heuristics. */
const MANY = 8
const FEW = 0.25

const ADVICE = 'write what it needs under `depends-on`, or import traces too'

/** The services of which there is reason to think that they make calls which the files do not show. */
export function findMissingCalls(all: readonly JoinedService[]): PlacedGap[] {
  const services = all.filter(service => !unitsOf(service).every(isTool))
  // A database calls no other service.
  const applications = services.filter(({ product }) => product === undefined)
  const entries = entriesOf(all).filter(service => applications.includes(service))
  const unused = unusedStoresOf(services).map(({ name }) => `\`${name}\``)
  return applications.flatMap(service => {
    const { name, place } = service
    const others = services.length - 1
    const needed = reachedFrom(service).size - 1
    const gap = (text: string): PlacedGap[] => [{ place, text: `${text}; ${ADVICE}`, services: [name] }]
    if (unused.length > 0) return gap(`no file shows who calls ${unused.join(', ')}, and \`${name}\` may do so`)
    const isLone = needed === 0 ? others >= SOME : others >= MANY && needed < FEW * others
    if (!isLone || !entries.includes(service)) return []
    return gap(`\`${name}\` depends on ${needed === 0 ? 'none' : `only ${needed}`} of the ${others} other services`)
  })
}

/** Servers of one product count together, because clients do not name its controllers or replicas. */
function unusedStoresOf(services: readonly JoinedService[]): JoinedService[] {
  const called = new Set(services.flatMap(({ dependencies }) => [...dependencies.keys()]))
  const stores = services.filter(({ product }) => product !== undefined)
  return [...Map.groupBy(stores, ({ product }) => product!.servers[0].product).values()].flatMap(same =>
    same.some(store => called.has(store)) ? [] : same,
  )
}
