import { describe, expect, it } from 'vitest'
import { stopAtInterrupt } from '../../../src/app/cli/interrupt.js'
import { Pace, roughTime } from '../../../src/app/cli/pace.js'
import { folder } from '../../support/comparing.js'
import { fake } from './fake-environment.js'

/** A trial has 173 million events. */
const DAY = `version: 1
name: A day
horizon: 1d
nodes: { web: { count: 3 } }
services: { shop: { on: web, concurrency: 50 } }
workload: { users: { to: shop, arrivals: 500/s, service: 20ms } }
expect: ["request-availability(users) >= 99.9%"]`

describe('the pace', () => {
  const plan = { trials: 10, events: 1e8, bound: 'about', isFurther: false, maySample: false }

  it.each([
    [1, 98],
    [2, 48],
    [20, 8],
  ])('of a million events a second leaves, on %i threads, %i seconds', (threads, left) => {
    let time = 0
    const pace = new Pace(() => time, threads)
    pace.plan(plan)
    for (; time < 2000; time += 100) pace.count(100_000)
    time -= 100
    expect(pace.secondsLeft()).toBeCloseTo(left)
  })

  it('is not announced for a short wait, and once for a long one', () => {
    const announcements = events => {
      let time = 0
      const pace = new Pace(() => time, 1)
      pace.plan({ ...plan, events })
      return Array.from({ length: 50 }, () => {
        time += 100
        pace.count(100_000)
        return pace.takeAnnouncement()
      }).filter(Boolean).length
    }
    expect([8e6, 1e8].map(announcements)).toEqual([0, 1])
  })

  it('is unknown while no event is counted', () => {
    let time = 0
    const pace = new Pace(() => time, 1)
    pace.plan(plan)
    for (; time < 5000; time += 100) pace.count(0)
    expect([pace.secondsLeft(), pace.takeAnnouncement()]).toEqual([null, null])
  })

  it('is given roughly', () =>
    expect([0.2, 14, 47, 170, 4000].map(roughTime)).toEqual(['1s', '14s', '50s', '3m', '1h 10m']))
})

it.each([
  ['run a.yaml --trials 50 --traffic full', 'note: 50 trials will take about', /interrupted/i],
  ['compare a.yaml --vary nodes.web.count=3,4 --traffic full', 'trials will take about', /there is no report/],
])('`%s` says how long it takes within its first trial, which Ctrl-C then drops', async (line, note, end) => {
  let said = ''
  const { code, out } = await folder({ 'a.yaml': DAY }).nines(line, { tick: 150 }, ({ environment, interrupt }) => {
    environment.stderr.write = text => {
      said += text
      if (text.includes('will take')) interrupt()
    }
  })
  expect(code).toBe(130)
  expect(said).toContain(note)
  expect(said).toContain('--traffic sampled')
  expect(said + out).toMatch(end)
})

it('a long sample of requests says how long it takes, and Ctrl-C drops its running simulation', async () => {
  const busy = DAY.replace('500/s', '20000/s').replace('concurrency: 50', 'concurrency: 500')
  const text = `${busy}\ntrials: 2\ntraffic: { sampled: { quiet: 1m } }`
  let said = ''
  const { code } = await folder({ 'a.yaml': text }).nines('run a.yaml', { tick: 150 }, ({ environment, interrupt }) => {
    environment.stderr.write = piece => {
      said += piece
      if (piece.includes('will take')) interrupt()
    }
  })
  expect(code).toBe(130)
  expect(said).toContain('note: the sample of requests will take at least')
})

it('a long search says how long it takes', async () => {
  const text = `version: 1
name: Raft
horizon: 1h
nodes: { db: { count: 3 } }
services: { store: { on: db, protocol: { raft: {} } } }`
  let said = ''
  const line = 'check a.yaml --runs 1000000 --workers 1'
  await folder({ 'a.yaml': text }).nines(line, { tick: 150 }, ({ environment, interrupt }) => {
    environment.stderr.write = piece => {
      said += piece
      if (piece.includes('will take')) interrupt()
    }
  })
  expect(said).toMatch(/note: the search will take about \d+[mh]/)
})

it('nothing listens for Ctrl-C between trials, so that it ends any other work', async () => {
  const on = fake()
  const stop = stopAtInterrupt(on.environment, () => {})
  await stop.during(() => stop.during(async () => {}))
  on.interrupt()
  expect(stop.requested).toBe(false)
  await stop.during(async () => {
    await stop.during(async () => {})
    on.interrupt()
    expect([stop.requested, on.aborted]).toEqual([true, []])
    on.interrupt()
  })
  expect(on.aborted).toEqual([130])
})
