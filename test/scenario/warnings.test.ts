import { describe, expect, it } from 'vitest'
import { DAY, MINUTE } from '../../src/base/units/index.js'
import { loadText, scenarioOf } from '../support/nested.js'
import { warnedPair } from '../support/warnings.js'

const node = (warning: string) => `mtbf: 30d, mttr: 1h, warning: { ${warning} }`
const usual = node('share: 70%, lead: 10m')
const codesOf = (text: string) => loadText(text).problems.map(({ code }) => code)
const on = (service: string, top = '') =>
  `horizon: 1y\nnodes: { db: { count: 3, ${usual} } }\nservices: { db: { on: db, ${service} } }\n${top}`

describe('a warning', () => {
  it('belongs to the failure beside it, and takes a rate of false alarms', () => {
    const text = warnedPair(
      `${node('share: 70%, lead: 10m, false-every: 2/d')}, failures: { disk: { mtbf: 1y, mttr: 1h } }`,
    )
    const [crash, disk] = scenarioOf(text).nodes[0].failures
    expect(crash.warning).toEqual({ share: 0.7, lead: { kind: 'constant', value: 10 * MINUTE }, falseEvery: DAY / 2 })
    expect(disk).not.toHaveProperty('warning')
  })

  it.each([
    ['S102', warnedPair('warning: { share: 70%, lead: 10m }')],
    ['S107', warnedPair(node('share: 70%, lead: 0s'))],
    ['S280', warnedPair(node('share: 70%, lead: 10m, false-every: 1us'))],
    ['S254', warnedPair(node('share: 70%, lead: 30d'), '', 'horizon: 1y\nstart: steady')],
    ['S357', warnedPair(node('share: 70%, lead: 5s'))],
    ['S356', warnedPair('mtbf: 30d, mttr: 1h')],
    ['S356', on('protocol: zab')],
    ['S356', on('needs: 2')],
    ['S356', on('needs: all', 'workload: { users: { to: db, arrivals: 1/h } }')],
  ])('gets %s', (code, text) => {
    expect(codesOf(text)).toEqual([code])
  })

  it.each([warnedPair(usual), on('protocol: raft'), on('needs: 2', 'workload: { users: { to: db, arrivals: 1/h } }')])(
    'is accepted where a service acts on it',
    text => {
      expect(codesOf(text)).toEqual([])
    },
  )
})
