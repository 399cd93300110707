import { describe, expect, it } from 'vitest'
import { loadScenario, placeholdersOf, scenarioDigest, twiceAsBad } from '../../src/scenario/index.js'
import { folder } from '../support/comparing.js'

const fileOf = (text, target) =>
  `version: 1\nname: x\n${/^horizon/m.test(text) ? '' : 'horizon: 1y\n'}${text}\nexpect: ["${target}"]\n`
const targetOf = async (command, text, target, more = {}) =>
  (await folder({ 'a.yaml': fileOf(text, target), ...more }).json(command)).expectations[0]

/** The two nodes are down for 1e-3 and 1e-4 of the time. With all guesses twice as bad, it is 2e-3 and 4e-4. */
const SERIES = `trials: 5
values: { a-life: { placeholder: 999h }, b-life: { placeholder: 9999h }, b-repair: { placeholder: 1h } }
nodes: { a: { mtbf: $a-life, mttr: 1h }, b: { mtbf: $b-life, mttr: $b-repair } }
services: { s: { on: [a, b], needs: all } }`

describe('a placeholder', () => {
  it('gives the figures and the digest of its value', () => {
    const digestOf = text => scenarioDigest(loadScenario(fileOf(text, 'availability(s) >= 99%'), 'a.yaml').scenario)
    expect(digestOf(SERIES)).toBe(digestOf(SERIES.replace(/\{ placeholder: (\w+) \}/g, '$1')))
  })

  it.each([
    ['nodes: { n: { mtbf: $x, mttr: 1h } }', '30d', ['15d']],
    ['nodes: { n: { mtbf: $x, mttr: 1h } }', '3/y', ['6/y']],
    [
      'nodes: { n: { mtbf: 9d, mttr: $x } }',
      '{ lognormal: { median: 5m, p99: 1h } }',
      ['{ lognormal: { median: 10m, p99: 2h } }'],
    ],
    ['nodes: { n: { availability: $x, mttr: 1h } }', '99.99%', ['99.98%']],
    ['nodes: { n: { count: $x } }', '3', ['2', '6']],
    ['nodes: { n: {} }\nworkload: { u: { to: s, arrivals: 1/s, timeout: $x } }', '4s', ['2s', '8s']],
    ['nodes: { n: {} }\nfaults: { f: { mtbf: 9d, for: 1m, probability: $x, crash: n } }', '60%', ['100%']],
  ])('is made twice as bad, or tried both ways: %s with %s', (parts, value, worse) => {
    const text = `values: { x: { placeholder: ${value} } }\n${parts}\nservices: { s: { on: n } }`
    const { scenario } = loadScenario(fileOf(text, 'availability(s) >= 99%'), 'a.yaml')
    expect(twiceAsBad(placeholdersOf(scenario)).map(([{ value }]) => value)).toEqual(worse)
  })

  it('may stand where it is used, and leaves parts of that name alone', async () => {
    const text = `nodes: { placeholder: { mtbf: { placeholder: 999h }, mttr: 1h } }
services: { placeholder: { on: placeholder }, s: { depends-on: { placeholder: 99% } } }`
    const { why } = await targetOf('solve a.yaml', text, 'availability(s) >= 99.85%')
    expect(why).toContain('write `mtbf: 999h` under `nodes.placeholder`')
  })

  it('must be a figure', () => {
    const text = 'values: { x: { placeholder: any } }\nnodes: { n: {} }\nservices: { s: { on: n, needs: $x } }'
    expect(loadScenario(fileOf(text, 'availability(s) >= 99%'), 'a.yaml').problems.map(({ code }) => code)).toEqual([
      'S106',
    ])
  })
})

describe.each(['run', 'solve'])('in %s, placeholders', command => {
  it.each([
    ['99.9%', 'fail'],
    ['99.77%', 'unknown'],
    ['99.75%', 'pass'],
  ])('make a target of %s %s', async (share, verdict) => {
    expect((await targetOf(`${command} a.yaml`, SERIES, `availability(s) >= ${share}`)).verdict).toBe(verdict)
  })

  it('name the one that matters most, until a file that extends this one states it', async () => {
    const own = values => ({ 'b.yaml': `extends: a.yaml\nvalues: { ${values} }\n` })
    const open = await targetOf(`${command} b.yaml`, SERIES, 'availability(s) >= 99.8%', own('b-repair: 1h'))
    expect(open.why).toContain('a-life matters most; write `a-life: 999h` under `values` in a.yaml')
    expect((await targetOf(`${command} b.yaml`, SERIES, 'availability(s) >= 99.8%', own('a-life: 999h'))).verdict).toBe(
      'pass',
    )
  })
})

