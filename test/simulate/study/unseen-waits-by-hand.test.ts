// Bounds on repairs that wait for a crew or a spare. Each expected value is derived by hand.
import { describe, expect, it } from 'vitest'
import { mean } from '../../../src/base/distributions/index.js'
import { HOUR } from '../../../src/base/units/index.js'
import { repairLoadsOf } from '../../../src/scenario/index.js'
import { ofLongWaits, ofWaitingFault } from '../../../src/simulate/study/unseen/waits/long-waits.js'
import { withHoldUp, withLeastWaits } from '../../../src/simulate/study/unseen/waits/stand-in.js'
import { holdUpsOf, WAITS } from '../../../src/simulate/study/unseen/waits/wait-times.js'
import { about, DOWN_HOUR_IN_1000, ONCE_IN_1000_HOURS, planOf, steadyPlanOf, totalOf } from './support/by-hand.js'

/** Times are rounded up to a grid with four points for each doubling, so a figure may be up to 19% higher. */
const roundedUp = (value: number) => about(1.095 * value, 0.09)

const holdUpsIn = ({ scenario }) => holdUpsOf(scenario, repairLoadsOf(scenario))
const meanHoldUpIn = plan => holdUpsIn(plan)[0].masses.reduce((sum, mass, i) => sum + mass * WAITS.times[i], 0)
const repairTimeIn = scenario => mean(scenario.nodes[0].failures[0].repair.repair)
const DAY_CREW = 'crews: { ops: { hours: 06:00-18:00 } }'
const WITHOUT_SPARES = `${DOWN_HOUR_IN_1000}, spares: { count: 0, restock: { constant: 10h } }`

describe('the mean hold-up of a repair', () => {
  it.each([
    // Half of the failures come in the 12 closed hours, and wait for half of them.
    ['by closed hours is a quarter of them', DOWN_HOUR_IN_1000, DAY_CREW, 12 / 4],
    // The response exceeds its mean with the chance 1 / e, and then by another mean.
    [
      'by a response is its excess over the mean',
      DOWN_HOUR_IN_1000,
      'crews: { ops: { response: { exponential: 1h } } }',
      1 / Math.E,
    ],
    // At a load of 0.5, the crew counts as busy with the chance (1 − e^−0.5) / (1 − 0.5). The job then waits for
    // 1 / (1 − 0.5) residual jobs of 0.5 h, and blocks the others for its own hour.
    [
      'by a queue follows Pollaczek and Khinchine',
      'count: 100, mtbf: 199h, mttr: { constant: 1h }',
      'crews: { ops: { count: 1 } }',
      ((1 - Math.exp(-0.5)) / 0.5) * 2 * 0.5 + 1,
    ],
  ])('%s', (_, nodes, crews, hours) => {
    expect(meanHoldUpIn(steadyPlanOf(`${nodes}, crew: ops`, '', crews)) / HOUR).toEqual(roundedUp(hours))
  })
})

it('a queue at a load of 75% persists for four times a hold-up', () => {
  const plan = steadyPlanOf(
    'count: 150, mtbf: 199h, mttr: { constant: 1h }, crew: ops',
    '',
    'crews: { ops: { count: 1 } }',
  )
  expect(holdUpsIn(plan)[0].persistence).toEqual(about(1 / (1 - 150 / 200)))
})

it('a repair finds its one spare gone if another node has failed within a delivery', () => {
  const [{ masses }] = holdUpsIn(steadyPlanOf(`count: 10, ${WITHOUT_SPARES.replace('count: 0', 'count: 1')}`, ''))
  // Ten nodes order 10 × 10 h / 1,000 h = 0.1 spares in a delivery.
  expect(1 - masses[0]).toEqual(about(1 - Math.exp(-0.1), 0.01))
})

