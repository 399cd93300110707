import { describe, expect, it } from 'vitest'
import { renderJson } from '../../src/base/diagnostics/index.js'
import { loadScenario } from '../../src/scenario/index.js'

function warningsOf(code: string, services: string, rest: string): string[] {
  const text = `version: 1\nname: test\nhorizon: 1y\nnodes: { n: { count: 2 }, fast: { speed: 2 } }\nservices: { ${services} }\n${rest}`
  const { scenario, problems, sources } = loadScenario(text, 'test.yaml')
  expect(scenario, JSON.stringify(problems)).not.toBeNull()
  return JSON.parse(renderJson(problems, sources))
    .problems.filter(problem => problem.code === code)
    .map(({ message }) => message.replaceAll('`', ''))
}

describe('a needed call that is no dependency', () => {
  const warnings = (services: string, target = 'availability(top) >= 99%', rest = ''): string[] =>
    warningsOf('S347', `db: { on: n }, ${services}`, `expect: ["${target}"]\n${rest}`)
  const caller = 'web: { on: n, calls: [db] }'

  it.each([
    'availability(top) >= 99%',
    'nines(top) >= 3',
    'downtime(top) <= 1h',
    'outages(top) <= 3',
    'longest-outage(top) <= 1h',
    'reliability(top) >= 90%',
    'good-minutes(top, 5%) >= 99%',
  ])('is ignored by %s', target => {
    expect(warnings('top: { on: n, calls: [db, db] }', target)).toEqual([
      'top needs its call to db, but targets count top as up while db is down',
    ])
  })

  it.each(['availability(db) >= 99%', 'request-availability(users) >= 99%', 'good-minutes(users, 5%) >= 99%'])(
    'does not concern %s',
    target => {
      const users = 'workload: { users: { to: top, arrivals: 1/s } }'
      expect(warnings('top: { on: n, calls: [db] }', target, users)).toEqual([])
    },
  )

  it('concerns the reads of a service', () => {
    const top = 'top: { on: n, standby: {}, replication: { acks: 2 }, calls: [db] }'
    expect(warnings(top, 'availability(top, reads) >= 99%')).toHaveLength(1)
  })

  it.each([
    ['top: { on: n, calls: [db], depends-on: db }', 0],
    ['top: { on: n, calls: [db], depends-on: { db: soft } }', 1],
    ['top: { on: n, calls: [{ to: db, optional: true }] }', 0],
    ['top: { on: n, calls: [{ to: db, share: 0% }] }', 0],
    ['top: { on: n, calls: [{ to: db, share: 1% }] }', 1],
    ['top: { on: n, calls: [db], depends-on: mid }, mid: { on: n, depends-on: db }', 0],
    [`top: { on: n, depends-on: web }, ${caller}`, 1],
    [`top: { on: n, depends-on: { web: soft } }, ${caller}`, 0],
    [`top: { on: n, depends-on: [web, db] }, ${caller}`, 0],
    [`top: { of: [web, db], needs: all }, ${caller}`, 0],
    [`top: { of: [web, db], needs: any }, ${caller}`, 1],
    [`top: { of: [web, west], standby: {} }, west: { on: n }, ${caller}`, 1],
    [`top: { of: [east, west], needs: any }, east: { on: n, depends-on: [web, db] }, west: { on: n }, ${caller}`, 0],
  ])('%s has %i warnings', (services, count) => {
    expect(warnings(services)).toHaveLength(count)
  })
})

describe('a call that outlasts its caller', () => {
  const warnings = (call: string, users = 'service: 0s', web = 'on: n'): string[] =>
    warningsOf(
      'S348',
      `db: { on: n }, web: { ${web}, calls: [{ to: db, ${call} }] }`,
      `workload: { users: { to: web, arrivals: 1/s, ${users} } }`,
    )

  it.each([
    ['timeout: 5s', 0],
    ['optional: true', 1],
    ['optional: true, timeout: 999ms', 0],
    ['optional: true, share: 0%', 0],
    ['optional: true, deadline: 999ms', 0],
    ['optional: true, timeout: 500ms, retries: 1', 1],
    ['optional: true, timeout: 499ms, retries: 1', 0],
    ['retries: 1', 1],
    ['retries: 5, timeout: 999ms', 0],
    ['retries: 1, timeout: 500ms, back-off: 500ms', 1],
    ['retries: 1, timeout: 500ms, back-off: { delay: 500ms, jitter: full }', 0],
  ])('with %s has %i warnings', (call, count) => {
    expect(warnings(call)).toHaveLength(count)
  })

  it.each([
    ['timeout: 2s', 'on: n', 0],
    ['timeout: 2s, deadline: 1s', 'on: n', 1],
    ['timeout: 2s, service: 1s', 'on: n', 1],
    ['timeout: 2s, service: 1s', 'on: fast', 0],
    ['timeout: 2s, service: { exponential: 1s }', 'on: n', 0],
    ['timeout: 2s, service: 0s', 'on: n, after-calls: 1s', 1],
  ])('for clients with %s at a service with %s has %i warnings', (users, web, count) => {
    expect(warnings('optional: true', users, web)).toHaveLength(count)
  })

  it.each([
    ['front: { on: n, calls: [{ to: web, timeout: 300ms }] }', '9s', ['front/web waits only 300ms']],
    ['front: { on: n, calls: [{ to: web, timeout: 9s }] }', '400ms', ['users waits only 400ms']],
    ['front: { on: n, calls: [{ to: web, timeout: 9s }] }', '9s', []],
    ['front: { of: [web, db], needs: any }', '400ms', ['users waits only 400ms']],
    ['front: { on: n }', '400ms', []],
  ])('below %s names the caller that gives up first', (front, timeout, expected) => {
    const services = `db: { on: n }, web: { on: n, calls: [{ to: db, optional: true, timeout: 500ms }] }, ${front}`
    const found = warningsOf('S348', services, `workload: { users: { to: front, arrivals: 1/s, timeout: ${timeout} } }`)
    expect(found.map(message => message.split('but ')[1])).toEqual(expected)
  })
})
