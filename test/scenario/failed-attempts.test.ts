// The chance that an attempt fails by its own draws, against closed formulas.
import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../src/index.js'
import { chanceOfError, chanceOfTimeout } from '../../src/scenario/traffic/failed-attempts.js'

function chancesOf({ calls = [], network = 'default: { latency: 0ms }', work = '0ms', errors = '0%' }) {
  const callees = calls.map((_, i) => `db${i}: { on: b, errors: ${errors} }`)
  const made = calls.map((call, i) => `{ to: db${i}, ${call} }`)
  const { scenario } = loadScenario(
    `version: 1
name: x
horizon: 1m
network: { ${network} }
nodes: { a: {}, b: {} }
services: { api: { on: a, ${calls.length > 0 ? `calls: [${made}]` : ''} }, ${callees} }
workload: { users: { to: api, arrivals: 1/s, timeout: 1s, service: ${work} } }`,
    'a.yaml',
  )
  const [users] = scenario.workloads
  return { timeout: chanceOfTimeout(scenario, users), error: chanceOfError(scenario, users) }
}

describe('the chance of a timeout', () => {
  it.each([1, 4, 10])('is a little above the Erlang tail for %i exponential calls in turn', count => {
    const x = 1000 / 25
    let [term, tail] = [Math.exp(-x), 0]
    for (let k = 0; k < count; term *= x / ++k) tail += term
    const { timeout } = chancesOf({ calls: Array(count).fill('timeout: 5s, service: { exponential: 25ms }') })
    expect(timeout / tail).toBeGreaterThan(1)
    expect(timeout / tail).toBeLessThan(2)
  })

  it('counts two rare steps that reach it only together', () => {
    const call = 'timeout: 5s, service: { mixture: [{ weight: 99.9%, law: 1ms }, { weight: 0.1%, law: 550ms }] }'
    expect(chancesOf({ calls: [call] }).timeout).toBe(0)
    expect(chancesOf({ calls: [call, call] }).timeout / 1e-6).toBeCloseTo(1, 6)
  })

  it('is zero for constant work just below it', () => {
    expect(chancesOf({ work: '950ms', network: 'default: { latency: 10ms }' }).timeout).toBe(0)
  })

  it('counts the loss of either message', () => {
    expect(chancesOf({ network: 'default: { loss: 1% }' }).timeout).toBeCloseTo(1 - 0.99 ** 2, 12)
  })

  it('counts a lost call only if its attempts outlast the caller', () => {
    const network = 'default: { latency: 0ms, loss: 0.1% }, clients: { loss: 0% }'
    const lost = 1 - 0.999 ** 2
    const withRetries = retries => chancesOf({ network, calls: [`timeout: 400ms, retries: ${retries}, service: 0ms`] })
    expect(withRetries(1).timeout).toBe(0)
    expect(withRetries(1).error / lost ** 2).toBeCloseTo(1, 6)
    expect(withRetries(2).timeout / lost ** 3).toBeCloseTo(1, 6)
  })

  it('has the tail of work without a mean', () => {
    const { timeout } = chancesOf({ work: '{ pareto: { minimum: 1ms, shape: 1 } }' })
    expect(timeout / 0.001).toBeCloseTo(1, 1)
  })
})

it('adds up the errors of the calls that a request needs', () => {
  const calls = ['retries: 1', 'share: 10%', 'optional: true'].map(one => `${one}, timeout: 1s, service: 1ms`)
  expect(chancesOf({ calls, errors: '1%' }).error).toBeCloseTo(0.01 ** 2 + 0.1 * 0.01, 12)
})
