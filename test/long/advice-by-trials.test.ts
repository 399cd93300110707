import { describe, expect, it } from 'vitest'
import { withAdvice } from '../../src/app/library/advice/index.js'
import { causeRanking } from '../../src/results/report/run/cause-rankings.js'
import { mainCauses } from '../../src/results/report/run/ranking.js'
import { editedText } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { load } from '../solve/advice/taking-advice.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'

const file = (body, target) => `version: 1\nname: x\nhorizon: 1y\n${body}\nexpect: ["${target}"]\n`
const runText = (text, trials = 50) => runStudy(load(text).scenario, { workers: 1, file: 'x.yaml', trials })
const advised = async (text, trials) => (await withAdvice(await runText(text, trials), load(text))).services.at(-1)
const many = (count, line) => Array.from({ length: count }, (_, i) => line(i)).join(', ')

/** Twelve databases that fail over 4 times a year for 4m 30s, two providers, and six releases. */
const COMPANY = `nodes: { ${many(12, i => `d${i}: { count: 2, mtbf: 90d, mttr: 2h }`)} }
services: { ${many(12, i => `db${i}: { on: d${i}, standby: { detector: { timeout: 30s }, promotion: 4m } }`)},
  cdn: { availability: 99.995% }, pay: { availability: 99.995% }, s: { depends-on: [cdn, pay, ${many(12, i => `db${i}`)}] } }
faults: { ${many(6, i => `release-${i}: { mtbf: 1y, for: 20m, errors: { service: s, share: 50% } }`)} }`

const PODS = `nodes: { worker: { count: 3, mtbf: 30d, mttr: 1h } }
kubernetes: { deployments: { api: { on: worker, replicas: 1, start: 10s } } }
services: { s: { on: api } }`

const RESTORE = `nodes: { db: { count: 2, mtbf: 180d, mttr: 2h } }
services: { s: { on: db, standby: {}, backup: { every: 1d, restore: 8h } } }
faults: { dropped: { mtbf: 1y, for: 15m, erase: db } }`

const EAGER = `nodes: { db: { count: 2, mtbf: 90d, mttr: 1h }, away: { mtbf: 90d, mttr: 1h } }
services: { home: { on: db, standby: { promotion: 1m } }, other: { on: away },
  s: { of: [home, other], standby: { detector: { timeout: 10s }, promotion: 20m, failback: true } } }`

const AT_NIGHT = `crews: { ops: { hours: Mon-Sun 07:00-22:00, response: 5m, off-hours: 50m } }
services: { s: {} }
faults: { import: { at: 2h, every: 1d, probability: 2%, for: 10m, crew: ops, errors: { service: s, share: 100% } } }`

const app = (settings, failure) =>
  `nodes: { app: { process: { ${settings} }, failures: { f: { ${failure} } } } }\nservices: { s: { on: app } }`
const HANGS = app('start: 10s, supervisor: systemd', 'mtbf: 10d, mttr: 2h, effect: hang-process')
const KILLED = app('start: 1m, supervisor: { delay: 4m }', 'mtbf: 5d, mttr: 1s, effect: kill-process')

const NEVER_REMOVED = `nodes: { n: { count: 5 } }
services: { s: { on: n, protocol: { raft: { members: [n-1, n-2, n-3] } }, replacement: { remove: false } } }
faults: { first: { at: 1d, for: 1h, crash: n-1 }, second: { at: 2d, for: 10h, crash: n-2 } }`

const MANAGED = `services: { s: { availability: 99.999%, backup: { every: 5m, restore: 5h } } }
faults: { dropped: { mtbf: 1y, for: 30m, erase: s } }`

const RECREATED = `nodes: { worker: { count: 3, mtbf: 2y, mttr: 20m } }
kubernetes: { deployments: { api: { on: worker, replicas: 2, start: 5m, strategy: recreate } } }
services: { s: { on: api } }
operations: { deploy: { at: Tue 14:00, every: 2w, rollout: api } }`

