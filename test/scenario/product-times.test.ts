import { expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'

const serviceWith = (keys: string) =>
  loadScenario(
    `version: 1\nname: a\nhorizon: 1h\nnodes: { db: { count: 3 } }\nservices: { db: { on: db, protocol: { mongodb: { ${keys} } } } }`,
    'a.yaml',
  ).scenario?.services[0]

it.each([
  ['electionTimeoutMillis: 5000', 'electionTimeoutMillis: 5s'],
  ['heartbeatIntervalMillis: "500"', 'heartbeatIntervalMillis: 500ms'],
  ['heartbeatTimeoutSecs: 3', 'heartbeatTimeoutSecs: 3s'],
  ['catchUpTimeoutMillis: 2000', 'catchUpTimeoutMillis: 2s'],
  ['catchUpTimeoutMillis: 0', 'catchUpTimeoutMillis: 0s'],
  ['catchUpTimeoutMillis: -1', ''],
])('%s means "%s"', (bare, withUnit) => {
  expect(serviceWith(bare)).toBeDefined()
  expect(serviceWith(bare)).toEqual(serviceWith(withUnit))
})

it.each(['heartbeatTimeoutSecs: 0', 'electionTimeoutMillis: -1', 'catchUpTimeoutMillis: -2', 'promotion: 20'])(
  '%s is refused',
  keys => {
    expect(serviceWith(keys)).toBeUndefined()
  },
)
