import { byText } from '../../base/numerics/index.js'
import {
  type BalancerUse,
  type Fault,
  isProtocol,
  machinesBehind,
  mayWait,
  nodesByMember,
  type Operation,
  readIdOf,
  receiversOf,
  repairLoadsOf,
  type Scenario,
  type Service,
  servicesNeeded,
  servicesUsed,
  type Workload,
} from '../../scenario/index.js'

/**
 * What variants change, part by part. The parts are compared as JSON. They name services and nodes by their ids, because
 * a further node shifts the indices of all later ones.
 */

export const differ = (scenarios: readonly Scenario[], part: (scenario: Scenario) => unknown): boolean =>
  new Set(scenarios.map(scenario => JSON.stringify(part(scenario)))).size > 1

/** The indices of the services that a service leads to. */
type Edges = (service: Service, scenario: Scenario) => readonly number[]

const needed: Edges = servicesNeeded

/** A called service that is never down can change only the requests of its caller. */
const mayTakeDown: Edges = (service, scenario) => {
  const matters = ({ ofCall, service: s }: Service['dependsOn'][number]): boolean =>
    !ofCall || !isNeverDown(scenario, scenario.services[s].id)
  return servicesNeeded({ ...service, dependsOn: service.dependsOn.filter(matters) })
}

export const called: Edges = (service, { workloads }) => [
  ...(service.calls?.stages.flat().map(call => workloads[call.workload].service) ?? []),
  ...receiversOf(service),
]

export const used: Edges = (service, scenario) => [...servicesUsed(service), ...called(service, scenario)]

/** Computes a value once for each scenario. */
function once<T>(compute: (scenario: Scenario) => T): (scenario: Scenario) => T {
  const known = new WeakMap<Scenario, T>()
  return scenario => {
    if (!known.has(scenario)) known.set(scenario, compute(scenario))
    return known.get(scenario)!
  }
}

const byId = once(({ services }) => Map.groupBy(services, ({ id }) => id))

export const hasService = (scenario: Scenario, id: string): boolean => byId(scenario).has(id)

/** A service, followed by all that it leads to; empty if there is none with this id. */
export const reached = (scenario: Scenario, id: string, edges: Edges): Service[] =>
  reachedFromAny(scenario, byId(scenario).get(id) ?? [], edges)

/** The ids of the services that any of these leads to. */
export function usedByAny(scenario: Scenario, ids: readonly string[]): string[] {
  const users = ids.flatMap(id => byId(scenario).get(id) ?? [])
  const next = users.flatMap(service => used(service, scenario).map(s => scenario.services[s]))
  return reachedFromAny(scenario, next, used).map(({ id }) => id)
}

function reachedFromAny(scenario: Scenario, first: readonly Service[], edges: Edges): Service[] {
  const found = new Set(first)
  for (const service of found) for (const s of edges(service, scenario)) found.add(scenario.services[s])
  return [...found]
}

/** Whether a service depends on another or calls it, also through further ones. */
export const uses = (scenario: Scenario, user: string, id: string): boolean =>
  user !== id && reached(scenario, user, used).some(service => service.id === id)

const dormanciesOf = once(({ services }) =>
  services.flatMap(({ dormancy }, s) =>
    dormancy === undefined ? [] : [{ dormancy, on: new Set(nodesByMember(services, s).flat()) }],
  ),
)

/** The dormancy of a standby also changes other services on its nodes, such as its members. */
const dormanciesOn = (scenario: Scenario, nodes: readonly number[]): number[] =>
  dormanciesOf(scenario).flatMap(({ dormancy, on }) => (nodes.some(n => on.has(n)) ? dormancy : []))

const ownSystems = once(() => new Map<Service, string>())

/** What the availability of a service follows from. Balancers and requests do not affect it. */
export const systemOf = (scenario: Scenario, id: string, edges = mayTakeDown): string[] =>
  reached(scenario, readIdOf(id) ?? id, edges).map(service => ownTextOf(scenario, service))

