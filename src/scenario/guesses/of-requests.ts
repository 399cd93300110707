/** What people write for requests and balancers before they have read the manual. */
import { exp, log, normalQuantile } from '../../base/numerics/index.js'
import { parseDuration, printDuration, SECOND, YEAR } from '../../base/units/index.js'
import { flowOf, printText } from '../text/print-tree.js'
import type { Tree } from '../text/tree.js'
import { findServiceOn, type Guess, keysOf, type Lines, sectionOf, serviceOn, type Written } from './guess.js'

function readTime(tree: Tree | undefined): number | null {
  const parsed = parseDuration(tree?.kind === 'scalar' ? tree.text : '')
  return parsed.ok && parsed.value > 0 ? parsed.value : null
}

/** The lognormal distribution through the lowest and the highest percentile of `{ p50: 20ms, p95: 100ms }`. */
function fitPercentiles({ key, tree }: Written): Lines | null {
  const points = keysOf(tree)
    .flatMap(name => {
      const digits = name === 'median' ? '50' : /^p([1-9]\d(?:\.?\d{1,3})?)$/.exec(name)?.[1].replace('.', '')
      const time = readTime(sectionOf(tree, name))
      return digits === undefined || digits === '100' || time === null
        ? []
        : [{ z: normalQuantile(Number(`0.${digits}`)), time }]
    })
    .sort((a, b) => a.z - b.z)
  if (key === 'lognormal' || points.length === 0) return null
  const low = points[0]
  const high = points.at(-1)!
  if (low.time >= high.time || low.z === high.z)
    return { instead: `${key}: { lognormal: { median: 12ms, p99: 180ms } }`, note: 'with your own two percentiles' }
  const sigma = log(high.time / low.time) / (high.z - low.z)
  const [median, p99] = [0.5, 0.99].map(normalQuantile).map(z => {
    const fitted = Math.round(Number((low.time * exp(sigma * (z - low.z))).toPrecision(2)))
    return printDuration(points.find(point => point.z === z)?.time ?? Math.min(fitted, YEAR))
  })
  return { instead: `${key}: { lognormal: { median: ${median}, p99: ${p99} } }` }
}

/** Adds weights by node or group to the policy that a service has. */
function addWeights(root: Tree, service: string, weights: readonly (readonly [name: string, weight: string])[]): Lines {
  const balancer = sectionOf(sectionOf(sectionOf(root, 'services')!, service)!, 'balancer')
  const policy = balancer?.kind === 'map' ? sectionOf(balancer, 'policy') : balancer
  const name = policy?.kind === 'scalar' ? policy.text : (keysOf(policy)[0] ?? 'round-robin')
  const servers = weights.map(([node, weight]) => `${printText(node)}: { weight: ${weight} }`).join(', ')
  return {
    add: `services: { ${printText(service)}: { balancer: { policy: { ${name}: { servers: { ${servers} } } } } } }`,
  }
}

/** With fewer, one late heartbeat could count as a crash. */
const MISSED_HEARTBEATS = 3

/** The options of HAProxy's check, with the words of other proxies for them. */
const CHECK_OPTIONS: Readonly<Record<string, RegExp>> = {
  inter: /^(heartbeat|interval|every|period|inter)$/,
  fall: /^(failures|fall|retries|(unhealthy-|failure-)?threshold)$/,
  rise: /^(successes|rise|(healthy|success)-threshold)$/,
  timeout: /^timeout$/,
}

/** The check that `true`, `5s` or `{ interval: 5s, failures: 3 }` stands for; null if a setting would be lost. */
function translateCheck({ tree, text }: Written): string | null {
  const options = new Map<string, Tree>(tree.kind === 'map' || text === 'true' ? [] : [['inter', tree]])
  for (const key of keysOf(tree).filter(one => !/^(path|port|url)$/.test(one))) {
    const option = Object.keys(CHECK_OPTIONS).find(name => CHECK_OPTIONS[name].test(key))
    if (option === undefined) return null
    options.set(option, sectionOf(tree, key)!)
  }
  const interval = options.has('inter') ? readTime(options.get('inter')) : SECOND
  if (interval === null || interval > YEAR) return null
  const leastSilence = MISSED_HEARTBEATS * interval
  const silence = options.has('timeout') ? (readTime(options.get('timeout')) ?? 0) : leastSilence
  // Only an active check counts results, and may have a timeout below its interval.
  return options.has('fall') || options.has('rise') || silence < leastSilence
    ? `{ haproxy: { ${[...options].map(([name, value]) => `${name}: ${flowOf(value)}`).join(', ')} } }`
    : `{ heartbeat: ${printDuration(interval)}, detector: { timeout: ${printDuration(silence)} } }`
}

const hasRequests = ({ root }: Written): boolean => keysOf(root).includes('workload')

export const ofRequests: readonly Guess[] = [
  [
    /^services \S+ (latency|response-time|service)$/,
    written =>
      keysOf(written.parent).includes('on') && hasRequests(written)
        ? (fitPercentiles({ ...written, key: 'service-time' }) ?? { instead: `service-time: ${written.value}` })
        : null,
  ],
  [
    /^workload \S+ (latency|response-time|service-time)$/,
    written =>
      keysOf(written.parent).includes('service')
        ? null
        : (fitPercentiles({ ...written, key: 'service' }) ?? { instead: `service: ${written.value}` }),
  ],
  [/./, fitPercentiles],
  [
    /^services \S+ cache (ttl|expir\w*|max-age|lock|coalesc\w*|hit-rat\w*)$/,
    () => ({ note: 'keys do not expire, and each miss makes its own call; see `nines explain cache expiry`' }),
  ],
  [
    /^services \S+ calls (\S+ )*circuit-breaker$/,
    ({ text }) => (text === 'true' ? { instead: 'circuit-breaker: {}' } : null),
  ],
  [
    /^nodes \S+ weight$/,
    written => {
      const service = findServiceOn(written)
      if (service === undefined || !hasRequests(written))
        return { note: 'a weight acts only on the requests of a `workload`' }
      return addWeights(written.root, service, [[written.path[1], written.value]])
    },
  ],
  [
    /^services \S+ ((balancer )?weights?|balancer servers)$/,
    ({ root, path, tree }) =>
      tree.kind === 'map'
        ? addWeights(
            root,
            path[1],
            tree.entries.map(({ key, value }) => [key, flowOf(sectionOf(value, 'weight') ?? value)]),
          )
        : null,
  ],
  [
    /^(nodes|services|kubernetes \S+) \S+ (v?cpus?|cores|threads|pool|pool-size|max-connections)$/,
    written => {
      if (!hasRequests(written)) return null
      const note =
        '`concurrency` of a service is the number of requests that each member works on at once, 1 by default'
      if (!/^[1-9]\d*$/.test(written.text) || keysOf(written.parent).includes('concurrency')) return { note }
      const line = `concurrency: ${written.text}`
      return written.path[0] === 'services' ? { instead: line, note } : { add: serviceOn(written, line), note }
    },
  ],
  [
    /^services \S+ health-?checks?$/,
    written => {
      if (!hasRequests(written))
        return { note: 'a health check belongs to a `balancer`, and acts only on the requests of a `workload`' }
      const check = translateCheck(written) ?? written.value
      return { add: `services: { ${written.owner}: { balancer: { health-check: ${check} } } }` }
    },
  ],
  [
    /^services \S+ balancer health-?checks?$/,
    written => {
      const check = translateCheck(written)
      return check === null ? null : { instead: `health-check: ${check}` }
    },
  ],
]
