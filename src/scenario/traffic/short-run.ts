/** The way to an answer where the requests of a long horizon can be neither simulated nor sampled. */
import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { formatDuration, grouped, MINUTE, SECOND } from '../../base/units/index.js'
import { withMetric } from '../../results/index.js'
import type { Scenario } from '../scenario.js'
import { calledBy } from './fallbacks.js'
import { peakFactor } from './retries.js'

/** An answered request or call has at least its start, two messages and the end of its work. */
export const EVENTS_PER_REQUEST = 4

/** The events of all requests and calls in a microsecond, without retries and faults. */
export const leastEventRate = ({ workloads }: Scenario): number =>
  (EVENTS_PER_REQUEST * sum(workloads.map(({ rate }) => rate))) / SECOND

/** Whether the requests alone probably exceed the limit of events. */
export const exceedsEventLimit = (scenario: Scenario): boolean =>
  leastEventRate(scenario) * scenario.horizon > scenario.limits.eventsPerTrial

/** Long enough for health checks, caches and autoscalers to react, and to recover. */
const USUAL_LENGTH = 10 * MINUTE
/** The share of the limit that the run is planned to use. The rest is for retries and health checks. */
const SHARE_OF_LIMIT = 1 / 8

/** Lines for a scenario file that simulate one crash, and what their result stands for. */
export interface ShortRun {
  readonly lines: readonly string[]
  /** The group of the node that crashes, and the failures of all its nodes in 30 days. */
  readonly group: string
  readonly failuresPerMonth: number
  /** The other groups that requests need, and that fail. */
  readonly others: readonly string[]
}

const MONTH = 30 * 24 * 60 * MINUTE

/**
 * Crashes a node of the group that fails most often, among those that requests need. Null if there is no such node.
 *
 * @param obstacle the id of the workload that cannot be sampled. Its own service comes first.
 */
export function shortRunOf(scenario: Scenario, obstacle: string): ShortRun | null {
  const { workloads, services, nodes, kubernetes, limits } = scenario
  const hostsOf = (s: number): readonly number[] =>
    kubernetes?.sets[services[s].pods?.set ?? -1]?.hosts ?? services[s].members
  const rateOf = (n: number): number => sum(nodes[n].failures.map(({ lifetime }) => MONTH / mean(lifetime)))
  const rateOfGroup = new Map<string, number>()
  for (const [n, { group }] of nodes.entries()) rateOfGroup.set(group, (rateOfGroup.get(group) ?? 0) + rateOf(n))
  const own = workloads.filter(({ id }) => id === obstacle).flatMap(({ service }) => hostsOf(service))
  const needed = workloads.flatMap(({ service }) => calledBy(scenario, service).flatMap(hostsOf))
  const candidates = (own.some(n => rateOf(n) > 0) ? own : needed).map(n => nodes[n])
  if (candidates.length === 0) return null
  const { id, group } = candidates.reduce((most, node) =>
    rateOfGroup.get(node.group)! > rateOfGroup.get(most.group)! ? node : most,
  )
  const affordable = (SHARE_OF_LIMIT * limits.eventsPerTrial) / (leastEventRate(scenario) * peakFactor(scenario))
  const tenth = Math.max(1, Number((Math.min(USUAL_LENGTH, affordable) / 10).toPrecision(1)))
  const tenths = (count: number): string => formatDuration(count * tenth)
  return {
    lines: [
      `horizon: ${tenths(10)}`,
      'trials: 3',
      `faults: { one-crash: { at: ${tenths(1)}, for: ${tenths(5)}, crash: ${id} } }`,
    ],
    group,
    failuresPerMonth: rateOfGroup.get(group)!,
    others: [...new Set(needed.filter(n => rateOf(n) > 0).map(n => nodes[n].group))].filter(other => other !== group),
  }
}

const MOST_NAMED = 4

/** The same as advice, with a line of text before and after the lines of the file. */
export function describeShortRun(scenario: Scenario, obstacle: string): string[] {
  const run = shortRunOf(scenario, obstacle)
  if (run === null) return ['use a `horizon` of minutes, with a scripted fault']
  const { lines, group, failuresPerMonth, others } = run
  const often = Number(failuresPerMonth.toPrecision(2))
  const named = others.slice(0, MOST_NAMED).map(other => `\`${other}\``)
  const scaling = [
    `Nodes of \`${group}\` fail ${often} times a month. Multiply the failed requests of a trial by that.`,
    'If requests fail until the node is back, also multiply by its MTTR over `for`.',
    ...(others.length === 0
      ? []
      : [
          `Do the same for ${named.join(', ')}${others.length > MOST_NAMED ? ' and the other groups' : ''}, which may cost far more.`,
        ]),
    `Add those of other faults, and compare the sum with the error budget${describeBudget(scenario)}.`,
  ]
  return [
    'simulate one fault in a short run. Leave out `expect`, and write:',
    ...lines.map(line => `  ${line}`),
    ...(failuresPerMonth > 0 ? scaling : []),
  ]
}

function describeBudget({ expectations, workloads }: Scenario): string {
  const [target] = withMetric(expectations, 'request-availability')
  const rate = workloads.find(({ id }) => id === target?.subject)?.rate
  if (rate === undefined) return ''
  return ` of ${grouped(Number(((target.threshold * rate * MONTH) / SECOND).toPrecision(3)))} requests`
}
