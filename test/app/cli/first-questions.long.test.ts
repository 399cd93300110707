// Answers whose figures were right, but which led their readers to a wrong conclusion.

import { expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { fileOf } from '../../support/durability.js'

async function answer(text, command) {
  const { out, err } = await folder({ 'x.yaml': fileOf(text) }).nines(command)
  return (out + err).replace(/\s+/g, ' ')
}

it.each(['', ' --by latency(rest,p50)'])('a comparison names the workload that its table lacks%s', async option => {
  // One member serves 50 requests a second, and the hot key brings it 100.
  const text = `horizon: 10s
nodes: { web: { count: 8 } }
services: { api: { on: web, concurrency: 1, queue: 10 } }
workload:
  hot: { to: api, arrivals: 100/s, service: 20ms, keys: 1 }
  rest: { to: api, arrivals: 110/s, service: 20ms, keys: 100000 }`
  const report = await answer(text, `compare x.yaml --balancers ring,round-robin --trials 3${option}`)
  expect(report).toMatch(/those of rest alone; with ring, 5\d% of the requests of hot fail/)
  expect(report).not.toContain('of all requests')
})

it.each([
  ['errors take out the last member', 'errors: 5%', 'web-2', true],
  ['all members are dead', 'errors: 0%', 'web', false],
])('a balancer without members gets no other policy if %s', async (_, errors, dead, isEjecting) => {
  const text = `horizon: 1m
trials: 10
nodes: { web: { count: 2 } }
services: { api: { on: web, ${errors}, balancer: { policy: { nginx: { next-on: [error, timeout, 503] } } } } }
workload: { users: { to: api, arrivals: 10/s, service: 2ms } }
faults: { dead: { at: 1s, for: 1m, kill-process: ${dead} } }
expect: [request-availability(users) >= 90%]`
  const report = await answer(text, 'run x.yaml')
  expect(report).toMatch(/^FAIL.*no-backend/)
  expect(report).not.toContain('another balancing policy')
  expect(report.includes('max-fails: 0')).toBe(isEjecting)
})

it('a fallback is not passed off as a soft dependency', async () => {
  const text = 'nodes: { n: {} }\nservices: { a: { on: n }, b: { on: n, calls: [a], fallback: a } }'
  expect(await answer(text, 'validate x.yaml')).toMatch(/`fallback`.*call/)
})

costly('a counterexample for quorum reads says that Cassandra waits for its repairs', async () => {
  const text = `nodes: { db: { count: 3 } }
services: { store: { on: db, protocol: { cassandra: { replication_factor: 3, consistency: QUORUM } } } }`
  const report = await answer(text, 'check x.yaml --properties linearizable --faults loss --workers 1 --no-cost')
  expect(report).toMatch(/FAIL.*Cassandra waits for the repair/)
})

it('a part of the name of a mutant finds it', async () => {
  const text = 'nodes: { n: { count: 3 } }\nservices: { s: { on: n, protocol: raft } }'
  expect(await answer(text, 'check x.yaml --mutant votedFor')).toContain('did you mean `raft-votedfor-not-persisted`')
})

it('the hint for copies of named parts keeps their numbers', async () => {
  expect(await answer('', "calc '1 of 2 (app: 99% and db: 99%)'")).toMatch(
    /each of their parts has a name.*web: 1 of 2/,
  )
})
