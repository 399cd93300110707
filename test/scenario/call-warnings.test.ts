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
