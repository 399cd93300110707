// A run that simulates every request, and is too short to meet a rare long one.
import { expect, it } from 'vitest'
import { loadScenario, runStudy } from '../../../src/index.js'

async function targetOf(work: string, target: string, more = '') {
  const text = `version: 1\nname: x\nhorizon: 1m\ntrials: 10\ntraffic: full\nnodes: { app: {} }
services: { api: { on: app, concurrency: 1, queue: 1000 } }
${more}
workload: { users: { to: api, arrivals: 100/s, timeout: 1s, ${work} } }\nexpect: ["${target}"]`
  return (await runStudy(loadScenario(text, 'a.yaml').scenario, { workers: 1 })).expectations[0]
}

const classes = (usual: string, rare: string, share: number): string =>
  `classes: { usual: { share: ${100 - share}%, service: { constant: ${usual} } }, rare: { share: ${share}%, service: { constant: ${rare} } } }`

// One comes in 10,000 s, and blocks the only slot for 10 s. Its backlog of 7 s falls to the timeout in another 20 s.
it.each([
  ['class', classes('7ms', '10s', 0.0001)],
  [
    'value',
    'service: { mixture: [{ weight: 99.9999%, law: { constant: 7ms } }, { weight: 0.0001%, law: { constant: 10s } }] }',
  ],
])('a rare %s counts with the backlog that it leaves', async (_, work) => {
  const missed = await targetOf(work, 'request-availability(users) >= 99.75%')
  expect([missed.verdict, missed.observed.value]).toEqual(['unknown', 0])
  expect((await targetOf(work, 'request-availability(users) >= 99.5%')).verdict).toBe('pass')
})

// One comes in 2,000 s, and lets the requests of 0.8 s wait for over 100 ms. That is 0.04% of all.
it('a rare class that fails no request counts for a latency', async () => {
  const work = classes('1ms', '900ms', 0.0005)
  expect((await targetOf(work, 'latency(users, p99.97) <= 100ms')).verdict).toBe('unknown')
  expect((await targetOf(work, 'latency(users, p99) <= 100ms')).verdict).toBe('pass')
  expect((await targetOf(work, 'request-availability(users) >= 99.99%')).verdict).toBe('pass')
})

// The class blocks the slot for 0.3% of the time with its backlog, and the network holds up all requests for another 0.3%.
it('rare long messages count beside rare long requests', async () => {
  const network =
    'network: { default: { latency: { mixture: [{ weight: 99.9999%, law: { constant: 1ms } }, { weight: 0.0001%, law: { constant: 30s } }] } } }'
  const verdictWith = async (work: string, more: string) =>
    (await targetOf(work, 'request-availability(users) >= 99.5%', more)).verdict
  const rare = classes('7ms', '10s', 0.0001)
  expect(await verdictWith(rare, '')).toBe('pass')
  expect(await verdictWith('service: { constant: 7ms }', network)).toBe('pass')
  expect(await verdictWith(rare, network)).toBe('unknown')
})
