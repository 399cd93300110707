import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { upgradeResult } from '../../src/stored/index.js'
import { ROOT } from '../support/sources.js'

const KINDS = ['basis', 'layout', 'isProvider']
const results = readdirSync(`${ROOT}/test/pinned`).filter(name => name.endsWith('.json'))

it.each(results)('the sentences of %s give the kinds that it has', name => {
  const text = readFileSync(`${ROOT}/test/pinned/${name}`, 'utf8')
  const withoutKinds = JSON.parse(text, (key, value) => (KINDS.includes(key) ? undefined : value))
  const version = '1.4.0'
  expect(upgradeResult({ ...withoutKinds, version })).toEqual({ ...JSON.parse(text), version })
})

it('a comparison of version 1.4.0 had its break-even in `matters`', () => {
  const by = { text: 'downtime(shop, unplanned)' }
  const stored = { format: 'nines.compare/1', version: '1.4.0', by, matters: 5, mattersByPrices: true }
  expect(upgradeResult(stored)).toMatchObject({ by: { unplanned: true }, matters: null, breakEven: 5 })
})
