import { hasErrors, say, words } from '../../base/diagnostics/index.js'
import { LONGEST_DURATION } from '../../base/units/index.js'
import { nodesInside } from '../faults/nodes-inside.js'
import type { Nested } from '../language/domains.js'
import { isDifference } from '../language/expectations.js'
import type { Root } from '../language/root.js'
import { pagersIn, watchersIn } from '../language/watchers.js'
import type { DetectorGroup, Scenario } from '../scenario.js'
import { hasLeader } from '../services/keeps-log.js'
import { linkFaultKinds } from '../services/needed-links.js'
import { hasNoNodes } from '../services/service-kind.js'
import { type Reading, report } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'
import { backOffWarmup } from '../traffic/retries.js'
import { sampledTraffic, unsampled } from '../traffic/sampled-traffic.js'
import { describeShortRun, exceedsEventLimit } from '../traffic/short-run.js'
import { checkBackups } from './backups.js'
import { withQueueTimeouts } from './balancer.js'
import { timeOperations, trialCalendarOf } from './calendar.js'
import { withDependenciesOfCalls } from './call-dependencies.js'
import { resolveCalls, servicesCalled } from './calls.js'
import { checkChoices } from './choices.js'
import { checkConnections } from './connections.js'
import { countMemberships, membersOf, type NamedSection, type NameIndex } from './context.js'
import { checkControllers } from './controller-limits.js'
import { resolveCosts } from './costs.js'
import { crewLookupOf, resolveCrews, resolveSpares } from './crews.js'
import { durableIn, withImpliedReplication, withoutObservedOrders } from './data-targets.js'
import { resolveDomains } from './domains.js'
import { resolveDifference, resolveExpectations } from './expectations.js'
import { checkFaultLengths } from './fault-lengths.js'
import { resolveFaults } from './faults.js'
import { withReceivers } from './forwards.js'
import { resolveKubernetes } from './kubernetes.js'
import { monitorOf } from './monitor.js'
import { resolveNetwork } from './network.js'
import { resolveNodes } from './nodes.js'
import { withNotModelled } from './not-modelled.js'
import { resolveOperations, resolveRestarts } from './operations.js'
import { withPagers } from './page-waits.js'
import { withPods } from './pods.js'
import { withLoads } from './replication.js'
import { resolveSchedule } from './schedule.js'
import { withServiceHours } from './service-hours.js'
import { resolveServices } from './services.js'
import { erasesData } from './storage.js'
import { checkStores } from './stores.js'
import { subjectsOf } from './subjects.js'
import { checkSupervision } from './supervision.js'
import { checkStart } from './unrepaired.js'
import { defaultWarmups } from './warmup.js'
import { checkWarnings } from './warnings.js'
import { checkServicesWithoutNodes } from './without-nodes.js'
import { resolveWorkloads } from './workload.js'

/** Maximum number of nodes that watch each other, all to all. They have a million pairs. */
const mostWatchers = 1000

/**
 * Converts names to indices, and fills in what depends on more than one key. Problems are added to `reading`. The
 * scenario is valid only if there are no errors among them.
 */