describe('a repair of 1 h in a stand-in scenario', () => {
  it('has the mean response and the mean wait for the opening added', () => {
    const { scenario } = planOf(`${DOWN_HOUR_IN_1000}, crew: ops`, '', DAY_CREW.replace('18:00', '18:00, response: 2h'))
    expect(repairTimeIn(withLeastWaits(scenario))).toEqual(about((1 + 2 + 12 / 4) * HOUR))
  })

  it('waits so long that the part is down as often as it fails within the hold-up', () => {
    const plan = planOf(WITHOUT_SPARES, '')
    // A hold-up of one life: w / (life + w) = 1 − 1 / e gives w = life × (e − 1).
    expect(repairTimeIn(withHoldUp(plan.scenario, holdUpsIn(plan), 999 * HOUR))).toEqual(
      about((1 + 999 * (Math.E - 1)) * HOUR),
    )
  })
})

describe('a node that always waits 10 h for a spare', () => {
  it('is down for another 10 h in about 1,000 h', () => {
    expect(
      totalOf(
        ofLongWaits(steadyPlanOf(WITHOUT_SPARES, ''), kinds => kinds.of(0)),
        'share',
      ),
    ).toEqual(roundedUp(10 / 1010))
  })

  it('has half of those waits in new trials that are as long as one wait', () => {
    const plan = planOf(WITHOUT_SPARES, '', 'horizon: 10h')
    const found = ofWaitingFault(plan, plan.sources[0].id, 'f', ONCE_IN_1000_HOURS)
    expect(totalOf(found, 'share')).toEqual(roundedUp(10 / 1000))
    // Trials have horizon / (horizon + wait) of them, and the rest is cut off.
    const cutOffShare =
      totalOf(
        found.filter(({ cutOff }) => cutOff),
        'share',
      ) / totalOf(found, 'share')
    expect(cutOffShare).toEqual(roundedUp(10 / (10 + 10)))
  })
})

it('a manual failover waits for the hours of its crew', () => {
  const plan = planOf(`count: 2, ${DOWN_HOUR_IN_1000}`, 'standby: { manual: 1m, crew: ops }', DAY_CREW)
  const found = ofLongWaits(plan, kinds => kinds.of(0))
  // The primary fails once in 1,000 h, and waits 12 h / 4 on average. Levels are √2 apart, which adds up to 41%.
  expect(totalOf(found, 'share')).toEqual(about((1.205 * 3) / 1000, 0.17))
})

it('faults within one hold-up of 10 h are one occasion to see it', () => {
  const plan = steadyPlanOf(WITHOUT_SPARES, '')
  const found = ofWaitingFault(plan, plan.sources[0].id, 'f', 1 / HOUR)
  expect(1 / totalOf(found, 'rate')).toEqual(roundedUp(10 * HOUR))
})

it.each([
  // It may come just as the crew leaves.
  ['at a given time is held up for all closed hours', 'at: 1d', DAY_CREW, 12],
  // Two people share five jobs of 1 h.
  ['with five victims is held up for the work on all', 'mtbf: 10y, hits: 100%', 'crews: { ops: { count: 2 } }', 5 / 2],
])('a fault %s', (_, timing, crews, hours) => {
  const plan = planOf('count: 5', '', `${crews}\nfaults: { f: { ${timing}, for: 1h, crash: n, crew: ops } }`)
  expect(meanHoldUpIn(plan) / HOUR).toEqual(roundedUp(hours))
})

it('a repair without a stock can take the delivery of a later order', () => {
  const nodes = 'count: 2, mtbf: 99h, mttr: { constant: 1h }, spares: { count: 0, restock: { exponential: 10h } }'
  const [{ masses }] = holdUpsIn(steadyPlanOf(nodes, ''))
  const at = WAITS.times.findIndex(time => time >= 30 * HOUR)
  const hours = WAITS.times[at] / HOUR
  // Its own order is open with this chance, and a Poisson number of earlier ones, of 2 in 100 h.
  const own = Math.exp(-hours / 10)
  const earlier = 1 - Math.exp(-0.02 * 10 * own)
  // The other node orders once in 100 h, and half of its deliveries count. Each makes up for one open order.
  const later = (0.01 * (hours - 10 + 10 * own)) / 2
  const stillWaits = Math.exp(-later) * (own + (1 - own) * earlier + later * own * earlier)
  expect(masses.slice(at + 1).reduce((sum, mass) => sum + mass)).toEqual(about(stillWaits, 0.01))
})
