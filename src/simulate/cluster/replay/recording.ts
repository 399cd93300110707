/** What a trial has shown of its subsystems. Everything is found by its name, so it fits any scenario that has them. */
import type {
  ComponentSummary,
  GroupSummary,
  LedgerSummary,
  QueueSummary,
  ServiceSummary,
  TrialSummary,
} from '../../tallies/index.js'
import type { ErrorChange, OwnChange, TrialHistory } from '../services/history.js'
import type { Cause, Plan } from '../world/plan.js'

/** The figures of a service that do not depend on other services. */
export type OwnFigures = Omit<ServiceSummary, keyof LedgerSummary | 'unplanned'>

interface RecordedService {
  readonly changes: readonly OwnChange[]
  readonly figures: OwnFigures
  readonly group: GroupSummary | undefined
}

export interface Recording extends Pick<TrialSummary, 'events' | 'domains' | 'orders'> {
  /** The causes that its numbers of causes stand for. */
  readonly causes: readonly Cause[]
  readonly services: ReadonlyMap<string, RecordedService>
  readonly errors: ReadonlyMap<string, readonly ErrorChange[]>
  readonly nodes: ReadonlyMap<string, ComponentSummary>
  readonly crews: ReadonlyMap<string, QueueSummary>
  readonly spares: ReadonlyMap<string, QueueSummary>
  /** The number of entries that it holds, by which memory is bounded. */
  readonly size: number
}

/** @param trial of a plan with `keepsHistory` */
export function recordingOf(plan: Plan, trial: TrialSummary): Recording {
  const { scenario, causes, groupOfService } = plan
  const { history, events, domains, orders } = trial as TrialSummary & { readonly history: TrialHistory }
  const byId = <T>(all: readonly { readonly id: string }[] = [], entryOf: (i: number) => T): Map<string, T> =>
    new Map(all.map(({ id }, i) => [id, entryOf(i)]))
  const lists = [...history.services, ...history.errors.values()]
  return {
    events,
    domains,
    orders,
    causes,
    services: byId(scenario.services, s => ({
      changes: history.services[s],
      figures: ownFiguresOf(trial.services[s]),
      group: trial.groups[groupOfService[s]],
    })),
    errors: new Map([...history.errors].map(([source, changes]) => [causes[source].id, changes])),
    nodes: byId(scenario.nodes, n => trial.nodes[n]),
    crews: byId(scenario.crews, crew => trial.crews![crew]),
    spares: byId(scenario.spares, stock => trial.spares![stock]),
    size: lists.reduce((size, { length }) => size + length, scenario.nodes.length + scenario.services.length),
  }
}

/** A new field of a ledger does not compile without an entry. */
const ofLedgers: { readonly [K in keyof LedgerSummary | 'unplanned']-?: true } = {
  measured: true,
  downtime: true,
  spared: true,
  excluded: true,
  degraded: true,
  outages: true,
  censored: true,
  censoredDowntime: true,
  downAtStart: true,
  betweenStarts: true,
  longest: true,
  charges: true,
  causes: true,
  windows: true,
  records: true,
  dropped: true,
  byWindow: true,
  allHours: true,
  unplanned: true,
}

function ownFiguresOf(service: ServiceSummary): OwnFigures {
  const figures: Record<string, unknown> = {}
  for (const key in service) if (!(key in ofLedgers)) figures[key] = service[key as keyof ServiceSummary]
  return figures as OwnFigures
}
