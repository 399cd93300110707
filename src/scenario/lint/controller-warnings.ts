import { say, shortListing, words } from '../../base/diagnostics/index.js'
import { type Distribution, quantile } from '../../base/distributions/index.js'
import { formatDuration, LONGEST_DURATION } from '../../base/units/index.js'
import { timeOfOrders } from '../faults/fault-time.js'
import type { Root } from '../language/root.js'
import { setEntries } from '../resolve/pods.js'
import type { Scenario } from '../scenario.js'
import { isAutoscaled } from '../services/controllers.js'
import { balancerInUse } from '../services/keeps-log.js'
import { type Kubernetes, type PodSet, protectedPods, rollingLimits, timeToStart } from '../services/kubernetes.js'
import { pathOfPods } from '../services/lines.js'
import { isProtocol } from '../services/service-shape.js'
import type { DoubtScope } from '../shape/reading.js'
import type { Place } from '../text/tree.js'
import { scopeOfNodes } from './scope-of-nodes.js'
import type { Warn } from './warn.js'

/** Warns of settings of rollouts and of Kubernetes that are known to cause outages. */
export function warnOfControllers(root: Root, scenario: Scenario, warn: Warn): void {
  const { kubernetes, services, restarts = [] } = scenario
  for (const { id, service, drain, preStop, endpointLag } of restarts) {
    const { namePlace, value } = root.operations.find(({ name }) => name === id)!
    const lag = value.restart!['endpoint-lag'].place
    if (drain === false && !lag.byDefault) {
      warn('S359', lag, say`${'endpoint-lag'} has no effect, because with ${'drain: false'} the balancer is not told`, [
        words('remove one of the two'),
      ])
    }
    if (drain !== false && balancerInUse(services[service]) !== null)
      warnOfShortPreStop(services[service].id, namePlace, preStop, endpointLag, warn)
  }
  warnOfLateOrders(root, scenario, warn)
  if (kubernetes === undefined) return
  warnOfMissingPods(root, scenario, kubernetes, warn)
  warnOfShortPreStops(root, scenario, kubernetes, warn)
  const hasPlan =
    kubernetes.deleteLostNode !== null || kubernetes.orders.some(({ order }) => order.kind === 'delete-node')
  for (const [i, { name, namePlace, value }] of setEntries(root).entries()) {
    const set = kubernetes.sets[i]
    if (value.meant) continue
    const replicas = Math.min(set.replicas, set.autoscaler?.min ?? set.replicas)
    const kept = protectedPods(set, replicas)
    const stalled = (key: string, value: string): DoubtScope => ({
      lines: [{ path: [...pathOfPods(set), key], value }],
      outages: timeOfOrders(scenario, set),
    })
    if (kept >= replicas) {
      const message = say`the budget of ${name} keeps ${kept} of ${replicas} pods, so a drain never ends`
      const help = say`write ${'disruption-budget: { max-unavailable: 1 }'}, or ${'meant: true'} beside it`
      // The drain also spares the nodes that it would have reached later.
      const drained = kubernetes.orders.flatMap(({ order }) =>
        order.kind === 'drain-nodes' && order.nodes.some(n => set.hosts.includes(n)) ? order.nodes : [],
      )
      warn('S320', value['disruption-budget']!.place, message, [help], {
        ...scopeOfNodes(scenario, drained),
        ...stalled('disruption-budget', '{ max-unavailable: 1 }'),
      })
    }
    if (set.kind === 'stateful-set' && !hasPlan) {
      warn('S322', namePlace, say`a pod of ${name} on a lost node is not replaced until the node returns`, [
        words('say with `delete-lost-node` when a person or a controller deletes such a node'),
      ])
    }
    if (value.autoscaler && !isAutoscaled(scenario, i)) {
      const message = say`the autoscaler of ${name} has no requests to measure, and does nothing`
      warn(
        'S323',
        value.autoscaler.place,
        message,
        [words('add a `workload` for its service')],
        replicas < set.replicas ? { services: servicesOnSet(scenario, i) } : undefined,
      )
    }
    if (isStuck(scenario, kubernetes, i)) {
      const message = say`a rollout of ${name} never ends, because no node has room for a new pod`
      const help = say`write ${'max-unavailable: 1'} in ${name}, or add a node`
      warn('S324', namePlace, message, [help], {
        services: servicesOnSet(scenario, i),
        ...stalled('max-unavailable', '1'),
      })
    }
    warnOfShortProbe(set, value.start, namePlace, warn)
    if (value.volume?.value === 'zonal') warnOfMissingZones(scenario, i, value.volume.place, warn)
    const isReleased = scenario.faults.some(({ effect }) => effect.kind === 'bad-release' && effect.set === i)
    if (isReleased && set.readiness === null && set.startup === undefined) {
      warn(
        'S328',
        namePlace,
        say`a bad release replaces all pods of ${name}, because no probe keeps them from being ready`,
        [words('add a `readiness-probe`')],
      )
    }
  }
}

