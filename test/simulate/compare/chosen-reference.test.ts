import { expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'

it.each(['', ', c'])('difference(…%s) has a wider interval if the trials choose the reference', async named => {
  const variants = 'variants: { a: { nodes.web.mttr: 1m }, b: {}, c: { nodes.web.mttr: 2h } }'
  const { json } = folder({ 'x.yaml': server(variants) })
  const command = `compare x.yaml --trials 30 --expect 'difference(outage-length(shop, p50)${named}) <= 1d'`
  const estimateWith = async flags => (await json(`${command} ${flags}`)).expectations[0].observed
  const chosen = await estimateWith('')
  const stated = await estimateWith('--reference a')
  expect(chosen.value).toBe(stated.value)
  expect(chosen.high).toBeGreaterThan(stated.high)
})
