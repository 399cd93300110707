import { placeholders } from '../../../base/diagnostics/index.js'
import { entry, guess, listOf, type OutputEntry, quoted, unlessEmpty } from '../entry.js'
import { figures } from '../figures.js'
import { MANAGED_AVAILABILITY } from '../managed-services.js'
import { mongos } from '../products/mongodb.js'
import { LARGEST_GROUP, type ProductServer, protocolOf } from '../products/product.js'
import type { ImportedPool, System } from '../system.js'
import type { JoinedSystem } from './join.js'
import { machinesOf } from './machines.js'
import { ABSENT } from './providers.js'
import { callsOf, concurrencyIn } from './requests.js'
import { allUnitsOf, type JoinedService, sizeOf, unitsOf } from './service.js'
import { detachTools, entriesOf } from './targets.js'
import type { TracedDraft } from './traced.js'
import { signOfCluster } from './unknown-cluster.js'

/** The time of a study grows with the number of servers that get requests. */
const MOST_SERVERS_WITH_REQUESTS = 12

const hasPods = (service: JoinedService): boolean => unitsOf(service).some(({ section }) => section !== 'nodes')

/** The keys of the scenario. */
export function scenarioOf(
  joined: JoinedSystem,
  system: System,
  traced: TracedDraft | null,
  faults: readonly OutputEntry[],
): OutputEntry[] {
  const { members } = joined
  const entries = entriesOf(joined.services)
  detachTools(joined.services, entries)
  // Without a target, a report leads with the first service.
  const services = [...new Set([...entries, ...joined.services])]
  const updates = updatesOf(joined)
  const names = [...services.map(({ name }) => name), ...(traced?.services.map(({ key }) => key) ?? [])]
  const subjects = traced?.routes.map(({ key }) => key) ?? entries.map(({ name }) => name)
  return [
    entry('version', 1),
    entry('name', quoted(names.length === 1 ? names[0] : `${names[0]} and ${names.length - 1} more`)),
    entry('horizon', '1y'),
    entry('trials', trialsFor(system, services), undefined, 'more trials narrow the intervals'),
    ...machinesOf(members, traced?.nodes ?? []),
    entry('services', [
      ...(traced?.routes ?? []),
      ...services.flatMap(service => [serviceOf(joined, system, service, traced !== null), ...partsOf(service)]),
      ...(traced?.services ?? []),
    ]),
    ...unlessEmpty('faults', faults),
    ...(updates.length === 0
      ? []
      : [{ ...guess('operations', updates, 'how often you update'), off: updates.every(({ off }) => off) }]),
    ...trafficOf(services, system),
    {
      ...guess(
        'expect',
        subjects.map(name => entry('-', `availability(${name}) >= 99.9%`)),
        'your targets',
      ),
      // Manifests only suggest which service users call.
      off: traced === null,
    },
  ]
}

/** The same scenario for requests that cannot be sampled. Each is simulated then, so the horizon must be short. */
export function withoutSampling(entries: readonly OutputEntry[]): OutputEntry[] {
  const changed = [
    entry('horizon', '1h', undefined, 'short, because each request is simulated'),
    entry('traffic', 'full', undefined, 'these sticky sessions cannot be sampled'),
  ]
  return entries.map(one => changed.find(({ key }) => key === one.key) ?? one)
}

/** Many replicas fail often, and protocols send many messages. Both are slow to simulate, so they get fewer trials. */
function trialsFor({ units }: System, services: readonly JoinedService[]): number {
  if (units.length === 0 && services.length === 0) return 200
  // A lone server fails about once a year, and an interval needs 30 failures.
  if (units.length === 0 && services.every(service => sizeOf(service) === 1)) return 40
  const isLarge = units.reduce((sum, { replicas }) => sum + replicas, 0) > 30
  return isLarge || services.some(({ product }) => product?.rule !== undefined) ? 5 : 20
}

