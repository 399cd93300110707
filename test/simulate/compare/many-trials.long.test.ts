import { expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { nextLook, pooledRatio } from '../../../src/base/statistics/decisions/index.js'
import { differenceBetween, Evidence } from '../../../src/simulate/compare/evidence.js'
import { folder, server } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'

/** Two variants that share most of their noise. The second has the trials of one more look. */
function variants(trials: number, adds: boolean): Evidence[] {
  return [1, 1.1].map((factor, v) => {
    const [shared, own] = ['shared', `own ${v}`].map(name => new SeedTree('batches').stream(name))
    const evidence = new Evidence(pooledRatio, null, String(v))
    for (let t = 0; t < (v === 0 ? trials : nextLook(trials)); t++)
      evidence.add([factor * shared.exponential() + 0.2 * own.unit(), 1, 1], adds)
    return evidence
  })
}

it('pairs batches as it pairs their trials', () => {
  let look = 0
  while (look < 50_000) look = nextLook(look)
  const [single, added] = [false, true].map(adds => variants(look, adds))
  const [exact, batched] = [single, added].map(([a, b]) => differenceBetween(a, b))
  expect(added.map(({ trials }) => trials)).toEqual(single.map(({ trials }) => trials))
  expect(added[1].observations.length).toBeLessThan(15_000)
  expect(batched.value).toBeCloseTo(exact.value, 10)
  expect(batched.variance / exact.variance).toBeCloseTo(1, 1)
})

costly('writes the rows of each variant in order, however many they are', async () => {
  const text = server('variants: { slow: {}, quick: { nodes.web.mttr: 10m } }').replace('1y', '10d')
  const { out } = await folder({ 'a.yaml': text }).nines('compare a.yaml --trials 4100 --format csv')
  const rows = out.trim().split('\n').slice(1)
  const expected = ['slow', 'quick'].flatMap(name => Array.from({ length: 4100 }, (_, t) => `${name},${t + 1}`))
  expect(rows.map(row => row.split(',', 2).join())).toEqual(expected)
})
