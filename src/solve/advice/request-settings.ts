/** Settings that keep requests from failing while their service is up. */
import { mean } from '../../base/distributions/index.js'
import { formatRounded, MILLISECOND, printDuration, SECOND } from '../../base/units/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import {
  BUSY_SHARE,
  calledBy,
  countServing,
  type Draft,
  hasLeader,
  highestUtilization,
  printText,
  type Scenario,
  type Service,
  timeAt,
  type Workload,
} from '../../scenario/index.js'
import { namedAmong, partsText } from './instructions.js'
import { morePods } from './pod-settings.js'
import type { Setting } from './settings.js'

/** The id of the cause of requests that wait too long, or are refused, without a fault. */
export const LOAD = 'load'
/** Causes that fail single attempts by chance. */
const BY_CHANCE = ['message-loss', 'network-latency', 'service-time']

interface Cause {
  readonly ids: readonly string[]
  readonly fault?: { readonly effect: string; readonly strikes: string; readonly parts: readonly string[] }
}

/** @param struck the services whose members the cause strikes */
export function requestSettings(scenario: Scenario, w: number, cause: Cause, struck: readonly number[]): Setting[] {
  const { services, workloads, restarts = [] } = scenario
  const { service: entry } = workloads[w]
  const called = calledBy(scenario, entry)
  const { ids, fault } = cause
  const asking = (s: number): Workload[] =>
    workloads.filter((one, i) => one.service === s && (i === w || called.includes(one.caller ?? -1)))
  if (ids[0] === LOAD) {
    return busiestServices(scenario, entry).flatMap(s => [
      ...asking(s).flatMap(one => retryBudget(scenario, one)),
      ...leastConnections(services[s]),
      ...morePods(scenario, services[s], lackingMembers(scenario, s)),
      ...moreSlots(scenario, [s]),
    ])
  }
  if (BY_CHANCE.includes(ids[0])) return retry(scenario, workloads[w])
  const erring = called.filter(
    s =>
      ids[0].startsWith(`${services[s].id}/errors`) ||
      (fault?.effect === 'errors' && fault.parts[0] === services[s].id),
  )
  const balanced = struck.filter(s => called.includes(s) && countServing(services[s]) > 1 && !hasLeader(services[s]))
  // Retries only add to the load of members that cannot do the work of a lost one.
  const roomy = balanced.filter(s => lackingMembers(scenario, s, 1, BUSY_SHARE) === 0)
  const isSlowing = ['slow', 'delay'].includes(fault?.effect ?? '')
  const isHolding = isSlowing || ['pause', 'hang-process'].includes(fault?.effect ?? '')
  const held = isHolding ? struck.filter(s => called.includes(s)) : []
  // A slow answer also holds a slot of each service that waits for it.
  const waiting = called.filter(s => calledBy(scenario, s).some(callee => held.includes(callee)))
  return [
    ...restarts.filter(({ id }) => ids[0] === `operations/${id}`).flatMap(drainFirst),
    ...(isHolding && !isSlowing ? balanced : []).flatMap(s => checkWithResponse(services[s])),
    ...(isHolding ? balanced : []).flatMap(s => leastConnections(services[s])),
    ...[...erring, ...roomy].flatMap(asking).flatMap(one => retry(scenario, one)),
    // No check notices a member that is merely slow, and one that only connects notices no hang.
    ...balanced
      .filter(s => !isSlowing && !(isHolding && services[s].balancer?.check?.connectOnly))
      .flatMap(s => quickerCheck(services[s])),
    ...moreSlots(scenario, isSlowing ? waiting : waiting.filter(s => !held.includes(s))),
    ...held.flatMap(asking).flatMap(one => shorterTimeout(scenario, one)),
  ]
}

/** A setting that is the same for each of several services. `%` stands for them. */
const forEach = (name: string, text: string): Pick<Setting, 'together'> => ({
  together: { name, plurals: ['services'], instruction: parts => text.replace('%', () => parts) },
})

/** Twice the threads or connections, for all of these services in one change. */
function moreSlots(scenario: Scenario, of: readonly number[]): Setting[] {
  const all = of
    .map(s => scenario.services[s])
    .filter(({ concurrency, slots }) => concurrency > 1 && slots === undefined)
  if (all.length === 0) return []
  const names = all.map(({ id }) => id)
  const figures = all.length === 1 ? ` (${2 * all[0].concurrency} instead of ${all[0].concurrency})` : ''
  return [
    {
      kind: 'slots',
      what: `${names.join(', ')}: twice the concurrency`,
      names: namedAmong(names),
      instruction: `Double the concurrency of ${partsText(names, 'services')}${figures}`,
      assumes: 'the machines must have room for twice the threads or connections',
      edits: () =>
        all.map(({ id, concurrency }) => ({ path: ['services', id, 'concurrency'], value: `${2 * concurrency}` })),
    },
  ]
}

