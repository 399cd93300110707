import { inPercent } from '../../base/units/index.js'
import { type ComparedMetric, isAbout, isAboutFirstOutage, needsRequests } from '../../results/index.js'
import {
  breaches,
  countedMonth,
  countedYear,
  firstOutageText,
  hoursField,
  logsRequests,
  type Measure,
  needsCounting,
  type Scenario,
  scalesWithLoad,
  serviceWithHours,
  subjectText,
  timeOnly,
  unsampled,
} from '../../scenario/index.js'
import { MEAN_LATENCY, metricNamed, whyUnmeasured } from '../../scenario/variants/index.js'
import { slaText, vary } from '../study/index.js'
import { CannotCompare, type CompareRequest } from './request.js'

export const TOTAL_COST: Measure = { metric: 'cost', subject: '', quantile: 0 }

export const availabilityOf = (subject: string): Measure => ({ metric: 'availability', subject, quantile: 0 })

export const failuresOf = (subject: string): Measure => ({ metric: 'request-availability', subject, quantile: 0 })

export const lostWritesOf = (subject: string): Measure => ({ metric: 'lost-writes', subject, quantile: 0 })

/** The service whose data stands beside each variant: the main one, or else the first that has any; or null. */
export function dataServiceOf(scenarios: readonly Scenario[], main: string | undefined): string | null {
  const ids = scenarios
    .flatMap(({ services }) => services.filter(service => service.replication ?? service.backup))
    .map(({ id }) => id)
  return ids.find(id => id === main) ?? ids[0] ?? null
}

export const latencyOf = (subject: string, quantile: number): Measure => ({ metric: 'latency', subject, quantile })

/** A quantile of all requests, or the mean of the answered ones. */
export const isLatency = ({ metric }: Measure): boolean => isAbout(metric, 'latency')

/** The failed requests that belong to a metric: those in a latency, and those that an idle service turns away. */
export function failuresBeside(measure: Measure, { services, workloads }: Scenario): Measure[] {
  const { metric, subject } = measure
  if (isLatency(measure)) return [failuresOf(subject)]
  const load = workloads.find(({ service, caller }) => caller === undefined && services[service].id === subject)
  return isAbout(metric, 'balance') && load !== undefined ? [failuresOf(load.id)] : []
}

/** As in an expectation: `latency(users, p99)`. */
export function textOf(measure: Measure): string {
  const { metric, quantile, errorShare } = measure
  const subject = subjectText(measure.subject)
  if (errorShare !== undefined) return slaText(measure)
  if (isAboutFirstOutage(measure)) return firstOutageText(measure)
  if (subject === '') return metric
  if (metric === MEAN_LATENCY.name) return `latency(${subject}, mean)`
  if (measure.unplanned) return `${metric}(${subject}, unplanned)`
  const argument = quantile === 0 ? '' : quantile === 1 ? ', max' : `, p${inPercent(quantile)}`
  return `${metric}(${subject}${argument})`
}

export function described(measure: Measure, scenario: Scenario): ComparedMetric {
  const { metric } = measure
  const { unit } = metricNamed(metric)
  const s = serviceWithHours(scenario, measure)
  const periods = { month: countedMonth(scenario, s), year: countedYear(scenario, s), horizon: scenario.horizon }
  return {
    text: textOf(measure),
    metric,
    unit,
    ...(measure.unplanned && { unplanned: true }),
    ...periods,
    ...hoursField(scenario, s),
  }
}

export function requireMeasure(name: string, scenario: Scenario, measure: Measure): void {
  const why = whyUnmeasured(scenario, measure)
  if (why === null) return
  const help = 'all variants need the same metric with the same subject; --by chooses another'
  throw new CannotCompare(`\`${name}\` has no \`${textOf(measure)}\`: ${why}`, help)
}

/** The scenario whose trials count the months, minutes and first outages of these measures too. */
function counting(scenario: Scenario, measures: readonly Measure[]): Scenario {
  const compared = measures
    .filter(one => needsCounting(one) || isAboutFirstOutage(one))
    .map(({ metric, subject, quantile, errorShare, period, minLength, ofWorkload }) => ({
      metric,
      subject,
      quantile,
      ...(errorShare !== undefined && { errorShare }),
      ...(period !== undefined && { period }),
      ...(minLength !== undefined && { minLength }),
      ...(ofWorkload && { ofWorkload }),
    }))
  return compared.length === 0 ? scenario : { ...scenario, compared }
}

/** The scenario as it is simulated. Requests are left out unless they can affect one of the measures. */
export function toSimulate(given: Scenario, measures: readonly Measure[], request: CompareRequest): Scenario {
  const written = counting(given, measures)
  const asked = measures.find(needsRequests)
  if (asked !== undefined && request.timeOnly)
    throw new CannotCompare(`--time-only cannot measure \`${textOf(asked)}\``)
  const [breach] = request.timeOnly ? breaches(written, 'time-only') : []
  if (breach !== undefined)
    throw new CannotCompare(`--time-only cannot leave out the requests, because ${breach.reason}`)
  const [refused] =
    request.traffic === 'sampled' || (request.traffic === undefined && written.traffic !== undefined)
      ? unsampled(written)
      : []
  if (refused !== undefined) throw new CannotCompare(`--traffic sampled does not support ${refused.of}: ${refused.why}`)
  const traffic = request.traffic ?? (written.traffic === undefined ? 'full' : 'sampled')
  const { scenario } = vary(written, { fidelity: request.fidelity, traffic })
  const loadsLog = scenario.workloads.some(({ service }) => logsRequests(scenario.services[service]))
  if (asked !== undefined || scalesWithLoad(written) || (loadsLog && !request.timeOnly)) return scenario
  const { traffic: _, ...rest } = scenario
  return timeOnly({ ...rest, expectations: scenario.expectations.filter(e => !needsRequests(e)) })
}
