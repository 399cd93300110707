/** Preventive failover: what warnings and false alarms do to the losses of a leader. */

import { constant, type Distribution, mean, quantile, survival } from '../../../base/distributions/index.js'
import { exp, expm1, sum } from '../../../base/numerics/index.js'
import { type FailureWarning, handOverOf, type Scenario, type Service, warningsOf } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { failureModeFor } from '../components/component.js'
import type { LeaderFault } from './leader-faults.js'
import type { LeaderLosses } from './leadership.js'

/** The hand-overs of a service with one kind of reason. The failbacks after them are in `unavailability` alone. */
export interface HandOvers {
  /** Per microsecond. */
  readonly rate: number
  readonly unavailability: number
}

/** The mean downtime of a hand-over, and the hand-overs after true warnings and after false alarms. */
export interface HandOverDowntime {
  readonly length: number
  readonly warned: HandOvers
  readonly falseAlarms: HandOvers
}

/** The time of a hand-over. A transfer of leadership skips the detection, and takes the `rest` of a failover. */
export function handOverDistribution(service: Service, rest: number, factor: number): Distribution {
  const own = handOverOf(service)
  const { redundancy } = service
  if (own === null) return constant(rest)
  // Faster failovers have a faster promotion, which is also the default of a hand-over.
  const isPromotion = redundancy.kind === 'standby' && redundancy.config.handOver === undefined
  return isPromotion && factor !== 1 ? constant(factor * mean(own)) : own
}

/** Failbacks are divided by the number of times that the lead has moved for each reason. */
export function handOversOf(losses: LeaderLosses, length: number, failsBack: boolean): HandOverDowntime {
  const { rate, warned, warnedTime, alarms, alarmTime, returns } = losses
  const back = failsBack && returns > 0 ? returns / (rate + warned + alarms) : 0
  return {
    length,
    warned: { rate: warned, unavailability: warnedTime + back * warned },
    falseAlarms: { rate: alarms, unavailability: alarmTime + back * alarms },
  }
}

/** The warning of the failure mode that a component stands for. */
const warningOf = (scenario: Scenario, component: Component): FailureWarning | undefined =>
  component.part.kind === 'node' && component.bootStage === undefined
    ? failureModeFor(scenario, component)?.warning
    : undefined

const STEPS = 512

/** The chance that a hand-over ends before the failure. */
function chanceInTime(handOver: Distribution, lead: Distribution): number {
  if (handOver.kind === 'constant') return survival(lead, handOver.value)
  if (lead.kind === 'constant') return 1 - survival(handOver, lead.value)
  let late = 0
  for (let i = 0; i < STEPS; i++) late += survival(handOver, quantile(lead, (i + 0.5) / STEPS))
  return 1 - late / STEPS
}

/** What one member's warnings add up to. Rates are per microsecond. */
interface Monitored {
  readonly m: number
  /** The rate of announced failures, and of false alarms. */
  readonly announced: number
  readonly alarms: number
  /** The mean numbers of true warnings and of false alarms at a moment. */
  readonly warnedLoad: number
  readonly alarmLoad: number
  /** An upper bound on the share of time in which it is down or copies. */
  readonly unready: number
}

/** The faults of a service's members with their warnings, and the errors of treating them one at a time. */
export class Warned {
  readonly faults: readonly LeaderFault[]
  readonly #members: readonly Monitored[]
  /** The time within every lead in which a hand-over can still begin. */
  readonly #window: number
  readonly #inTime: number
  readonly #scenario: Scenario
  readonly #service: Service
  readonly #length: number

