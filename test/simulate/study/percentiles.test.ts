import { describe, expect, it } from 'vitest'
import { runText } from './support/run-text.js'

const SECOND = 1e6

/** One failover a year, of 29.5 s and 60 to 120 s. */
const standby = (target: string, mtbf = '1y'): string => `horizon: 1y
nodes: { db: { count: 2, mtbf: ${mtbf}, mttr: 1h } }
services:
  s: { on: db, standby: { detector: { timeout: 30s }, promotion: 60s..120s }${target.startsWith('data-loss') ? ', replication: { lag: 1s..2s }' : ''} }
expect: ["${target}"]`

describe('a percentile with too few values', () => {
  // The largest of 368 values is above the p99 with a chance of 97.5%.
  it.each(['failover', 'outage-length', 'data-loss'])('names the trials that %s needs', async metric => {
    const [{ verdict, moreTrials }] = (await runText(standby(`${metric}(s, p99) <= 5m`), { trials: 30 })).expectations
    expect(verdict).toBe('unknown')
    expect(30 + moreTrials!).toBeGreaterThan(300)
    expect(30 + moreTrials!).toBeLessThan(800)
  })

  it('takes their number from the formulas if no trial had a value', async () => {
    const [{ moreTrials }] = (await runText(standby('failover(s, p99) <= 5m', '1000y'))).expectations
    expect(moreTrials! / 368_000).toBeCloseTo(1, 1)
  })

  it.each([
    [
      'latency(users, p99)',
      'services: { s: { on: db } }\nworkload: { users: { to: s, arrivals: 0.05/s, service: 1ms..9ms } }',
    ],
    [
      'detection(watch, p99)',
      'detectors: { watch: { on: db, heartbeat: 1s, timeout: 3s } }\nfaults: { f: { at: 10s, for: 30s, crash: db-1 } }',
    ],
    [
      'time-to-decide(s, p99)',
      'services: { s: { on: db, protocol: single-paxos } }\noperations: { p: { at: 1s, service: s, propose: x, by: db-1 } }',
    ],
  ])('names trials that bound %s', async (metric, rest) => {
    const text = `horizon: 1m\nnodes: { db: { count: 2 } }\n${rest}\nexpect: ["${metric} <= 1m"]`
    const [{ verdict, moreTrials }] = (await runText(text, { trials: 20 })).expectations
    expect(verdict).toBe('unknown')
    expect((await runText(text, { trials: 20 + moreTrials! })).expectations[0].verdict).toBe('pass')
  })

  it('counts the requests of a single trial', async () => {
    const text = `horizon: 1m
nodes: { web: {} }
services: { s: { on: web } }
workload: { users: { to: s, arrivals: { regular: 1/s }, service: 1ms..9ms } }
expect: ["latency(users, p99) <= 1s"]`
    // Seven trials of 60 requests have the 368 values.
    expect((await runText(text, { trials: 1 })).expectations[0].moreTrials).toBe(6)
  })

  it('gets the trials in a run that states none', async () => {
    const { expectations, trials } = await runText(standby('failover(s, p90) <= 5m', '5y'), { trials: undefined })
    expect([expectations[0].verdict, trials.done]).toEqual(['pass', 400])
  })

  it('gets none that could not suffice', async () => {
    const { trials } = await runText(standby('failover(s, p99) <= 5m', '100000y'), { trials: undefined })
    expect(trials.done).toBe(100)
  })

  it('misses a limit that a lower percentile misses', async () => {
    const [{ verdict, observed }] = (await runText(standby('failover(s, p99) <= 1m'), { trials: 30 })).expectations
    expect(verdict).toBe('fail')
    expect(observed!.low).toBeGreaterThan(89 * SECOND)
    expect(observed!.low).toBeLessThan(149 * SECOND)
  })
})

describe('a rare crash whose queue could take days to drain', () => {
  // A backlog of 100 jobs waits for minutes. A crash is in 2 × 10 min / 30 d = 0.05% of the trials.
  const jobs = (target: string, faults = ''): string => `horizon: 10m
nodes: { worker: { count: 2, mtbf: 30d, mttr: 5m } }
services: { s: { on: worker, queue: 100000 } }
workload:
  jobs: { to: s, arrivals: { flash: { rate: 0.1/s, peak: 2/s, at: 1m, for: 1m } }, service: 3s, timeout: 1d }
faults: { ${faults} }
expect: ["${target}"]`

  const patch = 'patch: { at: 2d, every: 7d, for: 5m, crash: worker-1 }'

  it.each(['', patch])('does not rescue a latency that is far above its limit, with %j', async faults => {
    expect((await runText(jobs('latency(jobs, p99) < 20s', faults))).expectations[0].verdict).toBe('fail')
  })

  it('may slow all requests after the end of the trials', async () => {
    expect((await runText(jobs('latency(jobs, p50) < 1h', patch))).expectations[0].verdict).toBe('unknown')
  })

  it('keeps open a share of requests that is smaller than its share of the trials', async () => {
    const [{ observed }] = (await runText(jobs('request-availability(jobs) >= 99.99%'))).expectations
    expect(observed!.high).toBeGreaterThan(1200 / (30 * 86400))
  })
})
