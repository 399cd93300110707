import { expect, it } from 'vitest'
import { placed } from '../../../src/app/library/record/against.js'
import { parseOutageRecord } from '../../../src/results/outage-record.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { oneServer } from '../../support/guesses.js'
import { played } from './transcript.js'

const HOUR = 3_600_000_000
const record = (outages, hours, rest = {}) =>
  JSON.stringify({ form: 'history', known: 2160 * HOUR, outages, downtime: hours * HOUR, ...rest })

const files = {
  'shop.yaml': oneServer('15d'),
  'blips.yaml': oneServer('15d').replace('30m', '{ constant: 5s }'),
  'layers.yaml': `version: 1
name: Layers
horizon: 1y
nodes: { db: { mtbf: 15d, mttr: 30m }, other: { mtbf: 15d, mttr: 30m } }
services: { orders: { on: db }, api: { depends-on: orders }, site: { of: [api], needs: any }, apart: { on: other } }
expect: [availability(orders) >= 99%, availability(api) >= 99%, availability(site) >= 99%, availability(apart) >= 99%]
`,
  'by-day.yaml': oneServer('15d').replace(/on: web/, 'on: web, hours: Mon-Fri 09:00-17:00'),
  'usual.json': record(6, 3),
  'often.json': record(30, 3),
  'long.json': record(6, 30),
  'seconds.json': record(6, 0.01, { shortestOutage: 2_000_000 }),
  'hours.json': record(6, 3, { serviceTime: { hours: ['Mon-Fri 9-17'] } }),
  'broken.json': record(-1, 3),
  'loose.yaml': `version: 1
name: One server
horizon: 1y
nodes: { web: { mtbf: 73d, mttr: 2h } }
services: { shop: { on: web } }
expect: [availability(shop) >= 99.8%]
`,
  'wide.yaml': `version: 1
name: Wide ranges
horizon: 1y
nodes: { web: { mtbf: { uncertain: 15d..180d }, mttr: { uncertain: 20m..75m } } }
services: { shop: { on: web } }
expect: [downtime(shop) <= 8h]
`,
  'bad-year.json': record(8, 20, { known: 8760 * HOUR }),
  'worse-than-middle.json': record(8, 14, { known: 8760 * HOUR }),
  'causes.csv': 'Start,End,Cause\n2025-01-02 10:00,2025-01-02 13:00,release\n2025-12-30 10:00,2025-12-30 11:00,disk\n',
  'paused.json': record(6, 3, { from: '2025-01-01T00:00:00Z', to: '2025-05-01T00:00:00Z' }),
  'patched.yaml': `${oneServer('15d')}\nfaults: { patch: { every: 1w, for: 7h, crash: web, planned: true } }`,
  'unplanned.json': record(6, 3, { serviceTime: { plannedRows: 13 } }),
  'empty.csv': 'Start,End\n',
}
const output = async options =>
  (await played(`$ nines run ${options} --trials 20 --workers 1`, files, { runStudy })).replace(/\s+/g, ' ')

it.each([
  ['shop.yaml --against usual.json', /agrees with the model.*often misses outages up to.*PASS/],
  ['shop.yaml --against usual.json --format json', /^(?!.*R56[34]).*"agrees": true/],
  ['by-day.yaml --against hours.json', /6 outages and 3h of downtime in 90d of service hours/],
  ['by-day.yaml --against usual.json', /counts all hours.*--hours "Mon-Fri 09:00-17:00".*exit 2/],
  ['shop.yaml --against often.json', /too optimistic.*times as frequent as modelled(?!.*as long).*exit 3/],
  ['shop.yaml --against long.json', /too optimistic(?!.*as frequent).*times as long as modelled.*exit 3/],
  ['layers.yaml --against long.json', /\? availability\(api.*\? availability\(site.*✓ availability\(apart.*exit 3/],
  ['blips.yaml --against usual.json', /the model gives 0 to 0.*has no such outages/],
  ['blips.yaml --against seconds.json --details', /agrees with the model.*under 2s are left out/],
  [
    'loose.yaml --against bad-year.json',
    /99.772%; the model gives 99.886%.*PASS The model passes, but the record missed the target/,
  ],
  ['loose.yaml --against bad-year.json -q', /PASS .*the record missed the target, with 99.772%/],
  ['loose.yaml --against bad-year.json --format markdown -q', /The record missed the target/],
  ['loose.yaml --against bad-year.json --format junit', /the record missed the target/],
  ['loose.yaml --against causes.csv', /met its target.*its causes release 75%, disk 25% the model's web crashes 100%/],
  ['wide.yaml --against worse-than-middle.json', /the middle of the ranges gives.*exit 3/],
  ['shop.yaml --against paused.json', /R570.*no data for 30d, so only its other 90d/],
  ['patched.yaml --against unplanned.json --format json', /"agrees": true/],
  ['patched.yaml --against usual.json --format json', /"agrees": false/],
  ['shop.yaml --against hours.json', /without --hours.*exit 2/],
  ['shop.yaml --against broken.json', /lacks a valid.*exit 2/],
  ['shop.yaml --against empty.csv', /nines calc history.*exit 2/],
  ['shop.yaml --against usual.json --service shpo', /did you mean `shop`.*exit 2/],
  ['shop.yaml blips.yaml --against usual.json', /single scenario.*exit 2/],
])('run %s', async (options, expected) => {
  expect(await output(options)).toMatch(expected)
})

it('leaves one of 80 ranks outside the range on each side', () => {
  const values = Array.from({ length: 799 }, (_, i) => i + 1)
  expect(placed(0, { values, causes: new Map() })).toMatchObject({ low: 10, high: 790, mean: 400 })
})

it('counts the time without data to the second', () => {
  const period = { from: '2025-01-01T00:00:00Z', to: '2025-04-01T01:02:03Z' }
  expect(parseOutageRecord(JSON.parse(record(6, 3, period)), 'x.json').unknown).toBe(3723e6)
})
