import { expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { parseResult } from '../../../src/results/json/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { folder } from '../../support/comparing.js'
import { adopt, hasty } from './support/hasty-primary.js'

const text = (how: string) => `version: 1
name: Split
horizon: 5m
trials: 3
nodes: { box: { count: 2 } }
services: { db: { on: box, ${how} } }
faults: { cut: { at: 1m, partition: [[box-1], [box-2]], for: 1m, meant: true } }
expect: [two-at-once(db) <= 0s]
`
const standby = (timeout: string) =>
  text(`standby: { heartbeat: 1s, detector: { timeout: ${timeout} }, promotion: 5s }`)
const { nines, json } = folder({
  'split.yaml': standby('5s'),
  'patient.yaml': standby('2m'),
  'raft.yaml': text('protocol: { raft: {} }'),
})

it('fails when two members serve, and leads to the moment', async () => {
  const { code, ...result } = await json('run split.yaml')
  expect(code).toBe(1)
  // The backup takes over after the timeout and the promotion, less up to one heartbeat.
  expect(Math.abs(result.services[0].worstDual.start / SECOND - 69.5)).toBeLessThan(0.6)
  expect(Math.abs(result.expectations[0].observed.value / SECOND - 51)).toBeLessThan(1.1)
  expect(parseResult(JSON.stringify(result))).toMatchObject({ ok: true })
  const { out } = await nines('run split.yaml')
  const traced = await nines(/nines (trace .*--from.*)/.exec(out)![1])
  expect(traced).toMatchObject({ code: 0, out: expect.stringContaining('primary') })
})

it.each(['patient.yaml', 'raft.yaml'])('passes when they never do: %s', async file => {
  expect(await json(`run ${file}`)).toMatchObject({ code: 0, verdict: 'pass' })
})

it('is compared by trials, and has no formula', async () => {
  const asked = "--trials 10 --expect 'difference(two-at-once(db), split, patient) <= 0s'"
  const [{ observed, verdict }] = (await json(`compare split.yaml patient.yaml ${asked}`)).expectations
  expect([verdict, Math.round(observed.value / SECOND)]).toEqual(['fail', 51])
  expect((await json('solve split.yaml')).expectations[0].verdict).toBe('not-solved')
})

it.each([
  ['needs: 1', ['S209']],
  ['protocol: { single-paxos: {} }', ['S209']],
  ['protocol: { own: { name: many } }', ['S209']],
  ['protocol: { own: { name: hasty } }', []],
])('needs a single leader: %s', (how, codes) => {
  adopt(hasty)
  adopt({ ...hasty, name: 'many', leaders: 'several' })
  const errors = loadScenario(text(how), 'x.yaml').problems.filter(({ severity }) => severity === 'error')
  expect(errors.map(({ code }) => code)).toEqual(codes)
})
