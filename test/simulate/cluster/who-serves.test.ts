import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { between, figuresOf, scenarioFrom } from '../../support/scripted-figures.js'

/** One request a second, so that failed requests count seconds. */
const system = (db: string, rest: string, to = 'db', more = '') => `horizon: 5m
nodes: { db: { count: 3 }, app: {} }
services:
  db: { ${db} }
${more}
workload: { users: { to: ${to}, arrivals: { regular: 1/s }, service: 5ms, timeout: 500ms } }
${rest}`

const STANDBY = 'on: db, standby: { detector: { timeout: 10s }, promotion: 30s, hand-over: 5s, clients-learn: 15s }'
const crash = (nodes: string) => `faults: [{ at: 30s, for: 2m, crash: ${nodes} }]`
const operation = (order: string) => `operations: [{ at: 30s, service: db, ${order} }]`
const shop = (keys = '') => `  shop: { on: app, calls: [{ to: db, service: 5ms, timeout: 300ms${keys} }] }`
const codesOf = body => loadScenario(`version: 1\nname: x\n${body}`, 'x.yaml').problems.map(({ code }) => code)

describe('requests to a standby', () => {
  it.each([
    ['directly', system(STANDBY, crash('db-1'))],
    ['through a call with a retry', system(STANDBY, crash('db-1'), 'shop', shop(', retries: 1'))],
    ['behind a health check', system(`${STANDBY}, balancer: { health-check: haproxy }`, crash('db-1'))],
  ])('fail for the whole failover of 10 s + 30 s + 15 s: %s', (_, body) => {
    expect(figuresOf(body).failed).toSatisfy(between(53, 56))
  })

  it('fail for a switchover of 5 s + 15 s, although every member runs', () => {
    const { failed, errors } = figuresOf(system(STANDBY, operation('transfer: db-2')))
    expect(failed).toSatisfy(between(19, 21))
    expect(errors).toEqual(['no-primary'])
  })

  it('fail as often in a sample', async () => {
    const scenario = scenarioFrom(system(STANDBY, `${operation('transfer: db-2')}\ntraffic: sampled`))
    const { workloads } = await runStudy(scenario, { workers: 1, file: 'x.yaml', trials: 4 })
    expect(300 * workloads[0].unavailability.value).toSatisfy(between(18, 22))
  })

  it('do not fail with a standby, unless a call asks each member', () => {
    expect(figuresOf(system(STANDBY, crash('db-2'))).failed).toBe(0)
    expect(figuresOf(system(STANDBY, '', 'shop', shop(', each: true'))).failed).toBe(0)
    expect(figuresOf(system(STANDBY, crash('db-2'), 'shop', shop(', each: true'))).failed).toSatisfy(between(119, 121))
  })

  it('fail for as long as the first primary is down if a call asks each member, although another one leads', () => {
    expect(figuresOf(system(STANDBY, crash('db-1'), 'shop', shop(', each: true'))).failed).toSatisfy(between(119, 121))
  })

  it.each(['drain: db-1', 'weight: { db-1: 0 }'])('ignore the order %s, with a warning', order => {
    expect(codesOf(system(STANDBY, operation(order)))).toContain('S358')
    expect(figuresOf(system(STANDBY, operation(order))).failed).toBe(0)
  })

  it('get a warning only if the file states a balancer', () => {
    expect(codesOf(system(`${STANDBY}, balancer: random`, crash('db-1')))).toContain('S358')
    expect(codesOf(system(STANDBY, crash('db-1')))).not.toContain('S358')
  })

  it('go to the holder alone under a lock', () => {
    const lock = 'on: db, protocol: { paxos: { heartbeat: 1s, detector: { timeout: 20s } } }'
    const { down, failed } = figuresOf(system(lock, 'faults: [{ at: 30s, for: 2m, crash-leader: db }]'))
    expect(down).toBeGreaterThan(18)
    expect(Math.abs(failed - down)).toBeLessThan(1.5)
  })
})

describe('requests without a majority', () => {
  const check = 'balancer: { health-check: { heartbeat: 1s, detector: { timeout: 1500ms } } }'
  const members = [1, 2, 3].map(m => `  s${m}: { on: db-${m} }`).join('\n')
  const lost = crash('[db-1, db-2]')

  it.each([
    ['on nodes', system(`on: db, needs: majority, ${check}`, lost)],
    ['with `replication`', system('on: db, needs: majority, replication: { acks: 1, lag: 1ms }', lost)],
    ['of services', system('of: [s1, s2, s3], needs: majority', lost, 'db', members)],
  ])('fail for the two minutes without it: %s', (_, body) => {
    const { failed, errors } = figuresOf(body)
    expect(failed).toSatisfy(between(119, 122))
    expect(errors).toContain('no-quorum')
  })

  it('fail as often in a sample of configurations', async () => {
    const scenario = scenarioFrom(system(`on: db, needs: majority, ${check}`, `${lost}\ntraffic: sampled`))
    const { workloads } = await runStudy(scenario, { workers: 1, file: 'x.yaml', trials: 2 })
    expect(300 * workloads[0].unavailability.value).toSatisfy(between(115, 125))
  })

  it.each(['2', 'all'])('are answered where `needs: %s` states a capacity', needs => {
    expect(figuresOf(system(`on: db, needs: ${needs}, ${check}`, lost)).failed).toBeLessThan(4)
  })
})
