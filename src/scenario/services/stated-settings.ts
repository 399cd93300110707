/** Which settings of a failover a file states. A report marks the others as defaults, which a reader should check. */
import type { Owner } from '../../algorithms/protocols/index.js'
import { productKeyOf } from '../language/product-keys.js'
import type { Scenario, Service } from '../scenario.js'
import { valueAt } from '../text/edit-tree.js'
import { entryOf, type MapTree, type Path } from '../text/tree.js'
import { hasDefaultValue, ownersOf } from './failover-owners.js'

const nameOf = ({ id }: Service, setting: string): string => `${id} ${setting}`

/** The maps that may have a setting of a service. */
function pathsOf(root: MapTree, { id, redundancy, replication, pods }: Service): Path[] {
  const own = ['services', id]
  const on = valueAt(root, [...own, 'on'])
  const sets =
    pods === undefined || on?.kind !== 'scalar'
      ? []
      : ['deployments', 'replica-sets', 'stateful-sets'].map(kind => ['kubernetes', kind, on.text])
  const protocol = [...own, 'protocol', replication?.preset ?? redundancy.kind]
  return [[...own, 'standby'], protocol, ['kubernetes'], ...sets]
}

/** The settings that the file states although they have their default values. Other values speak for themselves. */
export function statedSettingsIn(root: MapTree, { services }: Scenario): string[] {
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
