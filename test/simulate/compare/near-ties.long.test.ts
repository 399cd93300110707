import { describe, expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { fileOf } from '../../support/durability.js'

const CLOUD = `horizon: 90d
zones: { z: { count: 2, mtbf: 1y, mttr: 1h } }
nodes:
  worker: { count: 3, spread: zones, mtbf: 30d, mttr: 10m }
  db: { count: 2, spread: zones, mtbf: 30d, mttr: 1h }
kubernetes: { deployments: { pods: { on: worker, replicas: 2 } } }
services:
  db: { on: db, standby: { promotion: 1m } }
  shop: { on: pods, depends-on: db }
faults: { release: { mtbf: 7d, for: 40m, errors: { service: shop, share: 50% } } }
expect: [availability(shop) >= 99.9%]
`

describe('a comparison of near ties', () => {
  const text = fileOf(`${CLOUD}variants: { today: {}, quicker: { nodes.db.mttr: 55m } }`)
  const compared = (more: string, file = text) => folder({ 'x.yaml': file }).json(`compare x.yaml ${more}`)
  const codesOf = ({ notes }) => notes.map(({ code }) => code)

  costly('ends when they differ by under 1% of the error budget, and says so', async () => {
    const result = await compared('')
    const { low, high } = result.variants[1].difference.estimate
    expect([result.stopped, result.variants[1].difference.finding]).toEqual(['decided', 'none'])
    expect(Math.max(-low, high)).toBeLessThanOrEqual(0.01 * 0.001)
    expect(codesOf(result)).toContain('R542')
  })

  it.each([
    ['--matters 1ms/month', text],
    ['', text.replace('99.9%', '99.99999%')],
  ])('goes on with "%s" or a small budget', async (more, file) => {
    const result = await compared(`--max-trials 45 ${more}`, file)
    expect([result.stopped, result.variants[0].trials]).toEqual(['limit', 45])
    expect(codesOf(result)).not.toContain('R542')
  })
})
