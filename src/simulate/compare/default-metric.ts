import { suggest } from '../../base/diagnostics/index.js'
import { isAbout, isOfWorkload, type Note } from '../../results/index.js'
import { leadService, type Measure, type Scenario, type Workload, writtenServices } from '../../scenario/index.js'
import { metricNamed, readAmount, readMeasure } from '../../scenario/variants/index.js'
import { balancedService } from './balancer-axis.js'
import {
  balancerOf,
  differ,
  hasService,
  isNeverDown,
  pathOf,
  reached,
  requestSettings,
  systemOf,
  systemOfAll,
  used,
  usedByAny,
  uses,
} from './changes.js'
import { availabilityOf, failuresOf, latencyOf, textOf } from './measures.js'
import { CannotCompare, type CompareRequest, type ComparisonInput } from './request.js'
import { wholeMetric } from './short-metrics.js'

/** The metric that decides. */
export interface MetricChoice {
  readonly by: Measure
  /** Where `by` is a latency by default: the failed requests, which may decide instead. */
  readonly otherwise: Measure | null
  readonly notes: readonly Note[]
}

/**
 * When requests decide without `--by`. `balancers`: if the variants differ in a balancer, or two of them in nothing but
 * what requests show. `nothing-else`: if all of them differ in nothing else.
 */
type ByRequests = 'balancers' | 'nothing-else' | 'never'

const DEFAULT_QUANTILE = 0.99

/**
 * The metric of `--by`, or else one that can see what the variants change.
 *
 * @throws CannotCompare
 */
export function decidingMeasure(
  input: ComparisonInput,
  scenarios: readonly Scenario[],
  byRequests: ByRequests,
): MetricChoice {
  const { request } = input
  const [first] = scenarios
  const service = request.balancers === undefined ? request.service : balancedService(first, request.service)
  const ids = first.services.map(({ id }) => id)
  if (service !== undefined && !ids.includes(service)) {
    const meant = suggest(service, ids)
    throw new CannotCompare(`there is no service \`${service}\``, meant === null ? '' : `did you mean \`${meant}\`?`)
  }
  const written = [...first.expectations, ...(first.differences ?? [])]
  if (request.by !== undefined) {
    const main = [service, outermost(first, written)?.subject].find(id => ids.includes(id ?? ''))
    const by = wholeMetric(request.by, first, main ?? topServices(scenarios)[0], service !== undefined)
    return just(input.read(`--by ${by}`, (source, problems) => readMeasure(source, first, problems)))
  }
  const promised = service === undefined ? outermost(first, written) : written.find(one => one.subject === service)
  const services = service === undefined ? topServices(scenarios) : [service]
  if (promised === undefined && services.length === 0)
    throw new CannotCompare('the scenario has no service and no target', 'name a metric with --by')
  const usual = promised ?? availabilityOf(services[0])
  const plain =
    promised === undefined && services.length > 1
      ? just(usual, `nothing depends on ${services.length} of the services`, '--service')
      : just(usual)
  if (byRequests === 'never' || request.timeOnly || isAbout(usual.metric, 'balance')) return plain
  const system = (scenario: Scenario): string =>
    JSON.stringify(promised === undefined ? systemOf(scenario, usual.subject) : systemOfAll(scenario, ids))
  const isAlwaysUp =
    isAbout(usual.metric, 'uptime') && scenarios.every(scenario => isNeverDown(scenario, usual.subject))
  const alike = isAlwaysUp ? [[...scenarios]] : groupsOf(scenarios, system)
  if (byRequests === 'nothing-else' && alike.length > 1) return plain
  const workloads = affectedWorkloads(scenarios, alike, service)
  const isCall = first.workloads.some(({ id, caller }) => id === usual.subject && caller !== undefined)
  if (isOfWorkload(usual) && (isCall || workloads.includes(usual.subject))) return plain
  return (workloads.length > 0 && ofRequests(workloads, written, usual, request)) || plain
}

function just(by: Measure, why?: string, option = '--by'): MetricChoice {
  const notes = why === undefined ? [] : [note(`${why}; ${textOf(by)} decides; ${option} chooses another`)]
  return { by, otherwise: null, notes }
}

const note = (message: string): Note => ({ code: 'R439', severity: 'note', message })

