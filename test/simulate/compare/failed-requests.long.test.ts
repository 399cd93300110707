import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { INFINITE_LATENCY } from '../../../src/results/index.js'
import { folder, server } from '../../support/comparing.js'

/** M/M/1 at half its capacity. The time to an answer is exponential with a mean of 20 ms, whether or not a client waits. */
const queue = `version: 1
name: One queue
horizon: 4s
warmup: 1s
trials: 20
network: { default: { latency: 0s } }
nodes: { web: { count: 1 } }
services: { shop: { on: web, concurrency: 1, queue: 1000 } }
workload: { users: { to: shop, arrivals: 50/s, service: { exponential: 10ms }, timeout: 5s } }
`
const P90 = 20_000 * Math.log(10)
const BY = '--by latency(users,p90)'
const { nines, json, files } = folder({ 'queue.yaml': queue })
const holds = ({ low, high }, truth: number) => low <= truth && truth <= high
const codes = ({ notes }) => notes.map(({ code }) => code)

describe('a latency in a comparison', () => {
  it.each(['', '--traffic sampled --vary horizon=1h'])('does not fall when clients give up earlier %s', async more => {
    // 5% of the requests take longer than 60 ms. The p90 of the others is 39 ms.
    const { variants, tied } = await json(`compare queue.yaml --vary timeout=5s,60ms ${BY} --trials 20 ${more}`)
    const impatient = variants.find(({ name }) => name === 'timeout=60ms')
    expect([holds(impatient.estimate, P90), holds(impatient.failed, Math.exp(-3))]).toEqual([true, true])
    expect(impatient.estimate.value / variants[0].estimate.value).toBeCloseTo(1, 1)
    expect(tied.length).toBe(1)
  })

  it('is infinite where the quantile lies among the failed requests', async () => {
    const line = `compare queue.yaml --vary timeout=5ms,20ms,5s ${BY}`
    const { best, code, variants } = await json(line)
    expect([code, best, ...variants.map(({ name }) => name.slice(8))]).toEqual([0, 'timeout=5s', '5s', '20ms', '5ms'])
    expect(variants[1]).toMatchObject({ estimate: { low: INFINITE_LATENCY }, difference: { finding: 'worse' } })
    expect((await nines(`${line} --details`)).out).toMatch(/timeout=20ms +no response +3\d% +unbounded +worse/)
  })

  it('has no upper end where it may be infinite, and then meets no target', async () => {
    const { variants, code } = await json(`compare queue.yaml --vary timeout=50ms,5ms ${BY} --target 1s --trials 20`)
    expect([code, ...variants.map(({ meets }) => meets).sort()]).toEqual([3, 'fail', 'unknown'])
    expect(variants.map(({ estimate }) => estimate.high)).toEqual([INFINITE_LATENCY, INFINITE_LATENCY])
  })

  it('that is infinite in all variants gives no ranking, no difference and no way to a target', async () => {
    const line = `compare queue.yaml --vary timeout=5ms,20ms ${BY}`
    const ranking = await json(`${line} --expect difference(latency(users,p90))<=1h`)
    expect(ranking).toMatchObject({ code: 3, best: null, expectations: [{ verdict: 'unknown' }] })
    expect(ranking.variants).toMatchObject([{ name: 'timeout=20ms', trials: 20 }, { trials: 20 }])
    expect(ranking.notes[0].message).toContain('as in every variant')
    expect(await json(`${line} --target 1h`)).toMatchObject({ code: 1, best: null })
  })

  it('at its maximum is infinite after one failure', async () => {
    const { best, variants } = await json('compare queue.yaml --vary timeout=100ms,5s --by latency(users,max)')
    expect([best, variants[1].estimate.value]).toEqual(['timeout=5s', INFINITE_LATENCY])
  })

  it('meets no target while an outage that the trials did not see fails more requests than it allows', async () => {
    files['rare.yaml'] = queue
      .replace('count: 1', 'count: 1, mtbf: 30d, mttr: 5d')
      .replace('warmup: 1s', 'start: steady')
    expect((await json(`compare rare.yaml --vary mttr=5d,6d ${BY} --target 1s --trials 20`)).code).toBe(3)
    expect((await json(`compare rare.yaml --vary mttr=5m,6m ${BY} --target 1s --trials 20`)).code).toBe(0)
  })

  it('gives no pass to a time-out that ends after the horizon', async () => {
    files['hung.yaml'] = `${queue}faults: { hang: { at: 2s, for: 1h, pause: web } }`
    const result = await json(`compare hung.yaml --vary timeout=1s,1m ${BY}`)
    expect(result.code).toBe(3)
    expect(result.notes.map(({ message }) => message).join()).toMatch(
      /timeout=1m may be wrong: \d\d% of the requests still waited/,
    )
  })

  it('is left out of a plot where it is infinite', async () => {
    const line = `compare queue.yaml --vary timeout=10ms..210ms --points 3 ${BY} --trials 4`
    expect((await nines(`${line} --format csv`)).out.split('\n')[1]).toMatch(/Infinity,Infinity,Infinity,4,,0\.\d+$/)
    expect((await nines(line)).out).not.toMatch(/\dy|NaN/)
  })

  it('has the slowest answer in its place for --what-matters', async () => {
    const result = await json(`compare queue.yaml --what-matters --vary timeout=5ms..80ms ${BY} --points 20 --trials 2`)
    expect([codes(result), result.mean < 80_000]).toEqual([['R438'], true])
  })
})

