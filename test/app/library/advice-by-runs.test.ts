import { describe, expect, it } from 'vitest'
import { costly } from '../../support/costly.js'
import { codesOf, printedBy, runOf, withFile } from '../../support/request-runs.js'

const pool = ({ service = '', users = '', more = '', target = 'request-availability(users) >= 99.5%' }) => `horizon: 30s
trials: 4
nodes: { web: { count: 3 } }
services: { api: { on: web, concurrency: 4, ${service} } }
workload: { users: { to: api, arrivals: 20/s, service: 20ms, timeout: 300ms, ${users} } }
expect: [${JSON.stringify(target)}]
${more}`

const CRASH = 'faults: { trouble: { at: 2s, for: 25s, crash: web-1 } }'

const adviceFor = async (text: string, t = 0) => (await runOf(text)).expectations[t].advice
const changesIn = ({ steps, alternatives }) => [...steps, ...alternatives]
const instructionsFor = async (text: string) => changesIn(await adviceFor(text)).map(({ instruction }) => instruction)

describe('a missed target on requests', () => {
  it.each([
    ['a dead member', { more: CRASH }, 'Retry the requests of users once'],
    [
      'a slow check',
      { service: 'balancer: { health-check: haproxy }', more: CRASH },
      'Check the health of api every 500ms',
    ],
    ['ordinary errors', { service: 'errors: 3%' }, 'Retry the requests of users once'],
    [
      'a restart without a drain',
      { more: 'operations: { roll: { at: 5s, service: api, restart: { drain: false, down: 3s } } }' },
      'Let roll drain each member before its restart',
    ],
  ])('gets a change against %s', async (_, parts, instruction) => {
    expect(await instructionsFor(pool(parts))).toContainEqual(expect.stringContaining(instruction))
  })

  it('gets as many further members as its load needs', async () => {
    // 70 requests a second of 200 ms occupy 14 slots, which are 70% of five members.
    const { steps } = await adviceFor(pool({}).replace('20/s, service: 20ms', '70/s, service: 200ms'))
    expect(steps[0].edits).toEqual([{ path: ['nodes', 'web', 'count'], value: expect.stringMatching(/^[56]$/) }])
  })

  it('gets a retry in the call that fails, however that is written', async () => {
    for (const calls of ['pay', '[pay]', '[[other, { to: pay, timeout: 100ms }]]']) {
      const text = pool({ service: `calls: ${calls}` }).replace(
        'services: {',
        'services: { other: { on: web, concurrency: 9 }, pay: { availability: 99.9999%, errors: 3% },',
      )
      expect(await instructionsFor(text)).toContain('Retry the calls of api to pay once')
    }
  })

  it('has the figure that a run of the changed file has with a new seed', async () => {
    const text = pool({ service: 'errors: 3%' })
    const [retry] = (await adviceFor(text)).steps
    const [{ verdict, observed }] = (
      await runOf(text.replace('timeout: 300ms,', 'timeout: 300ms, retries: 1'), '--seed 0-confirmed')
    ).expectations
    expect([retry.unavailability, retry.meets]).toEqual([observed.value, verdict === 'pass'])
  })

  it('gets no retry that breaks another target', async () => {
    const text = pool({ more: CRASH }).replace('expect: [', 'expect: ["latency(users, p90) <= 100ms", ')
    const retries = changesIn(await adviceFor(text, 1)).filter(({ edits }) =>
      edits.every(({ path }) => path[2] === 'retries'),
    )
    expect(retries).toEqual([])
  })

  it('gets no tick for a retry that can start a storm', async () => {
    const text = pool({ service: 'errors: 2%, queue: 100' }).replace('20/s, service: 20ms', '60/s, service: 100ms')
    const advice = await adviceFor(text)
    const retry = changesIn(advice).find(({ instruction }) => instruction.startsWith('Retry'))
    expect([retry.unavailability < 0.005, retry.meets]).toEqual([true, false])
    expect(advice.why).toContain('retries can keep an overload going')
  })

  it('does not say that nothing helps if nothing was tried', async () => {
    const text = pool({ users: 'retries: 2' }).replace('service: 20ms', 'service: 400ms').replace('20/s', '1/s')
    expect((await adviceFor(text)).why).toBe('nines has no change to try against the largest cause')
  })

  it('has buttons on its page, and variants in a saved file', async () => {
    const files = withFile(pool({ service: 'errors: 3%' }))
    expect((await files.nines('run a.yaml --format html')).out).toContain(
      'aria-label="Apply: Retry the requests of users once"',
    )
    expect((await files.nines('run a.yaml --save-advice b.yaml')).err).toContain('the advice is saved')
    expect((await files.json('run b.yaml --variant step-1')).workloads[0].unavailability.value).toBeLessThan(0.005)
  })
})