/** @param hasTraces if so, the routes say who calls whom */
function serviceOf(joined: JoinedSystem, system: System, service: JoinedService, hasTraces: boolean): OutputEntry {
  const { name, place, members, pool, dependencies, product, parts, provider, unusedNode } = service
  if (provider !== undefined)
    return entry(name, [provider === ABSENT ? figures.provider : MANAGED_AVAILABILITY], place, provider)
  const needed = [...dependencies.values()]
  const settings = [
    parts === undefined
      ? entry(
          'on',
          listOf([
            ...(product?.on ?? members.map(member => member.name)),
            ...(unusedNode === undefined ? [] : [unusedNode]),
          ]),
        )
      : entry('of', listOf(parts)),
    ...markStateful(service),
    ...needsOf(joined, service),
    ...unlessEmpty('depends-on', needed).map(one => ({ ...one, off: needed.every(({ off }) => off) })),
    ...(hasTraces ? [] : callsOf(service)),
    ...(parts !== undefined || (hasTraces && pool === undefined) ? [] : concurrencyIn(service)),
    ...(pool === undefined ? [] : [...askErrorStatus(pool), balancerOf(system, service, pool)]),
  ]
  return entry(name, settings, place, sizeOf(service) > 1 ? product?.note : undefined)
}

/** Every known product stores data, except the router of MongoDB. Of other programs, only a volume tells. */
function markStateful(service: JoinedService): OutputEntry[] {
  const { product } = service
  if (product !== undefined) return product.servers[0].product === mongos ? [] : [entry('stateful', 'true')]
  const volume = unitsOf(service).find(({ dataVolume }) => dataVolume !== undefined)?.dataVolume
  const why = 'it writes to a persistent volume; write `false` if a new replica can serve without that data'
  return volume === undefined ? [] : [entry('stateful', 'true', volume, why)]
}

const hasOnlySingles = ({ members }: JoinedService): boolean => members.every(({ size }) => size === 1)

/** Each part may lose as many members as the whole. */
function partsOf(service: JoinedService): OutputEntry[] {
  const { members, parts = [], product } = service
  const { value = 'any' } = product?.needs ?? {}
  return parts.map((part, i) => {
    const { name, size } = members[i]
    const needs = /^\d+$/.test(String(value)) ? Math.max(1, size - sizeOf(service) + Number(value)) : value
    return entry(part, [entry('on', quoted(name)), ...(size === 1 ? [] : [entry('needs', needs)])])
  })
}

function needsOf(joined: JoinedSystem, service: JoinedService): readonly OutputEntry[] {
  const { product, parts, pool } = service
  if (service.unusedNode !== undefined) return [entry('needs', 'all', undefined, 'a server that is `down` is no spare')]
  if (sizeOf(service) === 1) return []
  if (product?.rule !== undefined) return withControllers(product.rule, product.controllers, joined.services)
  if (parts !== undefined && !hasOnlySingles(service))
    return [guess('needs', 'all', 'failures in several are not added up')]
  const standby = pool?.standby
  if (standby !== undefined) {
    if (!hasPods(service) && sizeOf(service) <= LARGEST_GROUP) return [standby]
    return [guess('needs', 'any', 'only a primary seems to pass the check, but failovers are left out', standby.place)]
  }
  if (product?.needs !== undefined) return [product.needs]
  const sign = product === undefined ? signOfCluster(service, joined.members) : null
  if (sign === null) return [guess('needs', 'any', `how many of ${sizeOf(service)} must be up`)]
  return [
    guess(
      'needs',
      'majority',
      `${sign}. Do they need a quorum (majority), does each have data of its own (all), or can one serve alone (any)?`,
    ),
  ]
}

/** Services get their names after the products have made their rules. */
function withControllers(
  rule: readonly OutputEntry[],
  [controller]: readonly ProductServer[] = [],
  services: readonly JoinedService[],
): readonly OutputEntry[] {
  const quorum = services.find(({ product }) => product?.servers.includes(controller))
  if (quorum === undefined) return rule
  const [{ key, value }] = rule[0].value as readonly OutputEntry[]
  return [protocolOf(key, [...(value as readonly OutputEntry[]), entry('controllers', quoted(quorum.name))])]
}

