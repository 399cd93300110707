// What newcomers type for something that the language or a command has, and what they then read.
import { expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'

const system = (standby = 'promotion: 30s', needs = 'db', more = '') => `version: 1
name: Guesses
horizon: 1y
trials: 2
nodes: { n: { count: 3, mtbf: 30d, mttr: 1h }, pg: { count: 2, mtbf: 30d, mttr: 1h } }
services:
  kv: { on: n, protocol: raft }
  db: { on: pg, standby: { ${standby} } }
  shop: { depends-on: [${needs}] }
${more}`

const errorsOf = async (line, files) => (await folder(files).nines(line)).err.replace(/\s+/g, ' ')

it.each([
  [system('automatic: 60s'), '`promotion: 60s`'],
  [system(undefined, '{ any: [kv, db] }'), 'of: [a, b]'],
  [system(undefined, 'db', 'faults: { kill: { at: 10s, for: 30s, crash: leader } }'), '`crash-leader`'],
  [system(undefined, 'db', 'expect: ["election-time(kv, p99) < 1s"]'), '`failover`'],
  [system(undefined, 'db', 'expect: ["false-failovers(db) < 1"]'), '`false-suspicions`'],
])('a hint leads to the key: %#', async (text, key) => {
  expect(await errorsOf('validate a.yaml', { 'a.yaml': text })).toContain(key)
})

it('an index in brackets leads to the path', async () => {
  const said = await errorsOf('compare a.yaml --vary services.shop.depends-on[0]=kv,db', { 'a.yaml': system() })
  expect(said).toContain('write `services.shop.depends-on.1`')
})

it.each([
  ['raft,paxos', true],
  ['raft,multi-paxos', false],
])('a comparison of %s says that one is a lock: %s', async (protocols, isWarned) => {
  const { json } = folder({ 'a.yaml': system().replace('1y', '1h') })
  const { notes } = await json(`compare a.yaml --vary services.kv.protocol=${protocols} --trials 2`)
  expect(notes.some(({ code }) => code === 'R554')).toBe(isWarned)
})

it.each(['run a.yaml', 'solve a.yaml', 'compare a.yaml --vary nodes.db.count=3,5'])(
  '%s warns of a fault that a preset does not model, also without a target',
  async command => {
    const codesWith = async delay => {
      const text = `version: 1
name: Slow links
horizon: 1h
trials: 2
nodes: { db: { count: 3 } }
services: { store: { on: db, protocol: { cassandra: { consistency: QUORUM } } } }
faults: { slow-links: { every: 1d, for: 30m, delay: { from: db, to: db, by: ${delay} } } }`
      return (await folder({ 'a.yaml': text }).json(command)).notes.map(({ code }) => code)
    }
    expect(await codesWith('6s')).toContain('R555')
    expect(await codesWith('100ms')).not.toContain('R555')
  },
)

it('a second -o is refused, and neither file is written', async () => {
  const here = folder({ 'a.yaml': server() })
  const { err } = await here.nines('solve a.yaml -o first.json -o second.json')
  expect(err).toContain('`first.json` and `second.json`')
  expect(Object.keys(here.files)).toEqual(['a.yaml'])
})

it.each([
  'incidents:\n  - start: 2026-01-03 10:00\n',
  'service: shop\nincidents:\n- { id: 1, \n  start: 2026-01-03 10:00 }\n',
])('a list of incidents in YAML is named as such: %#', async text => {
  for (const line of ['calc history a.yaml', 'init --import a.yaml b.yaml'])
    expect(await errorsOf(line, { 'a.yaml': text })).toContain('is YAML')
})

it.each([
  // One request in ten fails. A month has 30 days, and 259 requests at this rate.
  ['60d', / 2\d of 2[56]\d requests failed in a month/, /the error budget is 2\.\d requests a month/],
  ['10d', / \d(\.\d)? of 8\d requests failed in a trial/, /the error budget is 0\.8\d requests a trial/],
])('failed requests and their error budget are no sum over trials of %s', async (horizon, failed, budget) => {
  const text = `version: 1\nname: Errors\nhorizon: ${horizon}\ntrials: 40\nnodes: { web: {} }
services: { shop: { on: web, errors: 10% } }
workload: { users: { to: shop, arrivals: 0.0001/s } }
expect: ["request-availability(users) >= 99%"]`
  const { out } = await folder({ 'a.yaml': text }).nines('run a.yaml')
  expect(out).toMatch(failed)
  expect(out).toMatch(budget)
})
