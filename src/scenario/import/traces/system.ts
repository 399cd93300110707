import { chooseEnvironment } from './environments.js'
import { needsOf, type TracedNeed } from './evidence.js'
import { doubtsOf, type LeftOut, leftOutOf, type TracedDoubt } from './omissions.js'
import { type KnownParts, PartLookup, type TracedPart } from './parts.js'
import type { TraceReader } from './reader.js'
import { requestsOf, type TracedRequest } from './requests.js'
import { foldedRoutes, maskedRoute } from './route-names.js'
import { servicesOf } from './services.js'
import { sizeOfAll } from './span-node.js'
import { forestOf } from './span-tree.js'
import { mayBeFailure } from './spans.js'
import { Survey } from './survey.js'

export interface TracedRoute {
  /** Such as `GET /orders/:id`; empty if the spans name none. */
  readonly label: string
  /** Whether the label lacks words that may name a user. The route then gets a number. */
  readonly isMasked: boolean
  readonly requests: number
  /** The number of their spans. */
  readonly size: number
  /** Whether one of them is known to have succeeded. Otherwise all may have ended before some of their calls. */
  readonly hasSuccess: boolean
  /** The number of paths or names that have this label, apart from their ids. */
  readonly spellings: number
  /** The first is the service at which its requests enter. */
  readonly needs: readonly TracedNeed[]
}

/** What traces show of a system. */
export interface TracedSystem {
  readonly parts: readonly TracedPart[]
  /** The busiest first. Rare ones are left out. */
  readonly routes: readonly TracedRoute[]
  /** Of all routes. */
  readonly requests: number
  readonly size: number
  readonly failed: number
  readonly routeCount: number
  /** The spans that belong to no route. */
  readonly leftOut: readonly LeftOut[]
  /** What else may be missing or wrong, in sentences. */
  readonly doubts: readonly TracedDoubt[]
}

const MOST_ROUTES = 10

export function tracedSystemOf({ store, unread }: TraceReader, known: KnownParts): TracedSystem {
  const traces = store.traces.size
  const forest = forestOf(store, servicesOf(store))
  const environment = chooseEnvironment(forest.roots)
  const parts = new PartLookup(new Survey(environment.roots), known, environment.name, traces)
  const found = requestsOf(environment.roots, parts)
  const requests = found.requests.length > 0 ? found.requests : found.jobs
  const byRoute = [...Map.groupBy(requests, ({ to }) => to).values()]
    .flatMap(ofEntry => {
      const labels = foldedRoutes(
        ofEntry.map(({ route }) => route),
        traces,
      )
      return [...Map.groupBy(ofEntry, ({ route }) => labels.get(route)!)]
    })
    .sort((a, b) => b[1].length - a[1].length)
  return {
    parts: parts.all(),
    routes: byRoute.slice(0, MOST_ROUTES).map(([label, own]) => routeOf(label, own)),
    requests: requests.length,
    size: sizeOfAll(requests),
    failed: requests.filter(({ outcome }) => mayBeFailure(outcome)).length,
    routeCount: byRoute.length,
    leftOut: leftOutOf(forest, environment, found),
    doubts: doubtsOf(forest, found, unread),
  }
}

function routeOf(written: string, requests: readonly TracedRequest[]): TracedRoute {
  const label = requests.some(({ isRouteDeclared }) => isRouteDeclared) ? written : maskedRoute(written)
  return {
    label,
    isMasked: label !== written,
    requests: requests.length,
    size: sizeOfAll(requests),
    hasSuccess: requests.some(({ outcome }) => outcome === 'ok'),
    spellings: new Set(requests.map(({ operation }) => operation)).size,
    needs: needsOf(requests),
  }
}
