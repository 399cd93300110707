import { MINUTE } from '../../../base/units/index.js'
import { type ExpectationResult, type ServiceResult, unavailabilityAllowedBy } from '../../index.js'
import type { Ranking } from '../document/blocks.js'
import { grouped } from '../format/numbers.js'
import { percent, wholePercent } from '../format/percent-text.js'
import { countedYearIn, type WithHours } from '../format/service-hours.js'
import { type CauseGroup, causeGroups } from './causes.js'
import { mainCauses } from './ranking.js'

type Causes = Pick<ServiceResult, 'causes' | 'equalCauses'>

/** What the results of a run and of formulas have in common. */
interface Result {
  readonly services: readonly WithHours[]
  readonly scenario: { readonly calendar: string }
  readonly expectations: readonly Pick<ExpectationResult, 'metric' | 'subject' | 'op' | 'threshold' | 'unit'>[]
}

export interface Risk extends CauseGroup {
  /** Downtime in minutes a year. */
  readonly minutes: number
  readonly isTooBig: boolean
}

export interface RiskTable {
  /** The largest first. Some may be sums of many. */
  readonly risks: readonly Risk[]
  /** Bad minutes a year of all risks, and those that the target allows; null without a target. */
  readonly minutes: number
  readonly budget: number | null
}

/** Google's sheet calls a risk too big above this share of the error budget. */
const TOO_BIG = 0.25
export const TOO_BIG_TEXT = 'over a quarter of the error budget'

/** Null unless a fault with `errors` is among the causes of the service. */
export function riskTableOf(id: string, causes: Causes, unavailability: number, result: Result): RiskTable | null {
  if (!causes.equalCauses?.some(({ fault }) => fault?.share !== undefined)) return null
  const year = countedYearIn(result, id)
  const minutes = (unavailability * year) / MINUTE
  const allowed = result.expectations.flatMap(target => {
    const share = target.subject === id ? unavailabilityAllowedBy(target, year) : null
    return share === null ? [] : [(share * year) / MINUTE]
  })
  const budget = allowed.length > 0 && Math.min(...allowed) > 0 ? Math.min(...allowed) : null
  const all = causeGroups(causes)
  const whole = all.reduce((sum, { downtime }) => sum + downtime, 0)
  if (whole === 0) return null
  const rows = mainCauses(causes, MOST_RISKS - 1)
  const singles = new Set(all.map(({ label }) => label))
  const risks = rows.map(cause => {
    const own = (minutes * cause.downtime) / whole
    return { ...cause, minutes: own, isTooBig: singles.has(cause.label) && budget !== null && own > TOO_BIG * budget }
  })
  return { risks, minutes, budget }
}

/** `91.3`, `1,204` */
export const minutesText = (minutes: number): string =>
  minutes >= 999.95 ? grouped(Math.round(minutes)) : minutes >= 0.1 ? minutes.toFixed(1) : '<0.1'

/** The title of the column that `riskShareText` fills. */
export const shareTitle = ({ budget }: RiskTable): string => (budget === null ? 'share' : 'of budget')

export const riskShareText = ({ minutes }: Risk, table: RiskTable): string =>
  table.budget !== null && minutes > table.budget
    ? wholePercent(minutes, table.budget)
    : percent(minutes, table.budget ?? table.minutes)

/** `217.1 bad minutes a year, of an error budget of 262.8` */
export const totalText = ({ minutes, budget }: RiskTable): string =>
  `${minutesText(minutes)} bad minutes a year${budget === null ? '' : `, of an error budget of ${minutesText(budget)}`}`

export function riskRanking(table: RiskTable): Ranking {
  const { risks } = table
  return {
    titles: ['risks', 'bad minutes', shareTitle(table)],
    rows: risks.map(risk => [risk.label, minutesText(risk.minutes), riskShareText(risk, table)]),
    asides: risks.map(({ isTooBig, singlePoint }) =>
      isTooBig ? 'too big' : singlePoint ? 'single point of failure' : '',
    ),
    remarks: [totalText(table), ...(risks.some(({ isTooBig }) => isTooBig) ? [`too big: ${TOO_BIG_TEXT}`] : [])],
  }
}

const MOST_RISKS = 50
