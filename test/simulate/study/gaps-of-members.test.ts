// Each file misses its target with the starting value of a key, so it must not pass without that key.
import { describe, expect, it } from 'vitest'
import { loadScenario, runStudy, solve } from '../../../src/index.js'

async function verdictOf(command: string, text: string, share: string, seed = 1) {
  const file = `version: 1\nname: x\nhorizon: 1y\ntrials: 10\nseed: ${seed}\n${text}\nexpect: [availability(s) >= ${share}]\n`
  const loaded = loadScenario(file, 'a.yaml')
  const result = command === 'solve' ? solve(loaded) : await runStudy(loaded.scenario, { workers: 1 })
  return result.expectations[0].verdict
}

const PAIR = 'count: 2, mtbf: 20d, mttr: 20m'
const SOLID = 'mtbf: 900d, mttr: 1m'
const QUICK_STANDBY = 'standby: { detector: { timeout: 2s }, promotion: 0s }'
const FLICKER = 'mtbf: 10d, mttr: { constant: 8s }'

// Each file has about 18 promotions of 90 s a year, which cost 5e-5.
const PROMOTIONS = {
  'within the members of a standby': `nodes: { a: { ${PAIR} }, b: { ${PAIR} } }
services:
  east: { on: a, standby: { KEY } }
  west: { on: b, standby: { KEY } }
  s: { of: [east, west], standby: { detector: { timeout: 3m }, promotion: 0s } }`,
  'in a dependency of both members': `nodes: { a: { ${SOLID} }, b: { ${SOLID} }, n: { ${PAIR} } }
services:
  db: { on: n, standby: { KEY } }
  east: { on: a, depends-on: db }
  west: { on: b, depends-on: db }
  s: { of: [east, west], stateful: false }`,
  'on the last nodes of a large group': `nodes: { n: { count: 12, mtbf: 20d, mttr: 20m } }
services: { s: { on: [n-11, n-12], standby: { KEY } } }`,
  'behind a share and a longer path': `nodes: { n: { ${PAIR} } }
services:
  s: { depends-on: [{ api: 1% }, front] }
  front: { depends-on: back }
  back: { depends-on: api }
  api: { depends-on: db }
  db: { on: n, standby: { KEY } }`,
}

// Each file has about 36 boots of 2 m a year, which cost 1.4e-4.
const BOOTS = {
  'of a primary that returns before the failover': `zones: { a: { ${FLICKER} }, b: {} }
nodes: { n: { KEY count: 2, spread: zones, ${SOLID} } }
services: { s: { on: n, standby: { detector: { timeout: 3m }, promotion: 0s, failback: true } } }`,
  'of a region that returns before the failover': `regions: { a: { ${FLICKER} }, b: {} }
nodes: { n: { KEY in: a, ${SOLID} }, m: { in: b, ${SOLID} } }
services:
  east: { on: n }
  west: { on: m }
  s: { of: [east, west], standby: { detector: { timeout: 3m }, promotion: 1m } }`,
  'of a database that both members of a standby need': `zones: { a: { ${FLICKER} }, b: {} }
nodes: { n: { KEY in: a, ${SOLID} }, e: { in: b, ${SOLID} }, w: { in: b, ${SOLID} } }
services:
  db: { on: n }
  east: { on: e, depends-on: db }
  west: { on: w, depends-on: db }
  s: { of: [east, west], ${QUICK_STANDBY} }`,
  'of nodes in several groups': `zones: { a: { ${FLICKER} } }
nodes: { n: { KEY in: a, ${SOLID} }, m: { KEY in: a, ${SOLID} } }\nservices: { s: { on: [n, m] } }`,
  'beside a node that states its own': `zones: { a: { ${FLICKER} } }
nodes: { n: { KEY in: a, ${SOLID} }, m: { boot: 5m, in: a, ${SOLID} } }\nservices: { s: { on: [n, m] } }`,
}