/** Racks lie within a zone. A domain of the author's own kind, such as a data centre, may be one. */
function warnOfMissingZones(scenario: Scenario, i: number, place: Place, warn: Warn): void {
  const { nodes, domains } = scenario
  const { id, hosts, volume } = scenario.kubernetes!.sets[i]
  const outside = hosts.filter((_, h) => domains[volume!.places[h]]?.kind !== 'zone')
  const inner = (d: number): number => (domains[d]?.kind === 'rack' ? inner(domains[d].parent) : d)
  const sites = [...new Set(outside.map(n => inner(nodes[n].domain)))]
  const own = sites.filter(d => d >= 0 && domains[d].kind !== 'region')
  if (outside.length === 0 || domains.length === 0) return
  if (own.length > 0 && sites.length > 1) {
    const message = say`nodes of ${id} are in no zone, so its volumes move freely between their domains`
    const help = say`write ${'kind: zone'} in ${shortListing(own.map(d => domains[d].id))}, or ${'volume: regional'} if they can`
    warn('S327', place, message, [help], { services: servicesOnSet(scenario, i) })
  } else {
    const where = words(sites.some(d => domains[d]?.kind === 'region') ? 'within a region' : 'among them')
    warn('S327', place, say`nodes of ${id} are in no zone, so its volumes move freely ${where}`, [
      words('put the nodes into `zones`, or give their domains `kind: zone`'),
    ])
  }
}

function warnOfLateOrders(root: Root, { horizon, restarts = [], kubernetes }: Scenario, warn: Warn): void {
  const ids = new Set([...restarts, ...(kubernetes?.orders ?? [])].map(({ id }) => id))
  for (const { name, value } of root.operations) {
    const late = value.every === null ? value.at?.find(time => time.value >= horizon) : undefined
    if (late === undefined || !ids.has(name)) continue
    const message = say`operation ${name} begins at ${formatDuration(late.value)}, after the horizon of ${formatDuration(horizon)}`
    warn('S307', late.place, message)
  }
}

/** Whether a rollout may remove no old pod before a new one runs, and the first pods leave no room for that. */
function isStuck({ nodes }: Scenario, { sets, orders, maxPods }: Kubernetes, i: number): boolean {
  const { rolling, replicas, hosts, slots, antiAffinity, apart, volume, attaches } = sets[i]
  if (rolling === null || rollingLimits(rolling, replicas).unavailable > 0) return false
  if (!orders.some(({ order }) => order.kind === 'rollout' && order.set === i)) return false
  const homes = slots.slice(0, replicas).map(n => hosts.indexOf(nodes[n].pod!.home))
  const places = apart?.required?.places ?? hosts
  return hosts.every((host, h) => {
    if (attaches && h !== homes[0]) return true
    if (volume !== undefined && volume.places[h] !== volume.places[homes[0]]) return true
    const pods = nodes.filter(({ pod }) => pod?.home === host && !pod.vacant)
    return pods.length >= maxPods || (antiAffinity && homes.some(home => places[home] === places[h]))
  })
}