describe('advice by trials', () => {
  it.each([
    ['the failovers of a company', COMPANY, '99.96%', /^Halve the failover time of 12 services/],
    ['a single pod', PODS, '99.999%', /^Run api with 2 replicas/],
    ['a long restore', RESTORE, '99.94%', /^Restore the backup of s in 4h instead of 8h/],
    ['a managed database', MANAGED, '99.95%', /^Restore the backup of s in 2h 30m/],
    ['pods that are recreated', RECREATED, '99.999%', /^Give api a rolling update and a readiness probe/],
    ['a detector that is too eager', EAGER, '99.995%', /^Let s wait for the failover of home/],
    ['a process that hangs', HANGS, '99.98%', /^Kill a hung process of app after 1m/],
    ['a slow supervisor', KILLED, '99.95%', /^Restart the process of app in 2m instead of 4m/],
    ['a lost member that still votes', NEVER_REMOVED, '99.99%', /^Remove a replaced member from s/],
    ['a fault at night', AT_NIGHT, '99.96%', /^Let ops answer in 15m instead of 50m outside its hours/],
  ])('for %s keeps its figures in a long run with other seeds', async (_, body, slo, first) => {
    const text = file(body, `availability(s) >= ${slo}`)
    const { steps, before, trials } = (await advised(text)).advice
    expect(trials).toBeGreaterThan(7)
    expect(steps[0].instruction).toMatch(first)
    expect(steps.length).toBeLessThanOrEqual(3)
    for (const { instruction, edits, unavailability, meets } of new Set([steps[0], steps.at(-1)])) {
      const { services, verdict } = await runText(`${editedText(text, edits)}seed: other\n`, sized(100, 200))
      const { value, low, high } = services.at(-1).unavailability
      expect(unavailability, instruction).toBeLessThanOrEqual(0.95 * before)
      expect(Math.abs(unavailability - value), instruction).toBeLessThan(Math.max(0.05 * before, high - low))
      if (meets) expect(verdict, instruction).not.toBe('fail')
    }
  })

  costly('gives a product with two voters a third', async () => {
    const body = 'nodes: { db: { count: 2, mtbf: 90d, mttr: 4h } }\nservices: { s: { on: db, protocol: patroni } }'
    const { steps } = (await advised(file(body, 'availability(s) >= 99.99%'), 10)).advice
    expect(steps[0].instruction).toBe('Add a third db node')
  })

  it('takes as many backups as a target needs', async () => {
    const body = RESTORE.replace('standby: {}', 'standby: {}, replication: { acks: 2, writes: 10/s }')
    // A restore a year loses half a day of writes, which are 432,000.
    const { changes } = (await advised(file(body, 'lost-writes(s) <= 100000'))).lossAdvice
    expect(changes[0].instruction).toBe('Back s up every 3h instead of 1d')
  })

  it('leaves no target unchecked, because a whole run gives each tick', async () => {
    const text = file(PODS, 'availability(s) >= 99.999%", "outages(s) <= 100", "outage-length(s, p90) <= 1d')
    expect((await advised(text)).advice.unchecked).toBeUndefined()
  })

  it('copies all providers that alone miss the target to a second region, in one step', async () => {
    const body =
      'services: { a: { availability: 99.999% }, b: { availability: 99.999% }, s: { of: [a, b], needs: all } }'
    const { steps } = (await advised(file(body, 'availability(s) >= 99.9997%'))).advice
    expect(steps).toMatchObject([
      { instruction: expect.stringMatching(/^Copy . and . to a second region/), meets: true },
    ])
    expect(steps[0].unavailability / (2 * 1e-5 * 1e-5)).toBeCloseTo(1, 3)
    // Failovers of a minute to the copies would use up seven nines.
    const tighter = (await advised(file(body, 'availability(s) >= 99.99999%'))).advice
    expect(tighter.steps.filter(({ meets }) => meets)).toEqual([])
  })

  it('puts a large cause of the team before a provider', async () => {
    const body = `services: { cdn: { availability: 99.94% }, s: { depends-on: cdn } }
faults: { release: { mtbf: 30d, for: 25m, errors: { service: s, share: 50% } } }`
    const { steps, providers } = (await advised(file(body, 'availability(s) >= 99.95%'))).advice
    expect(steps.map(({ instruction, meets }) => [instruction, meets])).toEqual([
      ['Roll release back in 12m 30s instead of 25m', false],
      ['Buy an SLA of 99.99% for cdn', true],
    ])
    expect(providers).toBeCloseTo(0.0006, 10)
  })

  it.each([
    // Without the many short outages of its pod, only the long ones are left.
    [
      'mean-outage(s) <= 20m',
      `${PODS}\nfaults: { f: { mtbf: 200d, for: 1h, errors: { service: s, share: 100% } } }`,
      /2 replicas/,
    ],
    [
      'degraded(s) <= 0.01%',
      'nodes: { n: { mtbf: 1y, mttr: 1m } }\nservices: { cdn: { availability: 99.9% }, s: { on: n, depends-on: cdn } }',
      /dependency soft/,
    ],
  ])('leaves out a change that would break %s', async (other, body, change) => {
    const instructionsFor = async targets => {
      const { steps, alternatives } = (await advised(file(body, targets.join('", "')))).advice
      return [...steps, ...alternatives].map(({ instruction }) => instruction).join('\n')
    }
    expect(await instructionsFor(['availability(s) >= 99.99%'])).toMatch(change)
    expect(await instructionsFor(['availability(s) >= 99.99%', other])).not.toMatch(change)
  })

  costly('turns to the faults where no setting shortens the failovers that they start', async () => {
    const body = `nodes: { n: { count: 3 } }\nservices: { s: { on: n, protocol: { zab: { sync-limit: 2 } } } }
faults: { gc: { every: 3h, for: 3s, pause-leader: s } }`
    const { steps } = (await advised(file(body, 'availability(s) >= 99.999%').replace('1y', '2d'), 4)).advice
    expect(steps[0].instruction).toMatch(/^(Recover from gc in 1.5s|Make gc happen half as often)/)
  })

  it('bounds the gain by the share of the cause where trials are too long', async () => {
    const busy = `nodes: { n: { mtbf: 2m, mttr: 1s } }\nservices: { s: { on: n } }
faults: { move: { at: 9d, for: 20d, crash: n } }`
    const { alternatives, before } = (await advised(file(busy, 'availability(s) >= 99%'), 2)).advice
    expect(alternatives[0]).toMatchObject({ isBound: true, meets: false })
    expect(alternatives[0].unavailability).toBeLessThan(before)
  })

  costly('shortens the interval of snapshots, which halves what failovers lose', async () => {
    const body = `nodes: { db: { count: 2, mtbf: 90d, mttr: 4h } }
services: { s: { on: db, standby: { manual: 30m }, replication: { every: 1h, lag: 0s, writes: 10/s } } }`
    const [first] = (await advised(file(body, 'lost-writes(s) <= 1000'))).lossAdvice.changes
    expect(first.instruction).toBe('Ship a snapshot of s every 30m instead of 1h')
    expect(first.remaining).toBeCloseTo(0.5, 1)
  })
})

