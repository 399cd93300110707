import { expect, it } from 'vitest'
import { everyNth } from '../../support/costly.js'
import { cached, figuresOf } from '../../support/overload.js'

it.each(everyNth(3, [1, 2, 3]))('a sampled collapse fails no more requests than are sent, with seed %i', async seed => {
  const top = `seed: ${seed}\nhorizon: 30d\ntrials: 1\ntraffic: { sampled: { requests: 100000 } }`
  const { result, requests, failed } = await figuresOf(cached({ top }))
  const sent = 100 * 30 * 86_400
  expect(requests).toBe(sent)
  expect(failed).toBeGreaterThan(0.99 * sent)
  const { workloads, services } = result.sampled
  for (const count of [failed, workloads[0].changes, services[0].transients[0].failed])
    expect(Math.round(count)).toBeLessThanOrEqual(sent)
})

it('a sample does not claim to have followed a collapse until the horizon', async () => {
  const { result } = await figuresOf(
    cached({ top: 'horizon: 30d\ntrials: 1\ntraffic: { sampled: { requests: 100000 } }' }),
  )
  const { message } = result.notes.find(({ code }) => code === 'R450')
  expect(message).toContain('when the simulation of a change stopped')
  expect(message).not.toContain('until the horizon')
})
