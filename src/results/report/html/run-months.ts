import { sum } from '../../../base/numerics/index.js'
import { type Calendar, formatAvailability, inPercent, monthLength } from '../../../base/units/index.js'
import type { MonthlyDowntime, RunResult, ServiceResult, SlaResult } from '../../index.js'
import { figure, grid, named } from '../document/html-elements.js'
import { histogram } from '../drawing/histogram.js'
import { type Content, html } from '../drawing/markup.js'
import { columns } from '../drawing/plots.js'
import { durations, linear, type Scale } from '../drawing/scales.js'
import { counted, duration, grouped } from '../format/numbers.js'
import { percent, shareText } from '../format/percent-text.js'
import { shareCounted } from '../format/service-hours.js'
import { badWhen } from '../run/sla-facts.js'
import type { RunSubjects } from './run-subjects.js'

/** With fewer months a chart would suggest more than is known. */
const FEWEST = 10
const MOST_SERVICES = 2

/** What is counted in a month, and the words for it. */
interface Counted {
  readonly name: string
  /** The name of the share that is left. */
  readonly rest: string
  /** A sentence for the key of a chart, after a space; or empty. */
  readonly meaning: string
  readonly isShare: boolean
  text(amount: number): string
  /** `is down for 5m` */
  has(amount: string): string
  scaleOf(amounts: readonly number[]): Scale
}

const DOWNTIME: Counted = {
  name: 'downtime',
  rest: 'availability',
  meaning: '',
  isShare: false,
  text: duration,
  has: amount => `is down for ${amount}`,
  scaleOf: durations,
}

const shareEdge = (share: number): string => `${inPercent(share, 3)}%`

const FAILED: Counted = {
  ...DOWNTIME,
  name: 'failed requests',
  rest: 'answered',
  isShare: true,
  text: shareEdge,
  has: amount => `fails ${amount}`,
  scaleOf: shares => linear([0, ...shares], shareText),
}

const badMinutes = (errorShare: number): Counted => ({
  ...DOWNTIME,
  name: 'bad minutes',
  rest: 'good minutes',
  meaning: ` A minute is bad if ${badWhen(errorShare)}.`,
  has: amount => `has ${amount} of bad minutes`,
})

/** The months of a service or a workload. */
interface Months extends Pick<ServiceResult, 'id' | 'months' | 'years' | 'hours'> {
  readonly of: Counted
  readonly monthly: MonthlyDowntime | undefined
  /** The amount in each month, summed over trials; null where months do not differ. */
  readonly byMonth: readonly number[] | null
}

const downtimeMonths = (service: ServiceResult): Months => ({
  ...service,
  of: DOWNTIME,
  monthly: service.monthlyDowntime,
  byMonth: service.variesOverTime ? (service.downtimeByMonth ?? []) : null,
})

function slaMonths(id: string, sla: SlaResult, varies: boolean, { scenario, trials }: RunResult): Months {
  const { errorShare, months, years, monthly, shareByMonth } = sla
  const whole = errorShare === undefined ? 1 : monthLength(scenario.calendar as Calendar)
  const byMonth = varies ? shareByMonth.map(share => share * whole * trials.done) : null
  return { id, months, years, monthly, byMonth, of: errorShare === undefined ? FAILED : badMinutes(errorShare) }
}

/** More ways of counting than this appear only in the details. */
const MOST_SLAS = 3

/** The months of requests and of bad minutes that have a target. */
function slaMonthsOf({ workloads, services, result }: RunSubjects): Months[] {
  const all = [...workloads, ...services].flatMap(subject => {
    const service = 'service' in subject ? services.find(({ id }) => id === subject.service) : subject
    const targeted = (subject.slas ?? []).filter(({ objective }) => objective !== null)
    return targeted.map(sla => slaMonths(subject.id, sla, service?.variesOverTime === true, result))
  })
  return all.slice(0, MOST_SLAS)
}

const hasBadMonths = ({ months }: Pick<ServiceResult, 'months'>): boolean =>
  months !== null && months.total >= FEWEST && months.broken >= months.total / 200

/** How single months differ from the average: for the first service, and for another that is measured in the same way. */
export function monthFigures(subjects: RunSubjects): Content {
  const { charted, designs, result } = subjects
  const isLike = (one: ServiceResult): boolean =>
    hasBadMonths(one) || (designs.includes(one) && !hasBadMonths(charted[0]))
  const services = charted.filter((one, i) => i === 0 || isLike(one)).slice(0, MOST_SERVICES)
  const shown = [...slaMonthsOf(subjects), ...services.map(downtimeMonths)]
  return grid(
    shown.map(distributionChart),
    shown.map(one => overTimeChart(one, result)),
  )
}