/** A timeout is cut to this share, but stays this many times as long as a usual answer takes. */
const SHORTER = { share: 1 / 5, leastOverAnswer: 10 }

/** An attempt that ends sooner frees the slot of its caller, or leaves time for a retry. */
function shorterTimeout(scenario: Scenario, workload: Workload): Setting[] {
  const { id, timeout, caller, retries } = workload
  const least = SHORTER.leastOverAnswer * timeAt(scenario, workload, 'answer')
  const shorter = Number(Math.max(SHORTER.share * timeout, least).toPrecision(1))
  if (!(shorter <= timeout / 2) || (caller === undefined && retries === 0)) return []
  const { text, names } = describeRequests(scenario, workload)
  return [
    {
      kind: 'patience',
      what: `${id}: a shorter timeout`,
      names,
      instruction: `Time out ${text} after ${formatRounded(shorter)} instead of ${formatRounded(timeout)}`,
      ...(caller !== undefined && forEach(names[1], `Time out the calls to % after ${formatRounded(shorter)}`)),
      edits: withKey(scenario, workload, 'timeout', printDuration(shorter)),
    },
  ]
}

function checkWithResponse({ id, balancer }: Service): Setting[] {
  if (balancer?.check?.connectOnly !== true) return []
  const text = 'Let the health check of % need a response'
  return [
    {
      kind: 'check',
      what: `${id}: a health check that needs a response`,
      names: [id],
      instruction: text.replace('%', () => id),
      ...forEach(id, text),
      edits: draft => withBalancerKey(draft, id, ['health-check', 'connect-only'], 'false'),
    },
  ]
}

/** The two busiest of the services that requests to `entry` reach, unless the second has under half the load. */
export function busiestServices(scenario: Scenario, entry: number): number[] {
  const loads = calledBy(scenario, entry).map(s => ({ s, load: highestUtilization(scenario, s) }))
  const [first, second] = loads.filter(({ load }) => load > 0).sort((a, b) => b.load - a.load)
  return [first, second].flatMap(one => (one !== undefined && one.load >= first.load / 2 ? [one.s] : []))
}

/** Up to this utilization, waits are short beside the work. */
const COMFORTABLE = 0.7

/** The members that a service needs in addition to stay below a utilization at its peak, with `lost` of them down. */
export function lackingMembers(scenario: Scenario, s: number, lost = 0, utilization = COMFORTABLE): number {
  const serving = countServing(scenario.services[s])
  const needed = Math.ceil((serving * highestUtilization(scenario, s)) / utilization) + lost
  return Math.max(lost === 0 ? 1 : 0, needed - serving)
}

/** The edit that gives a workload or a call one more key; null for a fallback. */
function withKey({ services }: Scenario, workload: Workload, key: string, value: string): Setting['edits'] {
  const { id, caller, service } = workload
  if (caller === undefined) return () => [{ path: ['workload', id, key], value }]
  const callee = printText(services[service].id)
  const calls = ['services', services[caller].id, 'calls']
  const places = services[caller].calls?.stages.map((stage, i) => stage.map((_, j) => [`${i + 1}`, `${j + 1}`])) ?? []
  // A single call or stage is written without its list.
  const paths = [[], ...places.flat().flatMap(place => [place.slice(0, 1), place])].map(place => [...calls, ...place])
  return draft => {
    for (const path of paths) {
      if (draft.textAt(path) === callee) return [{ path, value: `{ to: ${callee}, ${key}: ${value} }` }]
      if (draft.textAt([...path, 'to']) === callee) return [{ path: [...path, key], value }]
    }
    return null
  }
}

function describeRequests(
  { services }: Scenario,
  { id, caller, service }: Workload,
): { text: string; names: string[] } {
  if (caller === undefined) return { text: `the requests of ${id}`, names: [id] }
  const names = [services[caller].id, services[service].id]
  return { text: `the calls of ${names[0]} to ${names[1]}`, names }
}

function retry(scenario: Scenario, workload: Workload): Setting[] {
  const { id, retries, hedge } = workload
  if (retries > 1 || hedge !== undefined) return []
  const { text, names } = describeRequests(scenario, workload)
  return [
    {
      kind: 'retry',
      what: `${id}: one more retry`,
      names,
      instruction: `Retry ${text} ${retries === 0 ? 'once' : 'twice'}`,
      ...(workload.caller !== undefined &&
        forEach(names[1], `Retry the calls to % ${retries === 0 ? 'once' : 'twice'}`)),
      ...(retries === 0 && { assumes: 'a request that is retried must be safe to repeat' }),
      edits: withKey(scenario, workload, 'retries', `${retries + 1}`),
    },
  ]
}

