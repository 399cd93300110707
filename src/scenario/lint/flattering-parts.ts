/** Parts that a target needs, and that do better than real ones because the file lacks a key. */
import { say, words } from '../../base/diagnostics/index.js'
import { isAbout, limitsDowntime } from '../../results/index.js'
import { domainStruck, leaderStruck, nodesStruck, serviceStruck } from '../faults/fault-kinds.js'
import type { Root } from '../language/root.js'
import { setEntries } from '../resolve/pods.js'
import type { Scenario } from '../scenario.js'
import { alwaysNeeded, needsAll, servicesBehind } from '../services/nesting.js'
import { shapeOf } from '../services/service-shape.js'
import { canLoseData, holdsCopies, storedDataOf } from '../services/storage.js'
import type { Warn } from './warn.js'

export function warnOfFlatteringParts(root: Root, scenario: Scenario, warn: Warn): void {
  const { services, expectations, workloads } = scenario
  const subjects = (targets: Scenario['expectations']): number[] =>
    targets.flatMap(({ subject }) => {
      const s = services.findIndex(({ id }) => id === subject)
      return s >= 0 ? [s] : workloads.filter(({ id }) => id === subject).map(({ service }) => service)
    })
  const ofDowntime = subjects(expectations.filter(limitsDowntime))
  const ofOutages = subjects(expectations.filter(({ metric }) => isAbout(metric, 'uptime', 'outages', 'requests')))
  warnOfPerfectNodes(root, scenario, ofDowntime, warn)
  warnOfMovingDisks(root, scenario, servicesBehind(services, ofOutages), warn)
  warnOfReturningData(root, scenario, servicesBehind(services, ofDowntime), warn)
}

/** A domain with all that lie around it. */
const around = (scenario: Scenario, d: number): number[] =>
  d < 0 ? [] : [d, ...around(scenario, scenario.domains[d].parent)]

const failingDomains = ({ domains, faults }: Scenario): Set<number> =>
  new Set([
    ...[...domains.keys()].filter(d => domains[d].failures.length > 0),
    ...faults.map(({ effect }) => domainStruck(effect)),
  ])

/** A single point of failure that nothing can take down, where other nodes fail at random. */
function warnOfPerfectNodes(root: Root, scenario: Scenario, targeted: readonly number[], warn: Warn): void {
  const { services, nodes, faults, restarts = [] } = scenario
  if (targeted.length === 0 || nodes.every(({ failures }) => failures.length === 0)) return
  const inSeries = new Set(targeted)
  for (const s of inSeries) {
    for (const next of [...alwaysNeeded(services[s]), ...(needsAll(services[s]) ? services[s].of! : [])])
      inSeries.add(next)
  }
  const failing = failingDomains(scenario)
  const struck = new Set(
    faults.flatMap(({ effect }) => (domainStruck(effect) < 0 ? nodesStruck(scenario, effect, []) : [])),
  )
  const named = new Set([
    ...faults.flatMap(({ effect }) => [serviceStruck(effect), leaderStruck(effect)]),
    ...restarts.map(({ service }) => service),
  ])
  const isPerfect = (n: number): boolean =>
    nodes[n].failures.length === 0 && !struck.has(n) && !around(scenario, nodes[n].domain).some(d => failing.has(d))
  const warned = new Set<string>()
  for (const s of inSeries) {
    const { id, members, pods } = services[s]
    const shape = shapeOf(services[s])
    if (shape.kind !== 'pool' || shape.needs < members.length || pods !== undefined || named.has(s)) continue
    const group = nodes[members.find(isPerfect) ?? -1]?.group
    const entry = root.nodes.find(({ name }) => name === group)
    if (entry === undefined || warned.has(group)) continue
    warned.add(group)
    warn('S398', entry.namePlace, say`${id} cannot do without ${group}, which has no ${'mtbf'} and so never fails`, [
      say`give it ${'mtbf'} and ${'mttr'}; ${'nines explain mtbf'} has starting values`,
    ])
  }
}

/** A pod of a StatefulSet leaves a lost node only when that node is deleted. */
function warnOfMovingDisks(root: Root, scenario: Scenario, needed: readonly number[], warn: Warn): void {
  const { kubernetes, services, nodes, domains } = scenario
  if (kubernetes === undefined) return
  if (kubernetes.deleteLostNode === null && !kubernetes.orders.some(({ order }) => order.kind === 'delete-node')) return
  const failing = failingDomains(scenario)
  for (const [i, { name, namePlace, value }] of setEntries(root).entries()) {
    const { kind, hosts, apart, replicas } = kubernetes.sets[i]
    const isNeeded = needed.some(s => services[s].pods?.set === i && services[s].stateful !== false)
    if (kind !== 'stateful-set' || value.volume !== null || !isNeeded) continue
    const zones = new Set(hosts.flatMap(n => around(scenario, nodes[n].domain).filter(d => domains[d].kind === 'zone')))
    const hasRoom = zones.size > (apart?.required?.over === 'zone' ? replicas : 1)
    if (!hasRoom || ![...zones].some(zone => failing.has(zone))) continue
    warn('S399', namePlace, say`${name} states no ${'volume'}, so its disks follow its pods out of a lost zone`, [
      say`the usual block storage is bound to its zone: write ${'volume: zonal'}, or else ${'volume: regional'}`,
    ])
  }
}

/** Without a backup, erased data is back when the repair ends. That is right only while other copies remain. */
function warnOfReturningData(root: Root, scenario: Scenario, needed: readonly number[], warn: Warn): void {
  const { services, nodes, domains, faults } = scenario
  if (
    ![...nodes, ...domains].some(({ failures }) => failures.some(({ erases }) => erases)) &&
    !faults.some(({ erases }) => erases)
  )
    return
  for (const s of needed.filter(n => n < root.services.length)) {
    const service = services[s]
    if (service.backup !== undefined || service.stateful === false || service.pods !== undefined) continue
    const data = storedDataOf(service)
    const holders = data?.members ?? service.members
    const isFatal = (isErased: (node: number) => boolean): boolean => {
      const erased = new Set([...holders.keys()].filter(place => isErased(holders[place])))
      return erased.size > 0 && (data === null ? erased.size === holders.length : canLoseData(data, erased))
    }
    const erases = ({ failures }: Pick<Scenario['nodes'][number], 'failures'>): boolean =>
      failures.some(mode => mode.erases)
    // The loss of a whole site also strikes servers that keep nothing.
    const keepsData = service.stateful === true || holdsCopies(service)
    const isLost =
      (erases(nodes[holders[0]] ?? { failures: [] }) && isFatal(n => n === holders[0])) ||
      faults.some(
        ({ erases, effect, hits }) =>
          erases &&
          hits === undefined &&
          (serviceStruck(effect) === s || (effect.kind === 'crash' && isFatal(n => effect.nodes.includes(n)))),
      ) ||
      (keepsData &&
        domains.some((domain, d) => erases(domain) && isFatal(n => around(scenario, nodes[n].domain).includes(d))))
    if (!isLost) continue
    const message = say`one erasure loses the data of ${service.id}, but it counts as up again when the repair ends`
    warn('S365', root.services[s].namePlace, message, [
      say`write how the data returns, as in ${'backup: { every: 1d, restore: 4h }'}${words(keepsData ? '' : ', or `stateful: false` if it has none')}`,
    ])
  }
}