export function resolve(root: Root, reading: Reading): Scenario {
  const unread = unreadSections(root, reading)
  const crewOf = crewLookupOf(root, reading)
  const placed = resolveDomains(root, crewOf, reading)
  const { nodes: machines, groups, brokenGroups } = resolveNodes(root.nodes, placed, { unread, crewOf }, reading)
  const ofMachines: NameIndex = {
    domains: indexed(placed.map(domain => domain.id)),
    nodes: indexed(machines.map(node => node.id)),
    groups,
    brokenGroups,
    services: indexed(root.services.map(service => service.name)),
    crewOf,
    unread,
    memberships: countMemberships(),
  }
  const { nodes, names, sets } = withPods(root, { machines, domains: placed }, ofMachines, reading)
  const nodeIds = nodes.map(node => node.id)
  const calendar = trialCalendarOf(root)
  const timed = timeOperations(root, calendar, reading)
  const kubernetes = resolveKubernetes(root, { sets, names, nodeIds, operations: timed }, reading)
  const { network, domains } = resolveNetwork(root.network, placed, names, reading)
  const called = withReceivers(
    [...root.workload.map(entry => entry.value.to.value), ...servicesCalled(root.services)],
    root.services,
  )
  const entries = withImpliedReplication(root, reading)
  const durable = erasesData(root, [...machines, ...domains]) ? durableIn(root) : null
  const hasLinkFaults = root.faults.some(({ value }) => linkFaultKinds.some(key => value[key] !== null))
  const uncalling = resolveServices(
    entries,
    { names, nodes, domains, kubernetes, durable, hasLinkFaults },
    called,
    reading,
  )
  const detectors = watchersIn(root).map(({ name, namePlace, value }): DetectorGroup => {
    const members = membersOf(reading, names, value.on, nodeIds)
    if ((members?.length ?? 0) > mostWatchers) {
      report(
        reading,
        'S207',
        namePlace,
        say`${name} has ${members!.length} nodes that watch each other; the maximum is ${mostWatchers}`,
      )
    }
    return { id: name, members: members ?? [], monitor: monitorOf(value.watch) }
  })
  const written = resolveWorkloads(root.workload, names, uncalling, reading)
  const { services: calling, workloads: sent } = resolveCalls(
    root.services,
    { names, services: uncalling, workloads: written },
    reading,
  )
  const modelled = withServiceHours(withLoads(calling, sent), root.services, calendar, reading)
  const services = withNotModelled(modelled, root['not-modelled'], names, reading)
  const workloads = withoutObservedOrders(sent, services)
  const led = (service: number) => hasLeader(services[service])
  const inside = nodesInside({ domains, nodes })
  const context = { names, nodeIds, nodesOfDomain: (domain: number) => inside[domain] ?? [], hasLeader: led }
  const hasPlacedClients = workloads.some(({ domain }) => domain !== undefined)
  const hasMembers = (service: number): boolean => !hasNoNodes(services[service])
  const faults = resolveFaults(root.faults, { ...context, calendar, sets, hasPlacedClients, hasMembers }, reading)
  const operations = resolveOperations(timed, services, { names, nodeIds }, reading)
  const restarts = resolveRestarts(timed, services, { names, nodeIds }, reading)
  const subjects = subjectsOf({
    services,
    nodes: machines,
    domains,
    workloads,
    detectors: root.detectors.map(({ name }) => ({ id: name })),
  })
  const broken = unread.size > 0 || names.brokenGroups.size > 0
  const promises = root.expect.filter(line => !isDifference(line))
  const expectations = resolveExpectations(promises, subjects, { services, workloads }, broken, reading)
  const differences = root.expect.filter(isDifference).flatMap(({ name, line }) => {
    const found = resolveDifference(line!, subjects, broken, reading)
    return found === null ? [] : [{ ...found, name: name || found.name }]
  })
  const warmups = root.warmup
    ? { warmup: root.warmup.value }
    : defaultWarmups(services, detectors, backOffWarmup(workloads, root.horizon.value))
  checkTimes(root, warmups.warmup, reading)
  const schedule = root.schedule && resolveSchedule(root.schedule, services, { names, nodeIds }, reading)
  const sampled = root.traffic?.value ?? null
  const crews = resolveCrews(root, calendar)
  const spares = resolveSpares(root.nodes)
  const unpaged: Scenario = {
    version: 1,
    name: root.name,
    ...(root.question !== '' && { question: root.question }),
    description: root.description,
    seed: root.seed,
    horizon: root.horizon.value,
    ...warmups,
    trials: root.trials.value,
    ...(root.trials.place.byDefault && { defaultTrials: root.trials.value }),
    precision: root.precision,
    fidelity: root.fidelity,
    ...(sampled !== null && { traffic: sampledTraffic({ expectations, workloads }, sampled) }),
    start: root.start.value,
    calendar: root.calendar,
    startDate: root['start-date']?.value ?? '',
    domains,
    nodes,
    network,
    services,
    detectors,
    workloads: withQueueTimeouts(workloads, services),
    faults,
    ...(operations.length > 0 && { operations }),
    ...(crews.length > 0 && { crews }),
    ...(spares.length > 0 && { spares }),
    ...(restarts.length > 0 && { restarts }),
    ...(kubernetes !== null && { kubernetes }),
    expectations,
    ...(differences.length > 0 && { differences }),
    limits: { eventsPerTrial: root.limits['events-per-trial'], outagesKept: root.limits['outages-kept'] },
    ...(schedule !== null && { schedule }),
  }
  const scenario = hasErrors(reading.problems) ? unpaged : withPagers(unpaged, pagersIn(root), reading)
  if (!hasErrors(reading.problems)) {
    checkServicesWithoutNodes(root, scenario, reading)
    checkSupervision(root, scenario, reading)
    checkControllers(root, scenario, reading)
    checkFaultLengths(root, scenario, reading)
    checkWarnings(root, reading)
    checkBackups(root, scenario, reading)
    checkChoices(root, scenario, reading)
    checkConnections(root, scenario, reading)
    checkStart(root, scenario, reading)
    checkStores(root.services, scenario, reading)
  }
  if (root.traffic !== null && sampled !== null) refuseUnsampled(scenario, root.traffic, reading)
  if (hasErrors(reading.problems)) return scenario
  const costs = root.costs && resolveCosts(root.costs, scenario, ofMachines, reading)
  return withDependenciesOfCalls(costs === null ? scenario : { ...scenario, costs })
}