it('simulates placeholders of requests', async () => {
  const text = `horizon: 1m\ntrials: 5\nvalues: { rate: { placeholder: 20/s }, work: { placeholder: 30ms }, slots: { placeholder: 50 } }
nodes: { n: {} }\nservices: { s: { on: n, concurrency: $slots } }\nworkload: { u: { to: s, arrivals: $rate, service: $work } }`
  expect((await targetOf('run a.yaml', text, 'latency(u, p50) <= 50ms')).why).toContain('work matters most')
  expect((await targetOf('run a.yaml', text, 'latency(u, p50) <= 70ms')).verdict).toBe('pass')
})

it('gives no variant and no advice a pass that placeholders decide', async () => {
  const { json } = folder({ 'a.yaml': fileOf(SERIES, 'availability(s) >= 99.95%') })
  const { variants } = await json('compare a.yaml --vary nodes.a.mttr=1m,20m --target 99.95%')
  // 1 and 20 minutes give 1.2e-4 and 4.3e-4, and with worse guesses 4.3e-4 and 1.1e-3.
  expect(Object.fromEntries(variants.map(({ name, meets, targets }) => [name, [meets, targets[0].verdict]]))).toEqual({
    'mttr=1m': ['pass', 'pass'],
    'mttr=20m': ['unknown', 'unknown'],
  })
  const { steps, alternatives } = (await json('solve a.yaml')).services[0].advice
  for (const { meets, edits } of [...steps, ...alternatives].filter(({ meets }) => meets)) {
    const { draft } = loadScenario(fileOf(SERIES, 'availability(s) >= 99.95%'), 'a.yaml')
    expect([meets, await verdictAfter(draft, edits)]).toEqual([true, 'pass'])
  }
})

async function verdictAfter(draft, edits) {
  const { solveScenario } = await import('../../src/solve/result/index.js')
  const options = { file: 'a.yaml', reproduce: '', cutSets: null, searches: false }
  return solveScenario(draft.withEdits(edits).scenario, options).verdict
}

describe('ranges', () => {
  const four = life => `values: { life: ${life} }
nodes: { a: { mtbf: $life, mttr: 1h }, b: { mtbf: ${life}, mttr: 1h }, c: { mtbf: ${life}, mttr: 1h }, d: { mtbf: ${life}, mttr: 1h } }
services: { s: { on: [a, b, c, d], needs: all } }`

  it.each(['run', 'solve'])('pass in %s only if half of their values do, also when they are printed', async command => {
    const { nines, json, files } = folder({
      'a.yaml': fileOf(four('{ uncertain: 10d..1y }'), 'availability(s) >= 99.9%'),
    })
    const [target] = (await json(`${command} a.yaml`)).expectations
    expect([target.verdict, target.withdrawn, target.ranges.meeting < 0.5]).toEqual(['unknown', 'pass', true])
    files['b.yaml'] = (await nines('print a.yaml')).out
    expect((await json(`${command} b.yaml`)).verdict).toBe('unknown')
    expect(
      (await targetOf(`${command} a.yaml`, four('{ uncertain: 200d..1y }'), 'availability(s) >= 99.9%')).verdict,
    ).toBe('pass')
  })

  it('give a variant no pass that most of their values miss', async () => {
    const { json } = folder({ 'a.yaml': fileOf(four('{ uncertain: 10d..1y }'), 'availability(s) >= 99.9%') })
    const { variants } = await json('compare a.yaml --vary nodes.*.mttr=5m,1h --target 99.9%')
    const verdicts = variants.map(({ name, meets, targets }) => [name.slice(-2), [meets, targets[0].verdict]])
    expect(Object.fromEntries(verdicts)).toEqual({ '5m': ['pass', 'pass'], '1h': ['unknown', 'unknown'] })
  })
})
