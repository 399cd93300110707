import { say, words } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { hasNoNodes } from '../services/service-kind.js'
import { type Reading, report } from '../shape/reading.js'
import type { Place } from '../text/tree.js'

/** Whether other services come from another file, as they do where a file extends a draft that has dropped this one. */
const isOnlyChanged = ({ source }: Place, { services }: Root): boolean =>
  services.some(({ namePlace }) => namePlace.source !== source)

/** Reports services without members that would always be up, and those that get restarts. */
export function checkServicesWithoutNodes(root: Root, scenario: Scenario, reading: Reading): void {
  const struck = new Set(scenario.faults.flatMap(({ effect }) => (effect.kind === 'errors' ? [effect.service] : [])))
  for (const [s, service] of scenario.services.entries()) {
    if (!hasNoNodes(service)) continue
    const { id, dependsOn } = service
    const place = root.services[s].namePlace
    const canFail = struck.has(s) || service.provider !== undefined || service.errors !== undefined
    if (!canFail && dependsOn.every(({ kind }) => kind === 'soft')) {
      report(reading, 'S237', place, say`${id} has no ${'on'}, and nothing can take it down`, {
        help: [
          words('name the nodes that it runs on with `on`, or write the `availability` of a service that you rent'),
          say`or give it a hard dependency, or a fault with ${`errors: { service: ${id}, share: 100% }`}`,
          ...(isOnlyChanged(place, root)
            ? [say`if you meant to change ${id} of the file that this one extends: it has no such service now`]
            : []),
        ],
      })
    }
    const restart = root.operations.find(({ value }) => value.restart !== null && value.service?.value === id)
    if (restart !== undefined) {
      report(reading, 'S236', restart.namePlace, say`${id} has no nodes to restart`, {
        help: [words('name its nodes with `on`, or write the downtime as a fault with `errors`')],
      })
    }
  }
}
