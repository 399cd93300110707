import { describe, expect, it } from 'vitest'
import { runStudy } from '../../../src/simulate/study/index.js'
import { played } from '../../app/cli/transcript.js'

const file = (services, targets, rest = '') => `version: 1
name: Shop
horizon: 1y
nodes: { web: { mtbf: 30d, mttr: 16m }, db: { count: 2, mtbf: 30d, mttr: 5h } }
services: { ${services} }
expect: ${JSON.stringify(targets)}
${rest}`
const ONE = 'shop: { on: web }'
const RELEASE = 'faults: { bug: { mtbf: 30d, for: 8m, errors: { service: shop, share: 100% } } }'

describe.each(['run --trials 10 --workers 1', 'solve'])('%s', command => {
  const output = async (text, flags = '') =>
    (await played(`$ nines ${command} a.yaml ${flags}`, { 'a.yaml': text }, { runStudy })).replace(/\s+/g, ' ')

  // The machine is down for 16 of the 43.2 minutes that 99.9% allows in a month.
  it.each([
    [
      file(ONE, ['availability(shop) >= 99.9%']),
      /63% of the budget is left for what the file lacks, such as bad releases/,
    ],
    [file(ONE, ['nines(shop) >= 3']), /63% of the budget is left/],
    [file(ONE, ['downtime(shop) <= 525.6m']), /63% of the budget is left/],
    [
      file(ONE, ['availability(shop) >= 99.9%'], RELEASE),
      /44% of the budget is left for causes that are not in the file/,
    ],
    [
      file(ONE, ['availability(shop) >= 99%', 'availability(shop) >= 99.9%']),
      /^(?!.*96% of).*99\.9% .*63% of the budget/,
    ],
    [file('shop: { availability: 99.95% }', ['availability(shop) >= 99.9%']), /50% .* such as bad releases/],
  ])('says what is left of the budget %#', async (text, expected) => {
    expect(await output(text)).toMatch(expected)
  })

  it('says nothing of it where the service misses a target, or in one line', async () => {
    expect(await output(file(ONE, ['availability(shop) >= 99%', 'availability(shop) >= 99.99%']))).not.toContain(
      'is left',
    )
    expect(await output(file(ONE, ['availability(shop) <= 99.99%']))).not.toContain('is left')
    expect(await output(file(ONE, ['availability(shop) >= 99.9%']), '-q')).not.toContain('is left')
  })

  it.each([
    ['shop: { on: db }', true],
    ['a: { availability: 99.9% }, b: { availability: 99.9% }, shop: { of: [a, b], needs: any }', true],
    ['shop: { on: db, needs: all }', false],
    ['data: { on: db }, shop: { on: web, depends-on: data }', false],
    ['a: { availability: 99.9% }, shop: { depends-on: { a: 10% } }', false],
  ])('assumes independence aloud for %s: %s', async (services, isSaid) => {
    const text = await output(file(services, ['availability(shop) >= 90%']))
    expect(text.includes('exact if they fail independently')).toBe(isSaid)
  })
})
