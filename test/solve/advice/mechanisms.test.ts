import { describe, expect, it } from 'vitest'
import { editedText } from '../../../src/scenario/index.js'
import { down, load, servicesOf } from './taking-advice.js'

const YEAR = 365 * 24 * 60
const file = (body, target = '99.99%') =>
  `version: 1\nname: x\nhorizon: 1y\n${body}\nexpect:\n  - availability(s) >= ${target}\n`
const adviceOf = text => servicesOf(load(text)).find(({ id }) => id === 's').advice
const piecesOf = text => {
  const { steps, alternatives } = adviceOf(text)
  return [...steps, ...alternatives]
}
const wordsOf = text => piecesOf(text).map(({ instruction }) => instruction)
const minutesAfter = (text, { edits }) => down(load(editedText(text, edits))) * YEAR

describe('a container', () => {
  const hang = 'failures: { hang: { effect: pause, mtbf: 1y, mttr: 45m } }'
  const containers = (names, more = '') =>
    file(
      `nodes:\n${names.map(name => `  ${name}: { mtbf: 60d, mttr: { constant: 100ms }, boot: 20s, ${hang}${more} }`).join('\n')}
services: { s: { on: [${names}], needs: all } }`,
    )

  it('that hangs gets a health check, which pays for a boot', () => {
    const text = containers(['a', 'b', 'c', 'd'])
    const [first] = piecesOf(text)
    expect(first.instruction).toBe('Let health checks restart 4 nodes (a, b, c, …) within 1m 20s of a hang')
    // Each has a hang of 80s and 6.08 exits of 20.1s a year.
    expect(minutesAfter(text, first)).toBeCloseTo((4 * (80 + 6.083 * 20.1)) / 60, 1)
  })

  it('never has its restart of 100ms halved', () => {
    const edits = piecesOf(containers(['a', 'b', 'c'])).flatMap(({ edits }) => edits)
    expect(edits.filter(({ path }) => path.length === 3 && path[2] === 'mttr')).toEqual([])
  })

  it('gets a restart policy, on a condition unless its process is what exits', () => {
    const onHost = 'domains: { h: { kind: host } }\nnodes: { a: { in: h, mtbf: 30d, mttr: 30m } }'
    const killed = 'nodes: { a: { failures: { oom: { effect: kill-process, mtbf: 30d, mttr: 30m } } } }'
    const [first, second] = [onHost, killed].map(nodes => wordsOf(file(`${nodes}\nservices: { s: { on: a } }`))[0])
    expect(first).toBe('Give a a restart policy that acts after 10s, if it is a container')
    expect(second).toBe('Give a a restart policy that acts after 10s')
  })

  it('keeps its crew for the failures that no restart ends', () => {
    const text = file(`crews: { ops: { response: 1h } }
domains: { h: { kind: host } }
nodes: { a: { in: h, mtbf: 30d, mttr: 30m, crew: ops, failures: { disk: { effect: erase, mtbf: 10y, mttr: 1h } } } }
services: { s: { on: a } }`)
    const [node] = load(editedText(text, piecesOf(text)[0].edits)).scenario.nodes
    expect(node.failures.map(({ name, crew }) => [name, crew])).toEqual([
      ['crash', undefined],
      ['disk', 0],
    ])
  })
})

describe('a service on few nodes', () => {
  const service = (count, keys) =>
    file(`nodes: { db: { count: ${count}, mtbf: 10d, mttr: 4h } }\nservices: { s: { on: db${keys} } }`, '99.95%')

  it.each([
    [1, '', 'Add a second db node, if db holds no data'],
    [1, ', stateful: false', 'Add a second db node'],
    [1, ', stateful: true', 'Give s a standby that takes over in 90s'],
    [3, ', stateful: true, needs: 2', 'Add 2 db nodes (needs 3 of 5)'],
  ])('with %i and "%s" is first told: %s', (count, keys, words) => {
    expect(wordsOf(service(count, keys))[0]).toBe(words)
  })

  it('gets no spare for members that each have their own data', () => {
    expect(wordsOf(service(2, ', stateful: true, needs: all')).join()).not.toMatch(/Add|standby/)
  })

  it('gains no bare member through another service on its nodes', () => {
    const text = file(`nodes: { box: { mtbf: 10d, mttr: 4h } }
services: { s: { on: box, stateful: false }, store: { on: box, stateful: true } }`)
    expect(wordsOf(text).join()).not.toMatch(/Add/)
  })

  it('has the same figure whether it holds data or not', () => {
    expect(down(load(service(2, ', stateful: true')))).toBe(down(load(service(2, ''))))
  })
})

describe('people', () => {
  const crew = keys =>
    file(`crews: { ops: { ${keys} } }
services: { s: {} }
faults: { migration: { mtbf: 90d, repair: { detect: 30m, repair: 20m }, crew: ops, errors: { service: s, share: 100% } } }`)

  it('get a pager and an alert, and no canary for what is no release', () => {
    const words = wordsOf(crew('hours: Mon-Fri 09:00-17:00, response: 10m, off-hours: 2h'))
    expect(words.slice(0, 2)).toEqual([
      'Let ops answer in 15m instead of 2h outside its hours',
      'Alert on migration within 5m instead of 30m',
    ])
    expect(words.join()).not.toMatch(/Limit/)
  })

  it('are not told to work on the days on which they work', () => {
    expect(wordsOf(crew('hours: Mon-Sun 08:00-20:00')).join()).not.toMatch(/every day/)
  })
})

describe('providers that alone miss the target', () => {
  const text = file(
    `services:
  s: { depends-on: [dns, edge, a, b, c, d] }
  dns: { availability: 100% }
  edge: { availability: 99.99% }
${[...'abcd'].map(name => `  ${name}: { availability: 99.9% }`).join('\n')}`,
    '99.9%',
  )

  it('are copied to a second region, as few as the target needs', () => {
    const { steps, promise } = adviceOf(text)
    expect(steps.map(({ instruction }) => instruction)).toEqual([
      'Copy 4 providers (d, c, b, …) to a second region, if the copies fail independently and take over at once',
    ])
    expect(minutesAfter(text, steps[0]) / YEAR).toBeCloseTo(1e-4 + 4e-6, 8)
    expect(promise).toBeUndefined()
  })
})

it('gives no figure where patches in turn cause more failovers than the formula counts', () => {
  const patches = [1, 2, 3].map(n => `p${n}: { at: Sun 0${2 * n}:00, every: 1w, for: 30m, crash: db-${n} }`)
  const advice = adviceOf(
    file(`nodes: { db: { count: 3 } }
services: { s: { on: db, standby: { promotion: 5m, manual: { constant: 10m } } } }
faults: { ${patches.join(', ')} }`),
  )
  expect([advice.steps, advice.alternatives]).toEqual([[], []])
  expect(advice.why).toContain('nines run')
})
