import { describe, expect, it } from 'vitest'
import { withAdvice } from '../../../src/app/library/advice/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { BatchRunner, runStudy, takeRecordings } from '../../../src/simulate/study/index.js'
import { folder } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { fileOf, scenarioOf } from '../../support/durability.js'

const CLOUD = `horizon: 90d
zones: { z: { count: 2, mtbf: 1y, mttr: 1h } }
nodes:
  worker: { count: 3, spread: zones, mtbf: 30d, mttr: 10m }
  db: { count: 2, spread: zones, mtbf: 30d, mttr: 1h }
kubernetes: { deployments: { pods: { on: worker, replicas: 2 } } }
services:
  db: { on: db, standby: { promotion: 1m } }
  shop: { on: pods, depends-on: db }
faults: { release: { mtbf: 7d, for: 40m, errors: { service: shop, share: 50% } } }
expect: [availability(shop) >= 99.9%]
`

describe('variants that share subsystems', () => {
  const changes = [
    ['', ''],
    ['for: 40m', 'for: 20m'],
    ['db: { count: 2', 'db: { count: 3'],
    ['replicas: 2', 'replicas: 3'],
  ]
  const scenarios = changes.map(([from, to]) => scenarioOf(CLOUD.replace(from, to)))

  async function trialsWith(options) {
    const batches = new BatchRunner(scenarios, { seed: 's', workers: 1, ...options })
    const made = scenarios.map(() => [])
    const keep = (v, trials) => trials.map(trial => (made[v][trial.trial - 1] = trial))
    // One variant catches up with the others, as in a comparison.
    await batches.extend(new Map(scenarios.map((_, v) => [v, v === 1 ? 0 : 2])), 6, keep, () => false)
    await batches.close()
    return made.flat()
  }

  costly('have the trials that a store would get, except in the fingerprint', async () => {
    const whole = await trialsWith({ store: { get: () => undefined, put() {} } })
    const shared = await trialsWith({})
    expect(whole.filter(({ fingerprint }) => fingerprint === '')).toEqual([])
    expect(shared.filter(({ fingerprint }) => fingerprint === '').length).toBeGreaterThanOrEqual(16)
    expect(shared.map(trial => ({ ...trial, fingerprint: '' }))).toEqual(
      whole.map(trial => ({ ...trial, fingerprint: '' })),
    )
  })
})

describe('advice', () => {
  costly('is the same with the recordings of the run and without them', async () => {
    const loaded = loadScenario(fileOf(`trials: 20\n${CLOUD}`), 'x.yaml')
    const run = () => runStudy(loaded.scenario, { workers: 1, file: 'x.yaml' })
    const bare = await run()
    expect(takeRecordings(bare).trials.size).toBe(20)
    const advised = await withAdvice(await run(), loaded)
    expect(advised.services[1].advice.trials).toBeGreaterThanOrEqual(20)
    expect(await withAdvice(bare, loaded)).toEqual(advised)
  })
})

describe('a comparison of near ties', () => {
  const text = fileOf(`${CLOUD}variants: { today: {}, quicker: { nodes.db.mttr: 55m } }`)
  const compared = (more: string, file = text) => folder({ 'x.yaml': file }).json(`compare x.yaml ${more}`)
  const codesOf = ({ notes }) => notes.map(({ code }) => code)

  costly('ends when they differ by under 1% of the error budget, and says so', async () => {
    const result = await compared('')
    const { low, high } = result.variants[1].difference.estimate
    expect([result.stopped, result.variants[1].difference.finding]).toEqual(['decided', 'none'])
    expect(Math.max(-low, high)).toBeLessThanOrEqual(0.01 * 0.001)
    expect(codesOf(result)).toContain('R542')
  })

  it.each([
    ['--matters 1ms/month', text],
    ['', text.replace('99.9%', '99.99999%')],
  ])('goes on with "%s" or a small budget', async (more, file) => {
    const result = await compared(`--max-trials 45 ${more}`, file)
    expect([result.stopped, result.variants[0].trials]).toEqual(['limit', 45])
    expect(codesOf(result)).not.toContain('R542')
  })
})
