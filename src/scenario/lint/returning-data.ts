import { say, words } from '../../base/diagnostics/index.js'
import { isAbout } from '../../results/index.js'
import { serviceStruck } from '../faults/fault-kinds.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { servicesBehind } from '../services/nesting.js'
import { canLoseData, holdsCopies, storedDataOf } from '../services/storage.js'
import type { Warn } from './warn.js'

const OF_OUTAGES = ['uptime', 'requests', 'periods', 'minutes'] as const

const BACKUP = '{ every: 1d, restore: 4h }'

/** A domain with all that lie around it. */
const around = (scenario: Scenario, d: number): number[] =>
  d < 0 ? [] : [d, ...around(scenario, scenario.domains[d].parent)]

/** Without a backup, erased data is back when the repair ends. That is right only while other copies remain. */
export function warnOfReturningData(root: Root, scenario: Scenario, warn: Warn): void {
  const { services, nodes, domains, faults, workloads, expectations } = scenario
  if (
    ![...nodes, ...domains].some(({ failures }) => failures.some(({ erases }) => erases)) &&
    !faults.some(({ erases }) => erases)
  )
    return
  const subjects = expectations.filter(({ metric }) => isAbout(metric, ...OF_OUTAGES)).map(({ subject }) => subject)
  const targeted = subjects.flatMap(subject => {
    const s = services.findIndex(({ id }) => id === subject)
    return s >= 0 ? [s] : workloads.filter(({ id }) => id === subject).map(({ service }) => service)
  })
  for (const s of servicesBehind(services, targeted).filter(n => n < root.services.length)) {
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
    warn(
      'S365',
      root.services[s].namePlace,
      message,
      [
        say`write how the data returns, as in ${`backup: ${BACKUP}`}${words(keepsData ? '' : ', or `stateful: false` if it has none')}`,
      ],
      {
        services: [service.id],
        families: OF_OUTAGES,
        lines: [{ path: ['services', service.id, 'backup'], value: BACKUP }],
      },
    )
  }
}