/** The files of a proxy say which statuses it retries, but not which one the application answers. */
function askErrorStatus({ policy }: ImportedPool): OutputEntry[] {
  const retriesStatuses = policy.some(
    ({ key, value }) => ['next-on', 'retry-on'].includes(key) && /\d/.test(String(value)),
  )
  return retriesStatuses ? [guess('error-status', 503, 'what a member answers when it fails')] : []
}

function balancerOf(
  system: System,
  service: JoinedService,
  { product, policy, balancer, standby, place }: ImportedPool,
): OutputEntry {
  const hasPrimary = (standby ?? service.product?.rule) !== undefined
  const reasons: Record<string, string | false> = {
    'health-check': hasPods(service) && 'checks of pods by a proxy are not modelled; readiness decides',
    sticky: hasPrimary && 'its users are not kept with a server, because the primary takes all requests',
  }
  for (const why of balancer.flatMap(({ key }) => reasons[key] || [])) system.omit(place, why, [place])
  const kept = balancer.filter(({ key }) => !reasons[key])
  return entry('balancer', [entry('policy', [entry(product, [...policy, entry('servers', service.servers)])]), ...kept])
}

/** An update of each unit a week, or of a data store a month, on different working days and at different hours. */
function updatesOf({ members, services }: JoinedSystem): OutputEntry[] {
  return [...members.groups].flatMap(([unit, { name }], i) => {
    if (unit.update === undefined) return []
    const home = services.find(service => allUnitsOf(service).includes(unit))!
    const when = [
      entry('at', `${24 * (i % 5) + 9 + (Math.floor(i / 5) % 8)}h`),
      entry('every', home.product === undefined ? '7d' : '730h'),
    ]
    const updateOf = (...settings: OutputEntry[]): OutputEntry[] => {
      const off = home.product?.handsOver && home.product.rule !== undefined
      const note = off ? 'left out, because the model lacks the hand-over at a stop' : undefined
      return [{ ...entry(`update-${name}`, [...when, ...settings], undefined, note), off }]
    }
    if (unit.section !== 'nodes') return updateOf(entry('rollout', quoted(name)))
    const drain =
      home.pool === undefined
        ? entry('drain', true, undefined, 'Swarm stops routing to a container first')
        : guess('drain', 'false', 'true if you tell the proxy first')
    const restart = entry('restart', [entry('members', quoted(name)), ...unit.update, drain])
    return updateOf(entry('service', quoted(home.name)), restart)
  })
}

/** Requests for the pools, because a balancer has no effect without them. Those that would be slow are comments. */
function trafficOf(services: readonly JoinedService[], system: System): OutputEntry[] {
  const canSample = system.units.every(({ section, update }) => section === 'nodes' && update === undefined)
  let room = canSample ? MOST_SERVERS_WITH_REQUESTS : 0
  const workloads = services.flatMap((service): OutputEntry[] => {
    const { name, pool } = service
    if (pool === undefined) return []
    const off = sizeOf(service) > room
    if (off) system.omit(pool.place, 'the balancer has no effect until its workload is uncommented', [pool.place])
    else room -= sizeOf(service)
    const settings = [
      entry('to', quoted(name)),
      // Under a low rate, most of the simulated events would be health checks.
      guess('arrivals', pool.balancer.some(({ key }) => key === 'health-check') ? '20/s' : '1/s'),
      guess('service', '{ exponential: 20ms }', 'the work of a request'),
      pool.timeout.value === '0s' ? guess('timeout', '30s', 'in place of 0', pool.timeout.place) : pool.timeout,
      guess('deadline', placeholders['PART-deadline'].value, placeholders['PART-deadline'].about),
    ]
    return [
      {
        ...entry(
          `to-${name}`,
          settings,
          undefined,
          off && canSample ? 'left out to keep the first run short' : undefined,
        ),
        off,
      },
    ]
  })
  if (workloads.length === 0) return []
  const off = workloads.every(one => one.off)
  if (!canSample) return [{ ...entry('workload', workloads, undefined, 'needs a horizon of hours'), off }]
  return [
    { ...entry('workload', workloads), off },
    {
      ...entry('traffic', [
        entry('sampled', [entry('floor', '0.01%', undefined, 'lower is more precise, and slower')]),
      ]),
      off,
    },
  ]
}
