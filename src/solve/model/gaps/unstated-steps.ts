/** Steps of a recovery that take no time only because the file does not state one, each with its starting value. */
import { constant, type Distribution, mean, quantile, uniform } from '../../../base/distributions/index.js'
import { MINUTE, SECOND } from '../../../base/units/index.js'
import { type InstantStep, isAbout, isOfWorkload } from '../../../results/index.js'
import {
  dependenciesOf,
  isPromotedFromOutside,
  isStated,
  type Measure,
  type Scenario,
  type Service,
  usualProcess,
} from '../../../scenario/index.js'
import { instantStepsOf, type StepRate } from '../structure/instant-steps.js'
import { askedBy } from '../structure/needed.js'
import { type CountedRate, USUAL_BOOT } from '../structure/own-waits.js'
import { type Gap, OF_FAILURES } from './gap.js'

interface StepRule {
  /** docs/model/nodes.md has these starting values. */
  readonly length: Distribution
  readonly lengthens: boolean
  why(names: string, count: number): string
  readonly remedy: string
  readonly withLength?: (scenario: Scenario, ids: readonly string[], length: Distribution) => Scenario
}

const FAILOVER = uniform(60 * SECOND, 120 * SECOND)

const lacks = (key: string) => (names: string, count: number) =>
  `${names} ${count === 1 ? 'states' : 'state'} no \`${key}\``

const RULES: Readonly<Record<InstantStep['step'], StepRule>> = {
  promotion: {
    length: FAILOVER,
    lengthens: true,
    why: lacks('promotion'),
    remedy: 'write yours',
    withLength: (scenario, ids, promotion) => ({
      ...scenario,
      // The first primary is promoted too, and must serve before the measuring begins.
      warmup: scenario.warmup + quantile(promotion, 1),
      services: scenario.services.map(one => (ids.includes(one.id) ? withPromotion(one, promotion) : one)),
    }),
  },
  takeover: {
    length: FAILOVER,
    lengthens: false,
    why: names => `a failover of ${names} takes no time`,
    remedy: 'write a `standby`, or `stateful: false` if the members serve side by side',
  },
  // The file does not say whether a quorum has a leader. That of Cassandra has none.
  election: {
    length: constant(10 * SECOND),
    lengthens: false,
    why: names => `any election in ${names} takes no time`,
    remedy: 'write its `protocol`, or `replication` if it has no leader',
  },
  boot: {
    length: constant(USUAL_BOOT),
    lengthens: true,
    why: lacks('boot'),
    remedy: 'write yours',
    withLength: (scenario, groups, boot) => ({
      ...scenario,
      nodes: scenario.nodes.map(node => (groups.includes(node.group) ? { ...node, boot } : node)),
    }),
  },
  start: {
    length: constant(5 * SECOND),
    lengthens: false,
    why: lacks('start'),
    remedy: 'write yours',
    withLength: (scenario, groups, start) => ({
      ...scenario,
      nodes: scenario.nodes.map(node =>
        groups.includes(node.group) ? { ...node, process: { ...usualProcess, ...node.process, start } } : node,
      ),
    }),
  },
}

/** MySQL promotes no replica by itself. The preset assumes a tool that needs five seconds. */
const OF_MYSQL: StepRule = {
  length: constant(30 * MINUTE),
  lengthens: true,
  why: (names, count) => `MySQL has no failover of its own, and ${lacks('detector')(names, count)}`,
  remedy: 'give the preset the `detector` and `promotion` of your tool, or `manual` for a person',
  withLength: (scenario, ids, time) => ({
    ...scenario,
    services: scenario.services.map(one => (ids.includes(one.id) ? { ...one, manual: { fails: 1, time } } : one)),
    statedSettings: [...(scenario.statedSettings ?? []), ...ids.map(id => `${id} failover`)],
  }),
}

function withPromotion(service: Service, promotion: Distribution): Service {
  const { standby, redundancy } = service
  if (standby !== undefined) return { ...service, standby: { ...standby, promotion } }
  if (redundancy.kind !== 'standby') return service
  return { ...service, redundancy: { ...redundancy, config: { ...redundancy.config, promotion } } }
}

/** More names are counted. */
const MOST_NAMED = 2

/** @param s the service that the metric is about */
export function unstatedSteps(scenario: Scenario, s: number, measure: Measure, countedRate?: CountedRate): Gap[] {
  const ofRequests = isOfWorkload(measure)
  const soft = isAbout(measure.metric, 'partial') ? dependenciesOf(scenario.services[s], 'soft') : []
  const called = ofRequests ? askedBy(scenario, s).flatMap(one => calledBy(scenario, one)) : []
  const question = { unplanned: measure.unplanned, others: [...soft, ...called], ofRequests, countedRate }
  const lacksTool = scenario.services.filter(
    one => isPromotedFromOutside(one) && !isStated(scenario, one.id, 'failover'),
  )
  const isOfMysql = (step: string, of: string): boolean => step === 'promotion' && lacksTool.some(({ id }) => id === of)
  const ofMysql = lacksTool.length === 0 ? [] : instantStepsOf(scenario, s, { ...question, counts: isOfMysql })
  const others = instantStepsOf(scenario, s, { ...question, counts: (step, of) => !isOfMysql(step, of) })
  return [...ofMysql, ...others].map((found): Gap => {
    const { step, of, reach } = found
    const rule = ofMysql.includes(found) ? OF_MYSQL : RULES[step]
    const { length, why, remedy, withLength } = rule
    const more = of.length > MOST_NAMED ? ` and ${of.length - 1} more` : ''
    return {
      id: `${step} ${mean(length)} ${reach}`,
      of,
      service: s,
      families: [...OF_FAILURES, ...(step === 'promotion' ? ['leader' as const] : [])],
      why: why(more === '' ? of.join(' and ') : of[0] + more, of.length),
      remedy,
      ...boundOf(found, rule),
      ...(withLength && { withStartingValue: (before: Scenario) => withLength(before, of, length) }),
    }
  })
}

function boundOf({ reach, rate, failovers }: StepRate, rule: StepRule): Pick<Gap, 'share' | 'step' | 'waits'> {
  if (rate === Infinity) return {}
  const { length } = rule
  // A failover lengthens one outage, and its failback is another. So only their share of the time is known.
  if (reach === 'active') return { share: rate * (mean(length) + failovers) }
  // An overlap may be an outage that the figures lack altogether.
  const lengthens = rule.lengthens && reach === 'needed'
  return { step: true, waits: { rate, mean: mean(length), longest: quantile(length, 1), lengthens } }
}

/** The called services that are not dependencies. Simulated requests wait for them all the same. */
function calledBy({ services, workloads }: Scenario, s: number): number[] {
  if (services[s].uncountedCall === undefined) return []
  return (services[s].calls?.stages.flat() ?? []).flatMap(call =>
    call.optional ? [] : workloads[call.workload].service,
  )
}
