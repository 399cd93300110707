/** Which settings a file states. A report marks the others as defaults, which a reader should check. */
import type { Owner } from '../../algorithms/protocols/index.js'
import { mean } from '../../base/distributions/index.js'
import { MILLISECOND } from '../../base/units/index.js'
import { productKeyOf } from '../language/product-keys.js'
import type { Scenario, Service } from '../scenario.js'
import { valueAt } from '../text/edit-tree.js'
import { entryOf, type MapTree, type Path } from '../text/tree.js'
import { DEFAULT_QUEUE } from '../traffic/requests.js'
import { hasDefaultValue, ownersOf } from './failover-owners.js'

/** Half a millisecond is typical within one data centre. */
export const DEFAULT_LATENCY = 500

const POD_SETS = ['deployments', 'replica-sets', 'stateful-sets']

const nameOf = ({ id }: Service, setting: string): string => `${id} ${setting}`

/** The maps that may have a setting of a service. */
function pathsOf(root: MapTree, { id, redundancy, replication, pods }: Service): Path[] {
  const own = ['services', id]
  const on = valueAt(root, [...own, 'on'])
  const sets = pods === undefined || on?.kind !== 'scalar' ? [] : POD_SETS.map(kind => ['kubernetes', kind, on.text])
  const protocol = [...own, 'protocol', replication?.preset ?? redundancy.kind]
  return [[...own, 'standby'], protocol, ['kubernetes'], ...sets]
}

/** The settings that the file states although they have their default values. Other values speak for themselves. */
export const statedSettingsIn = (root: MapTree, scenario: Scenario): string[] => [
  ...new Set([...statedOwners(root, scenario), ...statedZeros(root, scenario), ...statedOfRequests(root, scenario)]),
  ...(scenario.traffic === undefined && valueAt(root, ['traffic']) !== undefined ? [' traffic'] : []),
  ...scenario.network.classes
    .filter(({ name }) => [name, 'default'].some(one => valueAt(root, ['network', one, 'latency']) !== undefined))
    .filter(({ latency }) => mean(latency) === DEFAULT_LATENCY)
    .map(({ name }) => `${name} latency`),
  ...scenario.services
    .filter(({ id }) =>
      ['detector', 'promotion', 'manual'].some(key => valueAt(root, ['services', id, 'protocol', 'mysql', key])),
    )
    .map(service => nameOf(service, 'failover')),
  ...(scenario.kubernetes?.sets ?? [])
    .filter(({ id, volume }) => volume === undefined && valueAt(root, ['kubernetes', 'stateful-sets', id, 'volume']))
    .map(({ id }) => `${id} volume`),
  ...(scenario.kubernetes?.sets ?? [])
    .filter(({ id, kind, attaches }) => !attaches && valueAt(root, ['kubernetes', `${kind}s`, id, 'access']))
    .map(({ id }) => `${id} access`),
  ...(scenario.kubernetes?.sets ?? [])
    .filter(({ id, kind }) => {
      const meant = valueAt(root, ['kubernetes', `${kind}s`, id, 'meant'])
      return meant?.kind === 'scalar' && meant.text.toLowerCase() === 'true'
    })
    .map(({ id }) => `${id} meant`),
]

/** The times of nodes and pods, and the promotion of a standby of services. A stated `down` stands for `start`. */
function statedZeros(root: MapTree, { nodes, services, restarts = [] }: Scenario): string[] {
  const has = (...path: string[]): boolean => valueAt(root, path) !== undefined
  const groups = [...new Map(nodes.map(node => [node.group, node]))]
  const ofGroups = groups.flatMap(([group, { boot, process }]) => {
    const hasStart =
      has('nodes', group, 'process', 'start') || POD_SETS.some(kind => has('kubernetes', kind, group, 'start'))
    return [
      ...(has('nodes', group, 'boot') && mean(boot) === 0 ? [`${group} boot`] : []),
      ...(hasStart && process !== undefined && mean(process.start) === 0 ? [`${group} start`] : []),
    ]
  })
  const ofRestarts = restarts
    .filter(({ id, down }) => mean(down) === 0 && has('operations', id, 'restart', 'down'))
    .flatMap(({ service }) => services[service].members.map(n => `${nodes[n].group} start`))
  const ofStandbys = services
    .filter(
      ({ id, standby }) => standby && mean(standby.promotion) === 0 && has('services', id, 'standby', 'promotion'),
    )
    .map(service => nameOf(service, 'promotion'))
  return [...ofGroups, ...ofRestarts, ...ofStandbys]
}

/** Keys of requests at their defaults of one request at a time, a queue of 100, one balancer and one millisecond. */
const statedOfRequests = (root: MapTree, { services, workloads }: Scenario): string[] => [
  ...services
    .filter(({ id, concurrency }) => concurrency === 1 && valueAt(root, ['services', id, 'concurrency']) !== undefined)
    .map(service => nameOf(service, 'concurrency')),
  ...services
    .filter(({ id, queue }) => queue === DEFAULT_QUEUE && valueAt(root, ['services', id, 'queue']) !== undefined)
    .map(service => nameOf(service, 'queue')),
  ...services
    .filter(
      ({ id, balancer }) =>
        balancer?.instances === undefined && valueAt(root, ['services', id, 'balancer', 'instances']),
    )
    .map(service => nameOf(service, 'instances')),
  ...workloads
    .filter(({ id, serviceTime }) => mean(serviceTime) === MILLISECOND && valueAt(root, ['workload', id, 'service']))
    .map(({ id }) => `${id} service`),
]

/** Whether the file states the default value for a service, a workload, or a group of nodes or pods; with `''`, for itself. */
export const isStated = (
  { statedSettings = [] }: Scenario,
  part: string,
  setting:
    | 'boot'
    | 'start'
    | 'promotion'
    | 'concurrency'
    | 'queue'
    | 'service'
    | 'instances'
    | 'traffic'
    | 'latency'
    | 'volume'
    | 'access'
    | 'meant'
    | 'failover',
): boolean => statedSettings.includes(`${part} ${setting}`)

function statedOwners(root: MapTree, { services }: Scenario): string[] {
  return services.flatMap(service => {
    const isStated = (setting: string): boolean =>
      pathsOf(root, service).some(path => {
        const map = valueAt(root, path)
        return (
          map !== undefined && (entryOf(map, setting) ?? entryOf(map, productKeyOf(setting) ?? setting)) !== undefined
        )
      })
    const owners = Object.values(ownersOf(service)).filter(
      owner => isStated(owner.setting) && hasDefaultValue(service, owner),
    )
    return owners.map(({ setting }) => nameOf(service, setting))
  })
}

/** Whether the file leaves the setting that owns a step of a failover to its default. */
export const isDefault = ({ statedSettings = [] }: Scenario, service: Service, owner: Owner): boolean =>
  hasDefaultValue(service, owner) && !statedSettings.includes(nameOf(service, owner.setting))