describe.each([
  ['promotion: 60s..120s', PROMOTIONS],
  ['boot: 2m,', BOOTS],
])('without `%s`', (key, files) => {
  it.each(Object.entries(files))('a target allows for the step %s', async (_, text) => {
    const bare = text.replaceAll('KEY', '')
    expect(await verdictOf('run', text.replaceAll('KEY', key), '99.997%')).toBe('fail')
    for (const command of ['run', 'solve']) {
      expect(await verdictOf(command, bare, '99.997%')).toBe('unknown')
      expect(await verdictOf(command, bare, '99.9%')).toBe('pass')
    }
  })
})

it.each([
  [
    'the start of a primary that returns before the failover',
    'start: 5s,',
    `nodes: { n: { count: 2, ${SOLID}, process: { KEY supervisor: { delay: 1s } } } }
services: { s: { on: n, standby: { detector: { timeout: 10s }, promotion: 0s, failback: true } } }
faults: { f: { mtbf: 5d, for: 1s, kill-process: n-1 } }`,
    '99.9993%',
  ],
  [
    'a drain that evicts one pod twice',
    'start: 5s,',
    `nodes: { worker: { count: 4, ${SOLID} } }
kubernetes: { deployments: { web: { KEY on: worker, readiness-probe: { period: 1s } } } }
services: { s: { on: web } }
operations: { patch: { every: 5d, drain-nodes: { nodes: worker, at-once: 1, down: 5m } } }`,
    '99.9979%',
  ],
  [
    'the boot of the machines of pods',
    'boot: 2m,',
    `zones: { a: { ${FLICKER} } }\nnodes: { worker: { KEY count: 2, in: a, ${SOLID} } }
kubernetes: { deployments: { web: { on: worker, replicas: 2, start: 1s } } }\nservices: { s: { on: web } }`,
    '99.995%',
  ],
  [
    'the boot of a database, where the members wait only for their pods',
    'boot: 2m,',
    `zones: { a: { ${FLICKER} } }
nodes: { n: { KEY in: a, ${SOLID} }, worker: { count: 2, boot: 1s, in: a, ${SOLID} } }
kubernetes: { deployments: { one: { on: worker, replicas: 2 }, two: { on: worker, replicas: 2 } } }
services:
  db: { on: n }
  east: { on: one, depends-on: db }
  west: { on: two, depends-on: db }
  s: { of: [east, west], stateful: false }`,
    '99.99%',
  ],
  [
    'the boot of a database, while the standby is down by itself',
    'boot: 2m,',
    `zones: { a: { ${FLICKER} }, b: {} }
nodes: { n: { KEY in: a, ${SOLID} }, e: { in: b, ${SOLID} }, w: { in: b, mtbf: 1d, mttr: 1d } }
services:
  db: { on: n }
  east: { on: e, depends-on: db }
  west: { on: w }
  s: { of: [east, west], ${QUICK_STANDBY} }`,
    '99.996%',
  ],
])('a run allows for %s', async (_, key, text, share) => {
  expect(await verdictOf('run', text.replace('KEY', key), share)).toBe('fail')
  for (const seed of [1, 2, 3]) expect(await verdictOf('run', text.replace('KEY', ''), share, seed)).toBe('unknown')
})

// Both regions are down for 3 hours a year, so a boot overlaps with the other's outage, or precedes a failover, for seconds.
it.each(['stateful: false', 'standby: { detector: { timeout: 30s }, promotion: 0s }'])(
  'a boot after a long outage keeps no target open with `%s`',
  async rule => {
    const text = `regions: { a: { mtbf: 1y, mttr: 3h }, b: { mtbf: 1y, mttr: 3h } }
nodes: { n: { in: a }, m: { in: b } }\nservices: { east: { on: n }, west: { on: m }, s: { of: [east, west], ${rule} } }`
    expect(await verdictOf('solve', text, '99.9997%')).toBe('pass')
  },
)