type Bin = MonthlyDowntime['bins'][number]

const binText = ({ from, to }: Bin, { text }: Counted): string =>
  to === 0 ? 'none' : from === 0 ? `up to ${text(to)}` : `${text(from)} to ${text(to)}`

function distributionChart({ id, monthly, years, of }: Months): Content {
  if (monthly === undefined || monthly.months < FEWEST) return null
  const { months, budget, bins } = monthly
  if (bins[0].months === months) return null
  const isOver = ({ to }: Bin): boolean => budget !== null && to > budget
  const over = bins.filter(isOver).reduce((sum, bin) => sum + bin.months, 0)
  const worst = bins.findLast(bin => bin.months > 0)!
  const without = bins[0].months > 0 && `has no ${of.name} in ${percent(bins[0].months, months)} of months, and `
  const finding =
    over > 0
      ? html`${named(id)} exceeds its error budget${of !== DOWNTIME && ` of ${of.name}`} in ${percent(over, months)} of months${years?.total !== undefined && years.total >= FEWEST && ` and ${percent(years.broken, years.total)} of years`}`
      : html`${named(id)} ${without}${of.has(`at most ${of.text(worst.to)}`)} in the worst month`
  const limit = budget !== null && {
    after: bins.findIndex(({ to }) => to === budget),
    label: `error budget ${of.text(budget)}`,
    beyond: `${percent(over, months)} of months`,
  }
  return figure(
    {
      finding,
      key: `The columns sort ${counted(months, 'simulated month')} by their ${of.name}.${of.meaning}`,
      titles: [`${of.name} in a month`, 'months', 'share'],
      rows: bins.map(bin => [binText(bin, of), grouped(bin.months), percent(bin.months, months)]),
    },
    histogram(
      bins.map(bin => ({ value: bin.months, text: percent(bin.months, months), edge: of.text(bin.to) })),
      limit || null,
    ),
  )
}

/** A longer trial is drawn by years. */
const MOST_MONTHS = 36

function overTimeChart({ id, byMonth, months, of, hours }: Months, { trials, scenario }: RunResult): Content {
  if (byMonth === null) return null
  const [period, size] = byMonth.length > MOST_MONTHS ? ['year', 12] : ['month', 1]
  const length = of.isShare ? 1 : size * monthLength(scenario.calendar as Calendar) * shareCounted({ hours })
  const means = Array.from(
    { length: Math.floor(byMonth.length / size) },
    (_, i) => byMonth.slice(i * size, (i + 1) * size).reduce((a, b) => a + b) / trials.done / (of.isShare ? size : 1),
  )
  const trend = means.length < 3 ? null : trendText(means, period, of)
  if (trend === null) return null
  return figure(
    {
      finding: html`${named(id)} ${trend}`,
      key: `The columns show the ${of.name} in each ${size === 1 ? 'month' : 'year of 12 months'}, as the mean of ${counted(trials.done, 'trial')}. Parts age or faults are scheduled, but small differences are chance.`,
      titles: [period, of.name, of.rest],
      rows: means.map((time, i) => [`${i + 1}`, of.text(time), formatAvailability(Math.min(1, time / length))]),
    },
    columns(means, months === null ? undefined : months.objective * length, of.scaleOf),
  )
}

/** The thirds of a trial must differ by so many standard errors. The error itself comes from few periods. */
const BEYOND_CHANCE = 4

/** The peak if it stands out, or else the change from the first third of a trial to the last; null if that may be chance. */
function trendText(means: readonly number[], period: string, { name, text, has }: Counted): string | null {
  const [most, second] = means.toSorted((a, b) => b - a)
  if (most > 2 * second) return `has its most ${name} in ${period} ${means.indexOf(most) + 1}: ${text(most)}`
  const third = Math.floor(means.length / 3)
  const [first, last] = [means.slice(0, third), means.slice(-third)].map(part => sum(part) / third)
  // Half the mean square of successive differences estimates the variance of a period, with little of a trend in it.
  const steps = means.slice(1).map((mean, i) => mean - means[i])
  const variance = sum(steps.map(step => step * step)) / (2 * steps.length)
  if (Math.abs(last - first) <= BEYOND_CHANCE * Math.sqrt((2 * variance) / third)) return null
  const early = text(first)
  const late = text(last)
  return `${has(early)} a ${period} in the first third of a trial, and ${name === 'downtime' ? 'for ' : ''}${late} in the last`
}
