/** Steps of a recovery that take no time only because the file does not state one, each with its starting value. */
import { constant, type Distribution, mean, quantile, uniform } from '../../../base/distributions/index.js'
import { MINUTE, printDuration, SECOND } from '../../../base/units/index.js'
import { type InstantStep, isAbout, isOfWorkload, type ScenarioEdit } from '../../../results/index.js'
import {
  dependenciesOf,
  isPromotedFromOutside,
  isStated,
  linesForMembers,
  linesToWrite,
  type Measure,
  pathOfPods,
  type Scenario,
} from '../../../scenario/index.js'
import { instantStepsOf, type StepRate } from '../structure/instant-steps.js'
import { askedBy } from '../structure/needed.js'
import { type CountedRate, USUAL_BOOT } from '../structure/own-waits.js'
import { type Gap, OF_FAILURES, statedBy } from './gap.js'

interface StepRule {
  /** docs/model/nodes.md has these starting values. */
  readonly length: Distribution
  readonly lengthens: boolean
  why(names: string, count: number): string
  /** The lines that give one part this length. */
  lines(scenario: Scenario, part: string): ScenarioEdit[]
  /** What follows the lines. */
  readonly rest: string
  /** Present if the lines make a choice that the file leaves open, so that a run with them would prove nothing. */
  readonly isChoice?: true
}

const FAILOVER = uniform(60 * SECOND, 120 * SECOND)
const YOURS = 'with your own time'

const lacks = (key: string) => (names: string, count: number) =>
  `${names} ${count === 1 ? 'states' : 'state'} no \`${key}\``

const forMembers = (isQuorum: boolean) => (scenario: Scenario, part: string) =>
  linesForMembers(scenario.services.find(({ id }) => id === part)!, isQuorum)

const RULES: Readonly<Record<InstantStep['step'], StepRule>> = {
  promotion: {
    length: FAILOVER,
    lengthens: true,
    why: lacks('promotion'),
    lines: (_, id) => [{ path: ['services', id, 'standby', 'promotion'], value: '60s..120s' }],
    rest: YOURS,
  },
  takeover: {
    length: FAILOVER,
    lengthens: false,
    why: names => `a failover of ${names} takes no time`,
    lines: forMembers(false),
    rest: `${YOURS}, or \`stateful: false\` if the members serve side by side`,
    isChoice: true,
  },
  // The file does not say whether a quorum has a leader. That of Cassandra has none.
  election: {
    length: constant(10 * SECOND),
    lengthens: false,
    why: names => `any election in ${names} takes no time`,
    lines: forMembers(true),
    rest: 'or the `protocol` or `replication` that it has',
    isChoice: true,
  },
  boot: {
    length: constant(USUAL_BOOT),
    lengthens: true,
    why: lacks('boot'),
    lines: (_, group) => [{ path: ['nodes', group, 'boot'], value: printDuration(USUAL_BOOT) }],
    rest: YOURS,
  },
  start: {
    length: constant(5 * SECOND),
    lengthens: false,
    why: lacks('start'),
    lines: ({ kubernetes }, group) => {
      const set = kubernetes?.sets.find(({ id }) => id === group)
      return [{ path: [...(set === undefined ? ['nodes', group, 'process'] : pathOfPods(set)), 'start'], value: '5s' }]
    },
    rest: YOURS,
  },
}

/** MySQL promotes no replica by itself. The preset assumes a tool that needs five seconds. */
const OF_MYSQL: StepRule = {
  length: constant(30 * MINUTE),
  lengthens: true,
  why: (names, count) => `MySQL has no failover of its own, and ${lacks('detector')(names, count)}`,
  lines: (_, id) => [{ path: ['services', id, 'protocol', 'mysql', 'manual'], value: '30m' }],
  rest: 'for a person, or the `detector` and `promotion` of your tool',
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
    const { length, why, rest, isChoice } = rule
    const lines = of.flatMap(part => rule.lines(scenario, part))
    const more = of.length > MOST_NAMED ? ` and ${of.length - 1} more` : ''
    return {
      id: `${step} ${mean(length)} ${reach}`,
      service: s,
      families: [...OF_FAILURES, ...(step === 'promotion' ? ['leader' as const] : [])],
      why: why(more === '' ? of.join(' and ') : of[0] + more, of.length),
      ...(isChoice ? { remedy: `${linesToWrite(scenario, ...lines)}, ${rest}` } : statedBy(scenario, lines, rest)),
      ...boundOf(found, rule),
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