  constructor(
    scenario: Scenario,
    service: Service,
    { candidates, catchUp }: { readonly candidates: readonly number[]; readonly catchUp: number },
    handOver: Distribution,
    faults: readonly LeaderFault[],
  ) {
    this.#scenario = scenario
    this.#service = service
    this.#length = mean(handOver)
    const warnings = candidates.map(m => warningsOf(scenario.nodes[service.members[m]]))
    const marked = faults.map(fault =>
      announced(fault, fault.component && warningOf(scenario, fault.component), handOver),
    )
    this.#members = candidates.map((m, i) => {
      const own = marked.filter(({ members }) => members?.has(m))
      return {
        m,
        announced: sum(own.map(({ rate, warning }) => rate * (warning?.share ?? 0))),
        alarms: sum(warnings[i].map(({ falseEvery = Infinity }) => 1 / falseEvery)),
        warnedLoad: sum(own.map(({ rate, warning }) => (warning ? rate * warning.share * warning.lead : 0))),
        alarmLoad: sum(warnings[i].map(({ lead, falseEvery = Infinity }) => mean(lead) / falseEvery)),
        unready: sum(own.map(({ rate, meanDown }) => rate * (meanDown + catchUp))),
      }
    })
    const leads = warnings.flat().map(({ lead }) => lead)
    this.#window = Math.max(0, Math.min(...leads.map(lead => quantile(lead, 0))) - mean(handOver))
    this.#inTime = Math.min(...leads.map(lead => chanceInTime(handOver, lead)))
    // While all members have a false alarm, a further one changes nothing.
    const free = 1 - this.#members.reduce((all, { alarmLoad }) => all * -expm1(-alarmLoad), 1)
    const alarms = this.#members.filter(one => one.alarms > 0).map(one => alarmsOf(one, free, mean(handOver)))
    this.faults = [...marked, ...alarms]
  }

  /**
   * Lowers a bound on the downtime to the hand-overs that surely happen, because no member is warned or down at their
   * time. A transfer of leadership may cost much less than an election.
   */
  least(downtime: number, { warnedTime, alarmTime }: LeaderLosses): number {
    const load = sum(this.#members.map(one => one.warnedLoad + one.alarmLoad + one.unready))
    const transfers = handOverOf(this.#service) === null ? warnedTime + alarmTime : 0
    return exp(-load) * this.#inTime * Math.max(0, downtime - transfers)
  }

  /**
   * An upper bound on the rate of announced failures that find no heir. The chance that false alarms cover a whole
   * window is that of a Poisson process without a gap.
   *
   * @param withUnready whether heirs count that are down
   */
  rateWithoutHeir(withUnready: boolean): number {
    const blocked = this.#members.map(
      ({ alarms, alarmLoad, warnedLoad, unready }) =>
        Math.max(0, -expm1(-alarmLoad) - exp(-alarmLoad) * alarms * this.#window) +
        warnedLoad +
        (withUnready ? unready : 0),
    )
    const ofOthers = (i: number): number => Math.min(1, ...blocked.filter((_, j) => j !== i))
    return Math.max(0, ...this.#members.map(({ announced }, i) => announced * ofOthers(i)))
  }

  /** The downtime that the estimate lacks, if a failover takes so long. */
  omissions(failover: number): { readonly reason: string; readonly most: number }[] {
    // A member that takes over while it is warned hands over once more.
    const most = 2 * this.rateWithoutHeir(true) * (failover + 2 * this.#length)
    const withoutHeir = { reason: 'a warned member may find no other that is up and not warned', most }
    if (this.#service.dormancy === undefined) return [withoutHeir]
    return [withoutHeir, { reason: 'a warned member ages on after it has handed over', most: this.#overlap() }]
  }

  /** Two members age during the lead, so both may fail in it. The mean length of a repair that waits is not known here. */
  #overlap(): number {
    const modes = this.#service.members.flatMap(n => this.#scenario.nodes[n].failures)
    const warnedLoad = Math.max(0, ...this.#members.map(one => one.warnedLoad))
    if (warnedLoad > 0 && modes.some(({ crew, spares }) => (crew ?? spares) !== undefined)) return Infinity
    return 2 * warnedLoad * Math.max(...this.#members.map(({ unready }) => unready))
  }
}

function announced(fault: LeaderFault, warning: FailureWarning | undefined, handOver: Distribution): LeaderFault {
  if (warning === undefined) return fault
  const { share, lead } = warning
  const length = Math.min(mean(handOver), mean(lead))
  return { ...fault, warning: { share, prevented: share * chanceInTime(handOver, lead), lead: mean(lead), length } }
}

function alarmsOf({ m, alarms, alarmLoad }: Monitored, free: number, length: number): LeaderFault {
  const lead = alarmLoad / alarms
  return {
    label: 'false alarms',
    kind: 'alarm',
    members: new Set([m]),
    isFatal: false,
    rate: free * alarms,
    share: 0,
    meanDown: 0,
    within: () => 0,
    warning: { share: 1, prevented: 1, lead, length },
  }
}