function retryBudget(scenario: Scenario, workload: Workload): Setting[] {
  if (workload.retries === 0 || workload.retryBudget !== undefined) return []
  const { text, names } = describeRequests(scenario, workload)
  return [
    {
      kind: 'retry',
      what: `${workload.id}: a retry budget`,
      names,
      instruction: `Limit the retries of ${text} (retry-budget 10%)`,
      edits: withKey(scenario, workload, 'retry-budget', '10%'),
    },
  ]
}

/** A `balancer` that is written as its policy alone keeps that. */
function withBalancerKey(draft: Draft, id: string, inner: readonly string[], value: string): ScenarioEdit[] {
  const path = ['services', id, 'balancer']
  const written = draft.textAt(path)
  const policy = written === null || written.startsWith('{') ? [] : [{ path, value: `{ policy: ${written} }` }]
  return [...policy, { path: [...path, ...inner], value }]
}

function leastConnections({ id, balancer, members, cache }: Service): Setting[] {
  const config = balancer?.config ?? { policy: 'round-robin' }
  const isBlind =
    'policy' in config && ['round-robin', 'random'].includes(config.policy) && config.weights === undefined
  if (!isBlind || members.length < 2 || cache !== undefined) return []
  return [
    {
      kind: 'policy',
      what: `${id}: least connections`,
      names: [id],
      instruction: `Balance ${id} by least-connections`,
      ...forEach(id, 'Balance % by least-connections'),
      edits: draft => withBalancerKey(draft, id, ['policy'], 'least-connections'),
    },
  ]
}

/** The key of the time between the checks of each product, and the shortest that advice gives it. ALB takes no less. */
const INTERVALS: Readonly<Record<string, readonly [key: string, least: number]>> = {
  haproxy: ['inter', 500 * MILLISECOND],
  envoy: ['interval', 500 * MILLISECOND],
  kubernetes: ['period', SECOND],
  'aws-alb': ['interval', 5 * SECOND],
}
/** Checks become this many times as frequent. */
const QUICKER = 4
const HEARTBEATS = { period: 500 * MILLISECOND, timeout: 1750 * MILLISECOND }

function quickerCheck({ id, balancer, pods }: Service): Setting[] {
  const setting = (instruction: string, inner: readonly string[], value: string): Setting[] => [
    {
      kind: 'check',
      what: `${id}: a quicker health check`,
      names: [id],
      instruction,
      ...forEach(id, 'Check the health of % more often'),
      edits: draft => withBalancerKey(draft, id, ['health-check', ...inner], value),
    },
  ]
  const { check, monitor = null, config } = balancer ?? {}
  if (check !== undefined) {
    const [key, least] = INTERVALS[check.name] ?? []
    const now = Number(check.config[key])
    const interval = Math.max(least, Math.round(now / QUICKER))
    if (!(interval < now)) return []
    const instruction = `Check the health of ${id} every ${formatRounded(interval)} instead of ${formatRounded(now)}`
    return setting(instruction, [check.name, key], printDuration(interval))
  }
  // Pods have their probes.
  if (pods !== undefined) return []
  if (config !== undefined && 'name' in config && monitor === null) {
    return Object.hasOwn(INTERVALS, config.name)
      ? setting(`Give ${id} the health check of ${config.name}`, [], config.name)
      : []
  }
  const { period, timeout } = HEARTBEATS
  if (monitor?.detector.kind === 'timeout' && monitor.detector.timeout <= timeout) return []
  const value = `{ heartbeat: ${printDuration(period)}, detector: { timeout: ${printDuration(timeout)} } }`
  return setting(`Let a health check notice a failure of ${id} within ${formatRounded(timeout)}`, [], value)
}

function drainFirst({ id, drain, preStop, endpointLag }: NonNullable<Scenario['restarts']>[number]): Setting[] {
  const wait = Math.max(5, Math.ceil((2 * mean(endpointLag)) / SECOND)) * SECOND
  if (drain !== false && preStop >= wait) return []
  const path = ['operations', id, 'restart']
  return [
    {
      kind: 'drain',
      what: `${id}: a drain before each restart`,
      names: [id],
      instruction: `Let ${id} drain each member before its restart (pre-stop ${formatRounded(Math.max(preStop, wait))})`,
      edits: () => [
        { path: [...path, 'drain'], value: 'true' },
        { path: [...path, 'pre-stop'], value: printDuration(Math.max(preStop, wait)) },
      ],
    },
  ]
}
