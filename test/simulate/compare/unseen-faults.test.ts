import { describe, expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'

const shop = (variants: string): string => `version: 1
name: A lossy link against a brown-out
horizon: 1m
start: steady
network: { clients: { loss: 0.5% } }
nodes: { web: { count: 2 } }
services: { web: { on: web, concurrency: 4 } }
workload: { users: { to: web, arrivals: 5/s, service: 50ms, timeout: 1s } }
variants:
  lossy: {}
  ${variants}
expect: [request-availability(users) >= 99.9%]
`
const brownOut = (mtbf: string): string => `faults: { brown-out: { mtbf: ${mtbf}, for: 1d, slow: web, factor: 100 } }`

const patched = `version: 1
name: Patching against crashes
horizon: 30d
nodes: { db: { mtbf: 3d, mttr: 3m } }
services: { db: { on: db } }
variants:
  crashing: {}
  patched: { nodes: { db: { mttr: 1m } }, faults: { patching: { every: 30d, for: 1h, crash: db } } }
expect: [availability(db) >= 99.9%]
`
const storm = `version: 1
name: Storms
horizon: 1h
start: steady
nodes: { n: { count: 2 } }
detectors: { d: { on: n, heartbeat: 1s, timeout: 3500ms } }
variants:
  cut: { faults: { cut: { mtbf: 1h, for: 10s, partition: [[n-1]] } } }
  stormy: { faults: { storm: { mtbf: 300d, for: 10d, loss: { from: n, to: n, probability: 50% } } } }
expect: [false-suspicions(d) <= 1]
`
const { json } = folder({
  'often.yaml': shop(`shared: { network: null, ${brownOut('30d')} }`),
  'seldom.yaml': shop(`shared: { network: null, ${brownOut('100y')} }`),
  'patched.yaml': patched,
  'storm.yaml': storm,
})

const codes = ({ notes }): string[] => notes.map(({ code }) => code)

describe('a fault that the trials did not see', () => {
  it.each(['', `--by 'latency(users, p98)'`])('prevents a ranking that it could change %s', async by => {
    const result = await json(`compare often.yaml --trials 20 ${by}`)
    expect([result.code, result.best, result.notes[0].code]).toEqual([3, null, 'R432'])
    expect(result.notes[0].message).toContain('brown-out')
  })

  it('does so whether or not a trial happened to meet it', async () => {
    const results = []
    for (const seed of ['a', 'b', 'c', 'd']) results.push(await json(`compare often.yaml --trials 20 --seed ${seed}`))
    const met = results.map(({ variants }) => variants.find(({ name }) => name === 'shared').estimate.value > 0)
    expect(new Set(met).size).toBe(2)
    expect(results.map(({ code }) => code)).toEqual([3, 3, 3, 3])
  })

  it('leaves a ranking alone that it could not', async () => {
    expect(await json('compare seldom.yaml --trials 20')).toMatchObject({ code: 0, best: 'shared', tied: [] })
  })

  it('keeps a target and an expectation open', async () => {
    const target = await json('compare often.yaml --trials 20 --target 99.8%')
    expect([target.code, target.best, codes(target)[0]]).toEqual([3, null, 'R432'])
    const promised = await json(
      `compare often.yaml --trials 20 --expect 'difference(request-availability(users), shared, lossy) > 0%'`,
    )
    expect(promised.expectations[0].verdict).toBe('unknown')
  })

  it('counts against a baseline, on either side', async () => {
    await json('compare often.yaml --trials 20 --save-baseline base.json')
    const expected = `--expect 'difference(request-availability(users)) <= 1%'`
    const { expectations } = await json(`compare seldom.yaml --trials 20 --baseline base.json ${expected}`)
    expect(expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'unknown'])
  })

  it('counts for false suspicions', async () => {
    expect(await json('compare storm.yaml --trials 10')).toMatchObject({ code: 3, best: null })
  })

  it('counts where the horizon cuts it off, whatever the number of trials', async () => {
    const result = await json('compare patched.yaml --trials 200')
    expect([result.code, result.best, codes(result)]).toEqual([3, null, ['R415']])
    expect(await json('compare patched.yaml --trials 200 --vary start=steady')).toMatchObject({ code: 0 })
  })
})
