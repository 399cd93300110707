/** Causes by what a team can change: failovers apart from the faults that start them, and sums by kind. */
import { failingOverIn } from '../stored-text/index.js'
import type { CauseKind, KindShare } from './cause-shares.js'
import type { CausingFault, EqualCauses } from './equal-causes.js'
import type { CauseShare, ServiceResult } from './result.js'

type Causes = Pick<ServiceResult, 'causes' | 'equalCauses'>

/** The id of the cause of failovers that replace a member which was alive. */
export const FALSE_SUSPICION = 'false-suspicion'

const OF_LINKS = ['partition', 'one-way', 'loss', 'delay']

export { failingOverIn }

/** A cause with what is known of its origin. */
export interface ClassedCause extends Pick<CauseShare, 'id' | 'planned'>, Pick<EqualCauses, 'fault' | 'operation'> {
  readonly label?: string
}

/** What would fix a cause, and the kind under which the JSON of a result counts it. */
// biome-ignore format: a line each for services, nodes, and the rest
const KIND_OF_TROUBLE = {
  failovers: 'failovers', rollouts: 'rollouts', releases: 'releases', providers: 'providers', incidents: 'incidents',
  hangs: 'nodes', exits: 'nodes', 'pod-exits': 'nodes', crashes: 'nodes', 'node-faults': 'nodes', drains: 'other',
  restores: 'restores', domains: 'zones', network: 'network', people: 'people', maintenance: 'maintenance', other: 'other',
} as const satisfies Record<string, CauseKind>

export type Trouble = keyof typeof KIND_OF_TROUBLE

const OF_SINGLE_NODES: Readonly<Record<string, Trouble>> = {
  crash: 'crashes',
  pause: 'hangs',
  'hang-process': 'hangs',
  'kill-process': 'exits',
  'stop-process': 'exits',
  'crash-loop': 'exits',
}

export function troubleOf({ id, label, planned, fault, operation }: ClassedCause): Trouble {
  if (planned) return 'maintenance'
  if (operation !== undefined) return operation.kind === 'drain-nodes' ? 'drains' : 'rollouts'
  // Writes that wait for a replica have a primary all the time.
  if (fault === undefined) return failingOverIn(id, label) === null || id.includes('/stall/') ? 'other' : 'failovers'
  if (fault.isProvider) return 'providers'
  if (fault.effect === 'erase') return 'restores'
  if (fault.isRelease) return 'releases'
  if (fault.strikes === 'service') return 'incidents'
  if (OF_LINKS.includes(fault.effect)) return 'network'
  if (fault.strikes === 'domain') return 'domains'
  if (fault.isOfPods) return 'pod-exits'
  return (fault.strikes === 'node' && OF_SINGLE_NODES[fault.effect]) || 'node-faults'
}

/** Makes the failovers of each service a cause, with the id and the label that formulas give it. The sum stays. */
export function withFailoversApart({ causes }: Causes): CauseShare[] {
  const failovers = new Map<string, number>()
  const faults = causes.flatMap(({ failovers: own, ...cause }): CauseShare[] => {
    let { downtime } = cause
    for (const { service, downtime: part } of own ?? []) {
      failovers.set(service, (failovers.get(service) ?? 0) + part)
      downtime -= part
    }
    return own !== undefined && downtime <= 0 ? [] : [{ ...cause, downtime }]
  })
  const apart = [...failovers].map(([id, downtime]) => ({
    id: `${id}/failover`,
    label: `failovers of ${id}`,
    downtime,
    outages: 0,
  }))
  return [...faults, ...apart]
}

/** The largest first. */
export function kindsOf(service: Causes): KindShare[] {
  const entries = new Map(service.equalCauses?.flatMap(entry => entry.ids.map(id => [id, entry] as const)))
  const sums = new Map<CauseKind, number>()
  const add = (kind: CauseKind, downtime: number): unknown => sums.set(kind, (sums.get(kind) ?? 0) + downtime)
  let whole = 0
  for (const cause of withFailoversApart(service)) {
    const { id, downtime, crew = 0 } = cause
    add(KIND_OF_TROUBLE[troubleOf({ ...entries.get(id), ...cause })], downtime - crew)
    add('people', crew)
    whole += downtime
  }
  return [...sums]
    .filter(([, downtime]) => downtime > 0)
    .sort(([, a], [, b]) => b - a)
    .map(([kind, downtime]) => ({ kind, share: downtime / whole }))
}

/** The fault of an entry, unless it stands for the failovers after all kinds of faults. */
export const singleFaultIn = (entry: EqualCauses | undefined): CausingFault | undefined =>
  entry?.fault?.effect === 'failover' ? undefined : entry?.fault
