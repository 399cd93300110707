/** A real Redis, opossum and cockatiel under overload. test/real/README.md has the setups. */
import { readFileSync } from 'node:fs'
import Papa from 'papaparse'
import { expect, it } from 'vitest'
import { sized } from '../../support/effort.js'
import { cached, calling, figuresOf, QUERY } from '../../support/overload.js'

function recorded(file, setting, column) {
  const text = readFileSync(new URL(`../../real/recordings/overload/${file}.csv`, import.meta.url), 'utf8')
  const { data } = Papa.parse(text, { header: true, dynamicTyping: true })
  return data.filter(row => row.setting === setting).map(row => row[column])
}

/** Within the recorded runs, and two standard deviations of a Poisson count around them. */
function expectAmong(forecast, runs) {
  const [least, most] = [Math.min(...runs), Math.max(...runs)]
  if (process.env.FIGURES) console.log(expect.getState().currentTestName, forecast, least, most)
  expect(forecast).toBeGreaterThanOrEqual(least - 2 * Math.sqrt(least))
  expect(forecast).toBeLessThanOrEqual(most + 2 * Math.sqrt(Math.max(1, most)))
}

const afterLoss = keys =>
  figuresOf(
    cached({
      faults: 'lost: { at: 20s, for: 4s, crash: memory }',
      top: `horizon: 80s\ntrials: ${sized(4, 40)}`,
      ...keys,
    }),
  )

it.each([
  ['35/s', { users: 'arrivals: 35/s, keys: 500' }],
  ['100/s', {}],
  ['100/s short queue', { db: 'concurrency: 4, queue: 20' }],
])('a lost cache at %s fails as many requests as a real Redis, and makes as many queries', async (setting, keys) => {
  const { failed, callsTo } = await afterLoss(keys)
  expectAmong(failed, recorded('cache', setting, 'failed'))
  expectAmong(callsTo('db'), recorded('cache', setting, 'queries'))
})

it('a breaker ends the collapse as cockatiel does, and is too optimistic for opossum', async () => {
  const { failed } = await afterLoss({ call: `to: redis, timeout: 20ms, fallback: { ${QUERY}, circuit-breaker: {} }` })
  expectAmong(failed, recorded('cache', '100/s cockatiel', 'failed'))
  // A known miss: opossum counts rejected calls as good ones, so it opens again later.
  expect(failed).toBeLessThan(Math.min(...recorded('cache', '100/s opossum', 'failed')))
})

it.each([
  ['hang', 20, 'for: 20s, pause: server'],
  ['thin-hang', 1, 'for: 20s, pause: server'],
  ['errors-70', 20, 'for: 35s, errors: { service: pay, share: 70% }'],
  ['errors-30', 20, 'for: 35s, errors: { service: pay, share: 30% }'],
])('a breaker under %s rejects and fails as many calls as real ones', async (setting, rate, fault) => {
  const { failed, rejectedFor } = await figuresOf(
    calling('{ to: pay, service: 5ms, circuit-breaker: {} }', {
      users: `arrivals: ${rate}/s`,
      faults: `trouble: { at: 15s, ${fault} }`,
      top: `horizon: 1m\ntrials: ${sized(6, 40)}`,
    }),
  )
  expectAmong(failed, recorded('breakers', setting, 'failed'))
  expectAmong(rejectedFor('pay'), recorded('breakers', setting, 'rejected'))
})
