import { describe, expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'

const verdictOf = async (command, text, target) => {
  const file = `version: 1\nname: x\nhorizon: 1y\ntrials: 20\n${text}\nexpect: ["${target}"]\n`
  return (await folder({ 'a.yaml': file }).json(`${command} a.yaml`)).expectations[0].verdict
}
const web = (keys = '', service = '') =>
  `nodes: { web: { count: 3, ${keys} } }\nservices: { s: { on: web, ${service} } }`
const slow = (times, keys = '', service = '') =>
  `${web(keys, service)}\nfaults: { f: { ${times}, slow: web, factor: 2 } }`
const behind = (service, more = '') =>
  `nodes: { web: {}, db: { mtbf: 999h, mttr: 1h } }
services: { s: { on: web, concurrency: 9, ${service} }, db: { on: db, concurrency: 9 } }\n${more}`.replace(
    'web: {}',
    'web: { mtbf: 99y, mttr: 1s }',
  )
const USERS = 'workload: { u: { to: s, arrivals: 5/s, service: 5ms } }'

// Each row has the share of the time that its worst case takes, by hand. A target with a tenth more passes, and none with a tenth less.
// biome-ignore format: a table
const WORST_CASES = [
  ['a slowdown', slow('mtbf: 1000h, for: 1h'), 1e-3],
  ['a slowdown with the boot after it', slow('mtbf: 1000h, for: 1h', 'boot: 1h'), 2e-3],
  ['a shock with two victims', slow('mtbf: 1000h, for: 1h, hits: 2'), 2e-3],
  ['a fault that happens every other time', slow('mtbf: 1000h, for: 1h, probability: 50%'), 5e-4],
  ['a fault at a time', slow('at: 9d, for: 8.76h'), 1e-3],
  ['slow failures of three nodes', web('failures: { hot: { mtbf: 3000h, mttr: 1h, effect: slow, factor: 2 } }'), 1e-3],
  ['a lossy link', `${web()}\nfaults: { f: { mtbf: 1000h, for: 1h, loss: { between: [clients, web], probability: 1% } } }`, 1e-3],
  ['the misses of a cache', behind('cache: { entries: 9 }, calls: [db]'), 1e-3],
  ['nodes in no zone', `regions: { eu: { zones: { z: { count: 2, mtbf: 2000h, mttr: 1h } } } }\n${web('in: eu, mtbf: 9y, mttr: 1s')}`, 1e-3],
]

describe.each(['run', 'solve'])('in %s, a doubt weighs what its worst case costs', command => {
  it.each(WORST_CASES)('%s', async (_, text, share) => {
    const verdictAt = factor =>
      verdictOf(command, text, `availability(s) >= ${(100 - 100 * factor * share).toFixed(6)}%`)
    expect([await verdictAt(1.1), await verdictAt(0.9)]).toEqual(['pass', 'unknown'])
  })
})

it.each([
  ['an optional call that outlasts its caller', behind('calls: [{ to: db, optional: true }]', USERS), 1e-3],
  // An exponential time of 0.1 s exceeds the timeout of 1 s, less the way there and back, with the chance exp(-9.99).
  [
    'work beyond the timeout',
    `${web('', 'concurrency: 9')}\n${USERS.replace('5ms', '{ exponential: 100ms }')}`,
    4.586e-5,
  ],
])('allows for requests that solve does not simulate: %s', async (_, text, share) => {
  const verdictAt = factor => verdictOf('solve', text, `availability(s) >= ${(100 - 100 * factor * share).toFixed(6)}%`)
  expect([await verdictAt(1.1), await verdictAt(0.9)]).toEqual(['pass', 'unknown'])
})

it('counts a fault on a timetable as if all of it fell within the hours of a service', async () => {
  const text = slow('at: Mon 10:00, every: 1w, for: 24m', '', 'hours: Mon-Fri 09:00-17:00')
  // 24 minutes are 1% of 40 hours, and 0.24% of a week.
  expect(await verdictOf('run', text, 'availability(s) >= 99.5%')).toBe('unknown')
  expect(await verdictOf('run', text, 'availability(s) >= 98.8%')).toBe('pass')
})

it('counts the outages that a fault may be', async () => {
  const text = slow('mtbf: 73d, for: 1m')
  expect(await verdictOf('solve', text, 'outages(s) <= 4.9')).toBe('unknown')
  expect(await verdictOf('solve', text, 'outages(s) <= 5.1')).toBe('pass')
})

it('has no bound for a fault that waits for a crew', async () => {
  const text = `crews: { c: { hours: Mon 09:00-10:00 } }\n${slow('mtbf: 1y, for: 1m, crew: c')}`
  expect(await verdictOf('run', text, 'availability(s) >= 99.9%')).toBe('unknown')
})

describe('a fault that a preset does not model', () => {
  const bus = `nodes: { n: { count: 3 } }\nservices: { s: { on: n, protocol: { kafka: { release: "4.1", min.insync.replicas: 2 } }, replication: { writes: 9/s, lag: 1ms } } }
faults: { f: { at: 9d, for: { constant: 5s }, disk-stall: n-1 } }`

  it('costs its time, but says nothing about data', async () => {
    expect(await verdictOf('run', bus, 'availability(s) >= 99.99%')).toBe('pass')
    expect(await verdictOf('run', bus, 'lost-writes(s) <= 1000')).toBe('unknown')
  })
})

it('bounds a promotion beside a partition in solve', async () => {
  const text = `nodes: { n: { count: 2, mtbf: 90d, mttr: 1h } }\nservices: { s: { on: n, standby: {} } }
faults: { f: { mtbf: 90d, for: 1m, partition: [n-1] } }`
  expect(await verdictOf('solve', text, 'availability(s) >= 99%')).toBe('pass')
})

// A replica that is 3 s behind lacks 900 writes of 8 KiB, and may lack 128. So a crash lasts its 10 minutes in 9 days.
it('does not let solve promote a replica of Patroni that is too far behind', async () => {
  const patroni = lag => `nodes: { n: { count: 2, mtbf: 9d, mttr: 10m }, e: { count: 3 } }
services: { s: { on: n, protocol: { patroni: { store: e, write-size: 8KiB } }, replication: { writes: 300/s, lag: ${lag} } } }`
  expect(await verdictOf('solve', patroni('3s'), 'availability(s) >= 99.99%')).toBe('unknown')
  expect(await verdictOf('solve', patroni('10ms'), 'availability(s) >= 99.99%')).toBe('pass')
})

it.each(['run', 'solve'])('says in %s what the figure of a pass leaves out', async command => {
  const file = `version: 1\nname: x\nhorizon: 1y\n${slow('mtbf: 1000h, for: 1h')}\nexpect: [availability(s) >= 99%]\n`
  const { verdict, notes } = await folder({ 'a.yaml': file }).json(`${command} a.yaml`)
  expect([verdict, notes.find(({ code }) => code === 'R555').message]).toEqual([
    'pass',
    expect.stringContaining('f slows s down'),
  ])
})