it('a missed latency gets its figure as a time, and the share of slower requests', async () => {
  const text = pool({
    more: 'faults: { trouble: { at: 2s, for: 25s, slow: web-1, factor: 12 } }',
    target: 'latency(users, p75) <= 50ms',
  })
  const { target, before, latency, steps } = await adviceFor(text)
  expect([target, latency.target, before > 0.25]).toEqual([0.25, 50_000, true])
  expect([steps.at(-1).latency.value < 50_000, steps.at(-1).unavailability < 0.25]).toEqual([true, true])
  expect(await printedBy('run a.yaml', text)).toMatch(/would help .*: (about )?2\d(\.\d)?ms/)
})

it('the customer of a provider is told what a customer can do about broken months', async () => {
  const text = `horizon: 1y\ntrials: 30
services: { ledger: { availability: 99.95%, mttr: 30m }, api: { depends-on: ledger } }
expect: [availability(api) >= 99.9%, months-broken(api) <= 5%]`
  const printed = await printedBy('run a.yaml', text)
  expect(printed).toMatch(/Buy an SLA of 99.99% for ledger: (about )?[\d.]+% of months/)
  expect(printed).not.toContain('Repair sooner')
})

describe('false failovers', () => {
  const standby = (detector: string, latency = '2ms') => `horizon: 1h\ntrials: 5
network: { default: { latency: ${latency}, loss: 5% } }
nodes: { db: { count: 2 } }
services: { orders: { on: db, standby: { heartbeat: 1s, detector: ${detector}, promotion: 10s } } }
expect: [availability(orders) >= 99.5%]`

  costly.each([
    ['{ timeout: 2500ms }', '{ timeout: 3s500ms }'],
    ['{ missed: 2, grace: 100ms }', '{ missed: 3, grace: 100ms }'],
  ])('of %s get a more patient detector', async (detector, patient) => {
    const [{ edits }] = (await runOf(standby(detector))).services[0].advice.steps
    expect(edits).toEqual([
      {
        path: ['services', 'orders', 'standby', 'detector'],
        value: patient,
      },
    ])
  })

  it('get a note on jitter only where it decides', async () => {
    const hasNote = async (detector: string, latency: string) =>
      codesOf(await runOf(standby(detector, latency).replace(/expect.*/, ''))).includes('R571')
    expect(await hasNote('{ missed: 3 }', '1ms..5ms')).toBe(true)
    expect(await hasNote('{ timeout: 3s }', '1ms..5ms')).toBe(true)
    expect(await hasNote('{ missed: 2, grace: 100ms }', '1ms..5ms')).toBe(false)
    expect(await hasNote('{ missed: 2 }', '2ms')).toBe(false)
  })

  it('are the reason that a comparison of detectors gives', async () => {
    const line = 'compare a.yaml --vary services.orders.standby.heartbeat=1s,700ms --trials 10'
    expect(await printedBy(line, standby('{ timeout: 2500ms }'))).toContain('comes from "false suspicion"')
  })
})

describe('a scripted fault', () => {
  it('has the range of its trials', async () => {
    const text = pool({ more: CRASH }).replace(/expect.*/, '')
    const [{ failed, inTrials }] = (await runOf(text)).workloads
    expect([inTrials.least < failed / 4, inTrials.most > failed / 4]).toEqual([true, true])
    expect(await printedBy('run a.yaml', text)).toContain(`single trials lost ${inTrials.least} to ${inTrials.most}`)
  })

  it('is summed up by its downtime if failovers are a small part of that', async () => {
    const text = `horizon: 10m\ntrials: 3
nodes: { db: { count: 3 } }
services: { store: { on: db, protocol: raft } }
faults: { leader: { at: 1m, for: 10s, crash-leader: store }, most: { at: 3m, for: 5m, crash: [db-1, db-2] } }`
    expect(await printedBy('run a.yaml -q', text)).toMatch(/downtime of store 5m/)
  })
})
