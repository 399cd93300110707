/** Names of routes. Paths and span names may hold values of a request, so only what is known to be safe is kept. */
import { masked } from './common-words.js'
import { FEW_TIMES, rareAmongMany } from './rare-values.js'

const WORD = /^[a-z][a-z_-]{0,23}$/i
const VERSION = /^v\d{1,2}$/i
/** Such as `oauth2`. An id can look the same, so it stays only if many requests have it. */
const WORD_WITH_DIGITS = /^(?=.*[a-z])(?:[a-z_-]*\d){1,3}[a-z_-]*$/i
const LONGEST_WORD_WITH_DIGITS = 12
/** A number, or a text with four digits or more. */
const ID = /^\d+$|^(\D*\d){4}/
const PREFIX = /^(api|rest|public|internal|v\d{1,2})$/i
const PARAMETER = /^(?::\w{1,24}|\{\w{1,24}(?::.*)?\}|<(?:\w+:)?\w{1,24}>|\[\w{1,24}\]|\*)$/
const PEOPLE = /^(u|people|(user|customer|member|profile|account|author|tenant|org|team)s?)$/i
/** `shop.Checkout/PlaceOrder`. The capital tells the service of an RPC from a host with a path, as in `example.com/alice`. */
export const RPC_NAME = /^(?:grpc\.|\/)?((?:\w+\.)+[A-Z]\w*)\/(\w+)$/
const METHOD = /^(?:HTTP )?(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)\b/i

/** The segments of the path of a URL or of a target. */
const segmentsOf = (url: string): string[] =>
  url
    .replace(/[?#;].*/s, '')
    .replace(/^(?:\w+:\/\/)?[^/]*/, '')
    .split('/')
    .filter(segment => segment !== '')

const isKnownWord = (segment: string): boolean => WORD.test(segment) || VERSION.test(segment) || PARAMETER.test(segment)

const wordOrStar = (segment: string): string =>
  isKnownWord(segment) || (segment.length <= LONGEST_WORD_WITH_DIGITS && WORD_WITH_DIGITS.test(segment)) ? segment : '*'

/** A template has no values by the conventions, but some instrumentations write the path in its place. */
export function routeOfTemplate(template: string): string {
  const segments = segmentsOf(`/${template}`).map(wordOrStar)
  const mayNameUser = (i: number): boolean => PEOPLE.test(segments[i - 1] ?? '') && !PARAMETER.test(segments[i])
  return `/${segments.map((segment, i) => (mayNameUser(i) ? masked(segment) : segment)).join('/')}`
}

/** The same text for `/orders/:id` and `http://shop/orders/7`. */
export const withoutIds = (url: string): string =>
  segmentsOf(url.includes('://') ? url : `/${url}`)
    .map(segment => (PARAMETER.test(segment) || ID.test(segment) ? '*' : segment))
    .join('/')

/** Any segment after the first word may be a value, such as the name in `/api/users/alice`. */
export function routeOfPath(url: string): string {
  const segments = segmentsOf(url)
  const first = segments.findIndex(segment => !PREFIX.test(segment))
  if (first < 0) return `/${segments.join('/')}`
  return `/${[...segments.slice(0, first), wordOrStar(segments[first])].join('/')}`
}

/** The method of HTTP that a text begins with, or nothing. */
export const methodIn = (text: string): string => METHOD.exec(text)?.[1].toUpperCase() ?? ''

/** `PlaceOrder` for the RPC `shop.Checkout/PlaceOrder`; of any other name, the words that it begins with. */
export function routeOfName(name: string): string {
  const method = RPC_NAME.exec(name)?.[2] ?? ''
  if (/^[a-z]{1,40}$/i.test(method)) return method
  const rest = name.replace(METHOD, '').trim()
  if (rest.includes('/')) return routeOfPath(rest.slice(rest.indexOf('/')))
  // No word of a mail address is kept.
  const words = rest
    .split(' ')
    .filter(word => !/@|%40/.test(word))
    .join(' ')
    .split(/[\s.:]+/)
    .slice(0, 2)
  return WORD.test(words[0]) ? words.filter(word => WORD.test(word)).join(' ') : ''
}

/**
 * The routes of the requests of one service, with `*` for each word that seems to be a value, such as a user's name.
 * @param traces the number of traces in the files
 */
export function foldedRoutes(routes: readonly string[], traces: number): Map<string, string> {
  const distinct = [...Map.groupBy(routes, route => route)].map(([route, same]) => {
    const method = route.slice(0, methodIn(route).length)
    // Each word keeps the slash or the blank before it.
    const words = route.slice(method.length).split(/(?=[ /])/)
    return { route, method, words, count: same.length }
  })
  let longer = distinct
  for (let place = 0; longer.length > 0; place++) {
    for (const siblings of Map.groupBy(longer, ({ words }) => words.slice(0, place).join('')).values()) {
      const counts = new Map<string, number>()
      for (const { words, count } of siblings) counts.set(words[place], count + (counts.get(words[place]) ?? 0))
      const rare = rareAmongMany(counts, traces)
      for (const { words } of siblings) {
        const word = words[place]
        const mayBeId = /\d/.test(word) && counts.get(word)! <= FEW_TIMES && !isKnownWord(word.slice(1))
        if (rare.has(word) || mayBeId) words[place] = word.replace(/[^ /]+/, '*')
      }
    }
    longer = longer.filter(({ words }) => words.length > place + 1)
  }
  return new Map(distinct.map(({ route, method, words }) => [route, method + words.join('')]))
}

/** A route that was taken from a path or the name of a span, without the words that may name a user. */
export function maskedRoute(route: string): string {
  const method = route.slice(0, methodIn(route).length)
  return method + masked(route.slice(method.length))
}

/** These words name a probe wherever they stand. */
const PROBE = /(?:^|[ /])_?(healthz|healthcheck|readyz|readiness|livez|liveness|actuator)(?:$|\/)/i
/** Users ask for these too, as in `/api/live/:id` or `/teams/:id/metrics`, so they count only as the whole path. */
const PLAIN_PROBE =
  /^(?:(?:GET|HEAD) )?(?:\/(?:api|internal|management|q|v\d+|\*))*\/?_?(health(?=$|\/)|(?:ready|live|ping|metrics|favicon)$)/i
/** The RPCs of health checks and of the export of telemetry. */
const TOOLING = /^(?:grpc\.)?(health|reflection)\.v1|^(opentelemetry)\./
const PREFLIGHT_OR_STREAM = /^(OPTIONS\b|Watch$)|^\w*(Stream)$/

/** The word that marks a probe, a scrape, a stream or the preflight of a browser; null for a request of a user. */
export function probeWordOf(route: string, operation: string): string | null {
  const match =
    PREFLIGHT_OR_STREAM.exec(route) ?? PROBE.exec(route) ?? PLAIN_PROBE.exec(route) ?? TOOLING.exec(operation)
  return match && (match[1] ?? match[2])
}