describe('a baseline of a latency', () => {
  const gate = `${BY} --expect difference(latency(users,p90))<=5ms`
  const kept = (name: string): string => readFileSync(new URL(`./${name}`, import.meta.url), 'utf8')

  it('fails a change that turns requests away', async () => {
    await nines(`compare queue.yaml ${BY} --save-baseline old.json`)
    expect((await json(`compare queue.yaml --baseline old.json ${gate}`)).code).toBe(0)
    expect((await json(`compare queue.yaml --vary shop.queue=0 --baseline old.json ${gate}`)).code).toBe(1)
  })

  // Both were written with a time-out of 60 ms.
  it('of version 0.7.0 gets its failed requests from their own metric', async () => {
    files['kept.json'] = kept('baseline-0.7.0-latency.json')
    const { variants } = await json(`compare queue.yaml --baseline kept.json ${BY}`)
    expect(Math.abs(variants[0].difference.estimate.value)).toBeLessThan(1000)
  })

  it('of version 0.7.0 without them says so, and fails nothing', async () => {
    files['kept.json'] = kept('baseline-0.7.0-answers.json')
    const result = await json(`compare queue.yaml --baseline kept.json ${gate.replace('5ms', '1ms')}`)
    expect([result.code, result.notes[0].message]).toEqual([3, expect.stringContaining('only for answered requests')])
  })
})

it('`run` counts failed requests as slow unless a target counts them, and then prints their share', async () => {
  files['promise.yaml'] = `${queue.replace('timeout: 5s', 'timeout: 20ms')}expect: ["latency(users, p90) <= 20ms"]`
  expect((await json('run promise.yaml')).expectations[0].verdict).toBe('fail')
  files['promise.yaml'] = files['promise.yaml'].replace('20ms"]', '20ms", "request-availability(users) >= 50%"]')
  const [e] = (await json('run promise.yaml')).expectations
  expect([e.verdict, e.failedShare]).toEqual(['pass', expect.closeTo(Math.exp(-1), 1)])
  for (const more of ['', '-q', '--format markdown', '--format markdown -q'])
    expect((await nines(`run promise.yaml ${more}`)).out).toMatch(/; 3\d% failed/)
})

describe('a winner that is down longer', () => {
  const { nines, json } = folder({
    'one.yaml': server('variants: { brief: {}, long: { mtbf: 60d, mttr: 5d } }'),
    'priced.yaml': server('costs: { per-node-month: 70 }', 'count: 1, mtbf: 30d, mttr: 1h'),
  })

  it.each(['outages(shop)', 'mean-up(shop)'])('by %s has a warning, also with -q', async by => {
    expect((await nines(`compare one.yaml --by ${by} -q`)).out).toContain(
      `long beats brief by ${by}, but is worse by availability(shop)`,
    )
  })

  it('by cost has one unless outages have a price', async () => {
    const line = 'compare priced.yaml --vary count=1,2 --by cost'
    expect(codes(await json(line))).toEqual(['R442'])
    expect(codes(await json(`${line} --vary costs.per-outage-hour=1`))).toEqual([])
  })

  it('has none where the metrics agree', async () => {
    expect(codes(await json('compare one.yaml --by mean-outage(shop)'))).toEqual([])
  })
})

it('a baseline without its failed requests can pass a faster change, but cannot fail a slower one', async () => {
  files['answers.json'] = readFileSync(new URL('./baseline-0.7.0-answers.json', import.meta.url), 'utf8')
  const gate = `--baseline answers.json ${BY} --expect difference(latency(users,p90))<=1ms --trials 20`
  const verdictWith = async (service: string) => {
    files['changed.yaml'] = queue.replace('10ms', service)
    return (await json(`compare changed.yaml ${gate}`)).expectations[0].verdict
  }
  expect([await verdictWith('5ms'), await verdictWith('15ms')]).toEqual(['pass', 'unknown'])
})