function checkTimes(root: Root, warmup: number, reading: Reading): void {
  const { horizon, calendar } = root
  if (horizon.value + warmup > LONGEST_DURATION) {
    report(reading, 'S203', horizon.place, words('horizon and warm-up together are longer than 285 years'), {
      help: [words('for a longer run use more trials')],
    })
  }
  const date = root['start-date']
  if (calendar === 'gregorian' && date === null) {
    report(reading, 'S214', horizon.place, say`the gregorian calendar needs a ${'start-date'}`)
  }
  if (calendar !== 'gregorian' && date !== null) {
    report(reading, 'S214', date.place, say`a start date needs ${'calendar: gregorian'}`)
  }
}

/** Sections that could not be read, or that contain domains that could not be read. */
function unreadSections(root: Root, reading: Reading): Set<NamedSection> {
  const unread = new Set<NamedSection>()
  if (reading.broken.has(root.nodes) || (root.nodes.length === 0 && reading.broken.has(root))) unread.add('nodes')
  if (reading.broken.has(root.services)) unread.add('services')
  const blind = (nested: Nested): boolean =>
    [nested.regions, nested.zones, nested.racks, nested.domains].some(
      list => reading.broken.has(list) || list.some(entry => blind(entry.value)),
    )
  if (blind(root)) unread.add('domains')
  return unread
}

function indexed(ids: readonly string[]): Map<string, number> {
  return new Map(ids.map((id, i) => [id, i]))
}

/** Reports what prevents sampled traffic in a scenario. */
function refuseUnsampled(scenario: Scenario, written: Located<unknown>, reading: Reading): void {
  const [first] = unsampled(scenario)
  if (first === undefined) return
  report(reading, 'S230', written.place, say`sampled traffic does not support ${first.of}: ${words(first.why)}`, {
    help: (exceedsEventLimit(scenario)
      ? ['leave out `traffic`; there are too many requests to simulate each', ...describeShortRun(scenario)]
      : ['write `traffic: full` or leave out the key to simulate every request']
    ).map(line => words(line.trim())),
  })
}