function groupsOf(scenarios: readonly Scenario[], keyOf: (scenario: Scenario) => string): Scenario[][] {
  const groups = new Map<string, Scenario[]>()
  for (const scenario of scenarios) {
    const key = keyOf(scenario)
    groups.set(key, [...(groups.get(key) ?? []), scenario])
  }
  return [...groups.values()]
}

/** The first expectation, unless a later one has the same metric for a service that uses its subject. */
function outermost(scenario: Scenario, [first, ...rest]: readonly Measure[]): Measure | undefined {
  const isAbove = (next: Measure, chosen: Measure): boolean =>
    next.metric === chosen.metric && !isOfWorkload(next) && uses(scenario, next.subject, chosen.subject)
  return rest.reduce((chosen, next) => (isAbove(next, chosen) ? next : chosen), first)
}

/** The services that nothing depends on. First are those that the variants change, then the one with the main workload, then those that use most others. */
export function topServices(scenarios: readonly Scenario[]): string[] {
  const ids = writtenServices(scenarios[0]).map(({ id }) => id)
  const common = ids.filter(id => scenarios.every(scenario => hasService(scenario, id)))
  const below = new Set(scenarios.flatMap(scenario => usedByAny(scenario, common)))
  const top = common.filter(id => !below.has(id))
  if (top.length < 2) return top.length === 1 ? top : [...common, ...ids].slice(0, 1)
  const [first] = scenarios
  const main = first.workloads.length > 0 ? first.services[leadService(first)].id : null
  return top
    .map(id => ({
      id,
      changed: Number(differ(scenarios, scenario => systemOf(scenario, id, used))),
      isMain: Number(id === main),
      size: reached(scenarios[0], id, used).length,
    }))
    .sort((a, b) => b.changed - a.changed || b.isMain - a.isMain || b.size - a.size)
    .map(({ id }) => id)
}

/**
 * The workloads of clients that the variants treat differently, the outermost and largest first.
 *
 * @param alike groups of variants that the usual metric cannot tell apart
 */
function affectedWorkloads(scenarios: readonly Scenario[], alike: readonly Scenario[][], service?: string): string[] {
  const [first] = scenarios
  const own = (scenario: Scenario, id: string) => scenario.workloads.find(one => one.id === id)
  const isAffected = ({ id }: Workload): boolean => {
    const path = (scenario: Scenario) => pathOf(scenario, own(scenario, id)!)
    // Availability does not depend on a service that is only called, but requests do.
    const rest = (scenario: Scenario) =>
      path(scenario).map((one, i) => [requestSettings(scenario, one), i > 0 && systemOf(scenario, one.id)])
    // A service with a replicated log has no balancer that could be chosen.
    const balanced = scenarios.filter(scenario => path(scenario)[0].balancer !== null)
    return differ(balanced, scenario => path(scenario).map(balancerOf)) || alike.some(group => differ(group, rest))
  }
  const size = (workload: Workload): number => reached(first, first.services[workload.service].id, used).length
  return first.workloads
    .filter(({ id, caller }) => caller === undefined && scenarios.every(scenario => own(scenario, id) !== undefined))
    .filter(one => (service === undefined || pathOf(first, one).some(({ id }) => id === service)) && isAffected(one))
    .sort((a, b) => size(b) - size(a) || b.rate - a.rate)
    .map(({ id }) => id)
}

/** A metric of one of these workloads; null if `--target` or `--matters` would get another meaning. */
function ofRequests(
  workloads: readonly string[],
  written: readonly Measure[],
  usual: Measure,
  { target, matters, balancers }: CompareRequest,
): MetricChoice | null {
  const why = 'the variants treat requests differently'
  const promised = written.find(one => isOfWorkload(one) && workloads.includes(one.subject))
  const failures = failuresOf(promised?.subject ?? workloads[0])
  const by = latencyOf(failures.subject, DEFAULT_QUANTILE)
  const amounts = [target, matters].filter(text => text !== undefined)
  if (amounts.length > 0) {
    const isShare = (text: string): boolean => readAmount(metricNamed(failures.metric), text).ok
    if (balancers !== undefined) return just(amounts.every(isShare) ? failures : by, why)
    return usual.metric === 'availability' && amounts.every(isShare) ? just(failures, why) : null
  }
  if (promised !== undefined) return just(promised, why)
  const notes = [note(`${why}; the p99 and the failed requests of ${by.subject} decide; --by chooses another metric`)]
  return { by, otherwise: failures, notes }
}