/** The same for many services. Each that they need is described once, with its direct dependencies. */
export function systemOfAll(scenario: Scenario, ids: readonly string[]): unknown {
  const all = reachedFromAny(
    scenario,
    ids.flatMap(id => byId(scenario).get(readIdOf(id) ?? id) ?? []),
    mayTakeDown,
  )
  return all.map(service => [
    ownTextOf(scenario, service),
    mayTakeDown(service, scenario).map(s => scenario.services[s].id),
  ])
}

function ownTextOf(scenario: Scenario, service: Service): string {
  const known = ownSystems(scenario)
  if (!known.has(service)) known.set(service, JSON.stringify(ownSystemOf(scenario, service)))
  return known.get(service)!
}

function ownSystemOf(scenario: Scenario, service: Service): unknown {
  const { nodes, domains, kubernetes, restarts = [], network } = scenario
  const around = (d: number): unknown[] =>
    d < 0 ? [] : [domains[d].id, domains[d].failures, ...around(domains[d].parent)]
  const { redundancy, members, pods } = service
  const own = <T extends { readonly service: number }>(all: readonly T[]): T[] =>
    all.filter(one => scenario.services[one.service] === service)
  const machines = [...members, ...machinesBehind(scenario, pods?.set ?? -1)]
  const isOfOther = ({ effect }: Fault): boolean =>
    effect.kind === 'errors' && scenario.services[effect.service] !== service && effect.service !== service.readsOf
  // A service that only counts its members is up however slow they and their links are.
  const onlyCounts = !isProtocol(redundancy) && pods === undefined
  return [
    [
      service.id,
      redundancy,
      service.replacement,
      pods && kubernetes && withoutDraining(kubernetes),
      onlyCounts || network,
    ],
    [service.of?.map(s => scenario.services[s].id), service.standby, service.sharding, service.replication],
    [dormanciesOn(scenario, members), service.dormancy, service.manual, scenario.crews?.[service.manual?.crew ?? -1]],
    machines.map(n => ({ ...nodes[n], ...(onlyCounts && { speed: 1 }), domain: around(nodes[n].domain) })),
    faultsOf(scenario, machines, fault => !(onlyCounts && onlyDegrades(fault)) && !isOfOther(fault)),
    own(scenario.pagers ?? []).map(({ config, offsets }) => [config, offsets]),
    queuesOf(scenario, machines, service),
    own(restarts).map(restart => ({ ...restart, service: 0, drain: 0, preStop: 0, endpointLag: 0 })),
    own(scenario.operations ?? []).flatMap(one => (isForBalancer(one) ? [] : [[one.times, one.order]])),
  ]
}

/** These settings decide what happens to the requests of a pod that ends. */
const withoutDraining = (kubernetes: NonNullable<Scenario['kubernetes']>): unknown => ({
  ...kubernetes,
  endpointLag: 0,
  sets: kubernetes.sets.map(set => ({ ...set, preStop: 0 })),
})

/** Whether only faults that slow it down can reach a service and all that it needs, so that its availability is 100%. */
export function isNeverDown(scenario: Scenario, id: string): boolean {
  const { nodes, domains, services, restarts = [], operations = [], kubernetes } = scenario
  const neverFails = (d: number): boolean =>
    d < 0 || (domains[d].failures.length === 0 && neverFails(domains[d].parent))
  const orders = [...restarts, ...operations.filter(one => !isForBalancer(one))]
  return reached(scenario, readIdOf(id) ?? id, needed).every(service => {
    const { redundancy, members, pods, replication } = service
    const machines = [...members, ...machinesBehind(scenario, pods?.set ?? -1)]
    // A protocol or a probe may take a slow member for dead.
    const onlyCounts = !isProtocol(redundancy) && pods === undefined && replication === undefined
    const isHarmless = ({ effect }: Fault): boolean =>
      (onlyCounts && effect.kind === 'slow') || (effect.kind === 'errors' && services[effect.service] !== service)
    return (
      (onlyCounts || scenario.network.classes.every(({ loss }) => loss === 0)) &&
      machines.every(
        n => nodes[n].failures.every(({ effect }) => onlyCounts && effect === 'slow') && neverFails(nodes[n].domain),
      ) &&
      faultsOf(scenario, machines, fault => !isHarmless(fault)).length === 0 &&
      orders.every(order => services[order.service] !== service) &&
      (pods === undefined || kubernetes?.orders.length === 0)
    )
  })
}

