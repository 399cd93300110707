/** Words for the months of requests, and for bad minutes. */
import { type Calendar, inPercent, MINUTE, monthLength } from '../../../base/units/index.js'
import {
  type ExpectationResult,
  isAbout,
  type RunResult,
  type ServiceResult,
  type SlaResult,
  type WorkloadResult,
} from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { factor, inUnit } from '../format/expectation.js'
import { grouped, threeDigits } from '../format/numbers.js'
import { percent, shareText } from '../format/percent-text.js'
import { brokenFacts, periodOf } from './facts.js'

type Subject = ServiceResult | WorkloadResult

/** The ways of counting by which months are broken: requests if they have a target, or else minutes. */
export function judgedSlas(subject: Subject): SlaResult[] {
  if ('budget' in subject && subject.budget !== null) return []
  const targeted = (subject.slas ?? []).filter(({ objective }) => objective !== null)
  return targeted[0]?.errorShare === undefined ? targeted.slice(0, 1) : targeted
}

/** `at least 5% fail` */
export const badWhen = (errorShare: number): string =>
  `${errorShare < 1 ? 'at least ' : ''}${inPercent(errorShare)}% fail`

/** What stands under a target on good minutes, or on the months or years that they or requests decide. */
export function slaLines(subject: Subject, target: ExpectationResult | undefined, result: RunResult): string[] {
  const isOfPeriods = isAbout(target?.metric, 'periods')
  const slas = isOfPeriods
    ? judgedSlas(subject)
    : (subject.slas ?? []).filter(({ errorShare }) => errorShare !== undefined && errorShare === target?.errorShare)
  return slas.flatMap(sla =>
    sla.errorShare === undefined ? requestLines(sla, subject, result) : minuteLines(sla, result),
  )
}

function spentText({ unavailability, objective }: SlaResult): string {
  const ratio = unavailability.value / objective!
  return ratio > 1 ? `${factor(ratio)} times the error budget` : `${percent(ratio, 1)} of the error budget`
}

const amount = (count: number): string => (count >= 100 ? grouped(Math.round(count)) : `${Number(threeDigits(count))}`)

/** A target for the average can be met while single months miss it. */
function requestLines(sla: SlaResult, subject: Subject, { scenario, trials }: RunResult): string[] {
  const { unavailability, objective } = sla
  if (unavailability.value === 0 || !objective || !('requests' in subject)) return []
  const inMonth = (subject.requests * monthLength(scenario.calendar as Calendar)) / (scenario.horizon * trials.done)
  return [
    `a month may fail ${shareText(objective)} of its requests, about ${amount(objective * inMonth)}`,
    `the average month fails ${shareText(unavailability.value)}, ${spentText(sla)}`,
  ]
}

function minuteLines(sla: SlaResult, result: RunResult): string[] {
  const { errorShare, unavailability, objective, stretches = 0, months } = sla
  if (unavailability.value === 0) return []
  const { calendar, horizon } = result.scenario
  const trial = periodOf(result)
  const { text, length } = trial.isTrial ? trial : { text: 'a month', length: monthLength(calendar as Calendar) }
  const minutes = Math.floor(length / MINUTE)
  const bad = amount(unavailability.value * minutes)
  const allowed = objective === null ? '' : `; ${amount(objective * minutes)} allowed`
  const mean = (unavailability.value * Math.floor(horizon / MINUTE) * result.trials.done) / Math.max(1, stretches)
  const over = months?.broken ? `, and ${percent(months.broken, months.total)} of months have more` : ''
  return [
    `${bad} bad minute${bad === '1' ? '' : 's'} ${text}${allowed}${over}`,
    `a minute is bad if ${badWhen(errorShare!)}; on average ${amount(mean)} in a row are bad`,
  ]
}

/** The same for the details. */
export function slaFacts({ slas = [] }: Subject): Fact[] {
  return slas.flatMap(({ errorShare, unavailability, objective, months, years }) => {
    const periods = [...brokenFacts('month', months), ...brokenFacts('year', years)]
    if (errorShare === undefined) return periods
    const share = inUnit(unavailability, { unit: 'unavailability', metric: '', threshold: objective ?? 0 })
    return [{ label: 'good minutes', value: `${share} have under ${inPercent(errorShare)}% of failures` }, ...periods]
  })
}
