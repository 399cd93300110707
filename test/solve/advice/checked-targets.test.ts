import { expect, it } from 'vitest'
import { uncheckedTargets } from '../../../src/solve/advice/checked-targets.js'

const services = [{ id: 'db' }, { id: 'web' }]
const ALL = ['formulas', 'shares']

it.each([
  ['availability(db)', []],
  ['availability(web)', ['shares']],
  ['durability(db)', ['shares']],
  ['outages(db)', ALL],
  ['longest-outage(db)', ALL],
  ['failover(db)', ALL],
  ['lost-writes(db)', ALL],
  ['data-loss(db)', ALL],
  ['outage-length(db)', ALL],
  ['stale-reads(db)', ALL],
  ['months-broken(db)', ALL],
  ['reliability(db)', ALL],
  ['latency(users)', ALL],
  ['availability(db-1)', ALL],
  ['availability(db, unplanned)', ALL],
])('advice for db names %s as unchecked by %j', (text, judges) => {
  const [metric, subject, unplanned] = text.match(/[\w-]+/g)
  const scenario = { services, expectations: [{ metric, subject, unplanned: unplanned !== undefined }] }
  expect(ALL.filter(judge => uncheckedTargets(scenario, 0, judge === 'formulas').includes(text))).toEqual(judges)
})
