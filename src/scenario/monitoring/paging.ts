/** Questions about the pagers of a scenario, and about the repairs that wait for them. */
import type { PagerConfig } from '../../algorithms/alerts/pager/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import { lengthOfRepair } from '../faults/fault-kinds.js'
import type { FailureMode, Fault, Scenario, Service } from '../scenario.js'
import type { Pager, PageWait } from './pagers.js'

/** The pager at an index among all detectors; undefined for a group of nodes. */
export const pagerAt = ({ detectors, pagers }: Pick<Scenario, 'detectors' | 'pagers'>, d: number): Pager | undefined =>
  pagers?.[d - detectors.length]

/** The groups of detectors, and then the pagers. */
export const allDetectors = (scenario: Pick<Scenario, 'detectors' | 'pagers'>): { readonly id: string }[] => [
  ...scenario.detectors,
  ...(scenario.pagers ?? []),
]

/** What has a series `up`: the nodes of a service, its member services, or else the service itself. Pods have none. */
export function scrapeTargetsOf(
  { members, of, pods }: Service,
  s: number,
): { readonly kind: 'node' | 'service'; readonly indices: readonly number[] } {
  if (members.length > 0) return { kind: 'node', indices: pods === undefined ? members : [] }
  return { kind: 'service', indices: of ?? [s] }
}

export const longestIntervalOf = ({ rules, evaluationInterval }: PagerConfig): number =>
  Math.max(...rules.map(({ interval }) => interval ?? evaluationInterval))

/** The most by which the times of scrapes and evaluations move a page. A recording rule may be an evaluation behind. */
export const jitterOf = ({ config }: Pager): number => config.scrapeInterval + 2 * longestIntervalOf(config)

/** The names of the alerting rules. Equal ones are numbered. */
export function alertNamesOf({ config }: Pager): string[] {
  const names = config.rules.flatMap(({ kind, name }) => (kind === 'alert' ? [name] : []))
  return names.map((name, i) =>
    names.indexOf(name) === names.lastIndexOf(name)
      ? name
      : `${name} #${names.slice(0, i + 1).filter(other => other === name).length}`,
  )
}

/** A failure or fault whose repair waits for a page. */
interface PagedRepair {
  /** The id of its cause, and the name that it shares with equal ones. */
  readonly id: string
  readonly family: string
  readonly page: PageWait
  readonly delay: Distribution
}

export function pageWaitsOf({ pagers, domains, nodes, faults }: Scenario): PagedRepair[] {
  if (pagers === undefined) return []
  const paged = (id: string, family: string, { page, repair }: Pick<Fault, 'page' | 'repair'>): PagedRepair[] =>
    page === undefined ? [] : [{ id, family, page, delay: repair!.detect }]
  return [
    ...domains.flatMap(({ id, kind, failures }) =>
      failures.flatMap(mode => paged(`${kind} ${id}/${mode.name}`, `${kind}: ${mode.name}`, mode)),
    ),
    ...nodes.flatMap(({ id, group, failures }) =>
      failures.flatMap(mode => paged(`${id}/${mode.name}`, `${group}: ${mode.name}`, mode)),
    ),
    ...faults.flatMap(fault => paged(fault.id, fault.id, fault)),
  ]
}

/** Changes the failures of some parts. The nodes of a group keep sharing one list, which others use as a key. */
export function withModes<P extends { readonly failures: readonly FailureMode[] }>(
  parts: readonly P[],
  change: (mode: FailureMode) => FailureMode,
): P[] {
  const lists = new Map<P['failures'], P['failures']>()
  return parts.map(part => {
    if (!lists.has(part.failures)) lists.set(part.failures, part.failures.map(change))
    return { ...part, failures: lists.get(part.failures)! }
  })
}

/** The scenario with a time of detection in place of each wait for a page. */
export function withPageDelays(scenario: Scenario, delayOf: (wait: PageWait) => Distribution): Scenario {
  const timed = <T extends Pick<Fault, 'page' | 'repair'>>(failure: T): T => {
    const { page, ...rest } = failure
    return page === undefined ? failure : ({ ...rest, repair: { ...failure.repair, detect: delayOf(page) } } as T)
  }
  return {
    ...scenario,
    nodes: withModes(scenario.nodes, timed),
    domains: withModes(scenario.domains, timed),
    faults: scenario.faults
      .map(timed)
      .map(one => (one.repair ? { ...one, duration: lengthOfRepair(one.repair) } : one)),
  }
}