costly('the causes of a company are added up by kind, as their rates say', async () => {
  const service = (await runText(file(COMPANY, 'availability(s) >= 99%'), 200)).services.at(-1)
  const minutes = { failovers: 12 * (365 / 90) * 4.5, providers: 2 * 26.28, releases: 6 * 10 }
  const whole = minutes.failovers + minutes.providers + minutes.releases
  for (const [kind, own] of Object.entries(minutes))
    expect(Math.abs(service.kinds.find(one => one.kind === kind).share - own / whole), kind).toBeLessThan(0.03)
  expect(causeRanking(service, 3).rows[0][0]).toMatch(/^failovers of 12 services \(db\d+, db\d+, …\)$/)
})

it('a sum of nodes that each take the service down says so', async () => {
  const body = `nodes: { ${many(8, i => `n${i}: { mtbf: ${60 + i}d, mttr: 1h }`)} }
services: { s: { on: [${many(8, i => `n${i}`)}], needs: all } }`
  const [service] = (await runText(file(body, 'availability(s) >= 99%'))).services
  const [sum, largest] = causeRanking(service, 3).rows
  expect(sum[0]).toMatch(/^crashes of 7 nodes \(n\d, n\d, …\)$/)
  expect(mainCauses(service, 2).map(({ singlePoint }) => singlePoint)).toEqual([true, true])
  expect(largest[0]).toMatch(/^n\d crashes$/)
})