function warnOfShortProbe(set: PodSet, start: Distribution, place: Place, warn: Warn): void {
  const { id, startup } = set
  const timeLimit = timeToStart(set)
  const slow = slowTime(start)
  if (slow <= timeLimit) return
  const message = say`${id} may need ${formatDuration(slow)} to start, but its ${words(startup ? 'startup' : 'liveness')} probe can kill it after ${formatDuration(timeLimit)}`
  warn('S325', place, message, [
    words(startup ? 'raise its `failure-threshold`' : 'add a `startup-probe`, or raise `initial-delay`'),
  ])
}

const servicesOnSet = ({ services }: Scenario, set: number): string[] =>
  services.filter(({ pods }) => pods?.set === set).map(({ id }) => id)

/** A fault has no effect on a name that no pod has at its time. */
function warnOfMissingPods(root: Root, scenario: Scenario, kubernetes: Kubernetes, warn: Warn): void {
  const { faults } = scenario
  const entries = setEntries(root)
  for (const [f, { id, when, effect }] of faults.entries()) {
    if (when.kind !== 'at' || !('nodes' in effect)) continue
    const struck = new Set(effect.nodes)
    const orders = kubernetes.orders.filter(({ times }) => when.times.some(time => times[0] < time))
    const set = kubernetes.sets.find(({ kind, slots, replicas }, i) => {
      if (kind === 'stateful-set' || entries[i].value.meant || slots.every(n => struck.has(n))) return false
      return slots.slice(endsPods({ ...kubernetes, orders }, i) ? 0 : replicas).some(n => struck.has(n))
    })
    if (set === undefined) continue
    warn(
      'S326',
      root.faults[f].namePlace,
      say`fault ${id} names a pod of ${set.id} that may not exist at its time`,
      [words('name the whole set or a node; `nines trace` shows the names of new pods')],
      { services: servicesOnSet(scenario, kubernetes.sets.indexOf(set)) },
    )
  }
}

/** Gives one warning for all sets, because the default of `pre-stop` raises it. */
function warnOfShortPreStops(root: Root, { services }: Scenario, kubernetes: Kubernetes, warn: Warn): void {
  const { sets, endpointLag } = kubernetes
  const entries = setEntries(root)
  const [first, ...others] = [...sets.keys()]
    .filter(i => !entries[i].value.meant && sets[i].preStop < slowTime(endpointLag) && endsPods(kubernetes, i))
    .filter(i => services.some(({ pods, redundancy }) => pods?.set === i && !isProtocol(redundancy)))
  if (first === undefined) return
  const alike = others.map(i => sets[i].id)
  warnOfShortPreStop(sets[first].id, entries[first].namePlace, sets[first].preStop, endpointLag, warn, alike)
}

const slowTime = (distribution: Distribution): number =>
  Math.min(LONGEST_DURATION, Math.round(quantile(distribution, 0.99)))

function endsPods({ sets, orders }: Kubernetes, i: number): boolean {
  return (
    sets[i].autoscaler !== null ||
    orders.some(({ order }) => {
      if (order.kind === 'scale') return order.sizes.some(({ set }) => set === i)
      return order.kind === 'rollout' ? order.set === i : order.kind === 'drain-nodes'
    })
  )
}

function warnOfShortPreStop(
  name: string,
  place: Place,
  preStop: number,
  lag: Distribution,
  warn: Warn,
  alike: string[] = [],
): void {
  const slow = slowTime(lag)
  if (preStop >= slow) return
  const message = say`${name} stops listening after ${formatDuration(preStop)}, but may get requests for ${formatDuration(slow)}`
  warn('S321', place, message, [
    words('make `pre-stop` longer than `endpoint-lag`'),
    ...(alike.length === 0 ? [] : [say`it is also too short in ${shortListing(alike)}`]),
  ])
}
