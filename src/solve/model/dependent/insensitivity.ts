/**
 * Which distributions the long run depends on beyond their means. A group is a closed network of queues. If each queue
 * serves all its jobs at one exponential rate, the network has product form, and the times at all other stations may
 * have any distribution (the BCMP theorem).
 */

import { type Distribution, mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { withoutColon } from '../../../results/stored-text/index.js'
import type { Group, Kind } from './group-data.js'
import { MOST_STAGES, meanOf, stageCountOf, type Time, workOf } from './steps.js'

const stagesIn = (times: readonly Time[]): number =>
  sum(times.map(([distribution]) => stageCountOf(distribution) ?? Infinity))

export const isExponential = (distribution: Distribution): boolean => stageCountOf(distribution) === 1

/** Whether jobs become ready in the order of their failures. */
export const keepOrder = (kinds: readonly Kind[]): boolean =>
  kinds.every(
    ({ detect, scale }) =>
      detect.kind === 'constant' && detect.value * scale === mean(kinds[0].detect) * kinds[0].scale,
  )

/** Whether the order in queues, and the distributions of repairs and deliveries, change no share of time. */
export function hasProductForm(group: Group): boolean {
  const { kinds, crews, stocks, standbys } = group
  const isFair = crews.every(({ hours }, c) => {
    const own = kinds.filter(({ crew }) => crew === c)
    const isEqual = own.every(kind => stagesIn(workOf(kind)) === 1 && meanOf(workOf(kind)) === meanOf(workOf(own[0])))
    return hours === undefined && isEqual && (own.length === 1 || keepOrder(own))
  })
  if (!isFair || standbys.some(({ classes }) => classes.length > 1)) return false
  if (stocks.length === 0) return true
  // Without a stock a delivery is one more delay. With repairs that take no time, this is Erlang's loss system.
  const [only] = kinds
  const isInstant = meanOf([...workOf(only), [only.boot, 1]]) === 0
  return kinds.length === 1 && mean(only.detect) === 0 && (stocks[0].count === 0 || isInstant)
}

/** The times of a group whose distribution matters and has no exponential stages, in words. */
export function sensitiveTimes(group: Group, isLongRun = true): string[] {
  const { kinds, crews, stocks, standbys } = group
  const isProduct = isLongRun && hasProductForm(group)
  const livesMatter = !isProduct || standbys.length > 0 || stocks.some(({ count }) => count > 0)
  const named = (what: string, isOdd: (kind: Kind) => boolean): string[] => {
    const families = [...new Set(kinds.filter(isOdd).map(({ family }) => withoutColon(family)))]
    const others = families.length > 1 ? ` and ${families.length - 1} more` : ''
    return families.length === 0 ? [] : [`the distribution of ${what} (${families[0]}${others})`]
  }

  // In a chain of product form, the long run depends on repairs only by their means.
  const lives = livesMatter ? named('up times', ({ life }) => !isExponential(life)) : []
  if (isProduct) return lives
  const hasOdd = (times: readonly Time[]): boolean => stagesIn(times) > MOST_STAGES

  return [
    ...lives,
    ...named('detection times', ({ detect }) => hasOdd([[detect, 1]])),
    ...(kinds.some(({ response }) => hasOdd([[response, 1]])) ? ['the distribution of response times'] : []),
    ...named('repair times', kind => hasOdd(workOf(kind).slice(hasOdd([[kind.response, 1]]) ? 1 : 0))),
    ...named('boot times', kind =>
      hasOdd([[kind.boot, 1], ...(kind.crew === null && !hasOdd(workOf(kind)) ? workOf(kind) : [])]),
    ),
    ...stocks.flatMap(({ id, restock }) =>
      stagesIn([[restock, 1]]) > 1 ? [`the distribution of delivery times (${id})`] : [],
    ),
  ].concat(crews.flatMap(({ id, hours }) => (hours === undefined ? [] : [`the hours of ${id}`])))
}