/** Where its repairs wait, a service depends on the crews and spares, and on everything else that waits for them. */
function queuesOf(scenario: Scenario, machines: readonly number[], { manual }: Service): unknown {
  const { crews, spares, nodes, domains, faults } = scenario
  if (crews === undefined && spares === undefined) return false
  const needs = [
    ...machines.flatMap(n => nodes[n].failures),
    ...domains.flatMap(({ failures }) => failures),
    ...faults,
    { ...manual },
  ]
  return needs.some(mayWait) && [crews, spares, repairLoadsOf(scenario)]
}

const onlyDegrades = ({ effect }: Fault): boolean => ['slow', 'loss', 'delay'].includes(effect.kind)
const isForBalancer = ({ order }: Operation): boolean =>
  ['drain', 'maintenance', 'ready', 'weight'].includes(order.kind)

/** The chosen faults that may strike these nodes, with all their settings but their names. */
function faultsOf(
  { faults, nodes }: Scenario,
  among: readonly number[],
  isChosen: (fault: Fault) => boolean,
): unknown[] {
  const isAmong = new Set(among)
  const ids = (list: readonly number[]): string[] => list.filter(n => isAmong.has(n)).map(n => nodes[n].id)
  const mayStrike = ({ effect }: Fault): boolean =>
    !('nodes' in effect) || effect.nodes.length === 0 || effect.nodes.some(n => isAmong.has(n))
  return faults
    .filter(fault => mayStrike(fault) && isChosen(fault))
    .map(({ id: _, effect, ...settings }): unknown => {
      if ('from' in effect) return [settings, { ...effect, from: ids(effect.from), to: ids(effect.to) }]
      if ('groups' in effect) return [settings, { ...effect, groups: effect.groups.map(ids) }]
      if (!('nodes' in effect) || effect.nodes.length === 0) return [settings, effect]
      return [settings, { ...effect, nodes: ids(effect.nodes) }]
    })
}

/** A list with an entry for each member must not make variants differ that only have more members. */
const distinct = (values: readonly unknown[]): string[] =>
  [...new Set(values.map(one => JSON.stringify(one)))].sort(byText)

/** The services that the requests of a workload pass. */
export const pathOf = (scenario: Scenario, { service }: Workload): Service[] =>
  reached(scenario, scenario.services[service].id, called)

/** The policy, its options and the health checks of a service. */
export function balancerOf({ balancer, nearest }: Service): unknown {
  return balancer && { ...balancer, nearest, config: policyOf(balancer.config) }
}

export function policyOf(config: BalancerUse['config']): unknown {
  if ('policy' in config) return [config.policy, distinct(config.weights ?? [1])]
  const servers = distinct(config.config.servers.map(server => ({ ...server, name: '', zone: '' })))
  return [config.name, { ...config.config, servers }]
}

/** The other settings of a service that only requests show: queues, speeds, calls, time-outs, retries, the load. */
export function requestSettings(scenario: Scenario, service: Service): unknown {
  const { services, workloads, nodes, domains, operations = [], restarts = [], kubernetes, network } = scenario
  const { concurrency, queue, whenFull, cache, warmUp, calls, work, errors = [], members } = service
  const stages = calls?.stages.map(stage => stage.map(call => ({ ...call, workload: workloads[call.workload].id })))
  return [
    [concurrency, queue, whenFull, cache, warmUp, { ...calls, stages }, work, members.map(n => nodes[n].speed)],
    service.needsMajority,
    members.map(n => domains[nodes[nodes[n].pod?.home ?? n].domain]?.id),
    service.pods && [kubernetes?.endpointLag, kubernetes?.sets[service.pods.set]],
    restarts
      .filter(one => services[one.service] === service)
      .map(one => [one.drain !== false, one.preStop, one.endpointLag]),
    distinct(errors),
    service.slots,
    [network.classes, faultsOf(scenario, members, onlyDegrades)],
    workloads
      .filter(one => services[one.service] === service)
      .map(one => ({ ...one, service: 0, caller: 0, forwards: 0 })),
    operations.filter(one => services[one.service] === service && isForBalancer(one)).map(o => [o.times, o.order]),
  ]
}
