import { describe, expect, it } from 'vitest'
import { renderResults } from '../../../src/app/library/index.js'
import { renderStudies } from '../../../src/results/report/index.js'
import { adviceRemark, adviceRows } from '../../../src/results/report/run/advice.js'
import { fileOf, scenarioOf } from '../../support/durability.js'
import { studyOf } from '../../support/studies.js'
import { fake, nines } from './fake-environment.js'

const reportOf = async text => renderResults(await studyOf(text))

describe('causes', () => {
  it.each([
    ['node', 'a node crashes'],
    ['worker-nodes', 'a worker-node crashes'],
    ['c', 'a node of c crashes'],
  ])('name a group %s without a stutter', async (group, words) => {
    const text = `nodes: { ${group}: { count: 3, mtbf: 30d, mttr: 1h } }\nservices: { s: { on: ${group}, needs: all } }`
    expect(await reportOf(text)).toContain(words)
  })

  it('do not say why a zone fails unless the file does', async () => {
    const report = await reportOf(`zones: { a: { mtbf: 30d, mttr: 1h } }
nodes: { web: { in: a } }
services: { s: { on: web } }
expect: ['availability(s) >= 99.999%']`)
    expect(report).toContain('zone a fails')
    expect(report).not.toContain('power')
  })

  it.each([
    ['depends-on: pay', true],
    ['of: [pay, other]', false],
  ])('mark a provider of a service with %s as a single point of failure: %s', async (keys, isSingle) => {
    const text = `services: { s: { ${keys} }, pay: { availability: 90% }, other: { availability: 90% } }
trials: 2
expect: ['availability(s) >= 99.9%']`
    const on = fake({ files: { 'x.yaml': fileOf(text) } })
    await nines('solve x.yaml', on)
    for (const report of [on.out(), await reportOf(text)]) expect(report.includes('single point')).toBe(isSingle)
  })

  it('keep planned faults apart from others of their kind', async () => {
    const faults = [1, 2, 3, 4, 5].map(i => `f${i}: { at: ${i}d, for: 1h, crash: db, planned: ${i === 1} }`)
    const report = await reportOf(`nodes: { db: {} }\nservices: { s: { on: db } }\nfaults: { ${faults.join(', ')} }`)
    expect(report).toMatch(/caused by +db crashes \(4 faults\) +80%.*planned: db crashes \(f1\) +20%/s)
  })

  it('count many scripted faults of one kind as one', async () => {
    const faults = [1, 2, 3, 4, 5, 6].map(i => `f${i}: { at: ${i}d, for: 1h, crash: web-${1 + (i % 2)} }`)
    const report = await reportOf(`nodes: { web: { count: 2 } }
services: { s: { on: web, needs: all } }
faults: { ${faults.join(', ')}, other: { at: 9d, for: 2h, pause: web-1 } }`)
    expect(report).toMatch(/a web node crashes \(6 faults\) +75%.*web-1 pauses \(other\) +25%/s)
  })
})

describe('advice', () => {
  const change = (instruction, unavailability) => ({ instruction, unavailability, meets: false })
  const alternatives = [change('Repair sooner', 0.0005), change('Add a node', 0.00099)]
  const advice = { before: 0.001, target: 0.0001, steps: [], alternatives, why: '' }

  it('names the figure that it starts from if the trials have another', () => {
    expect(adviceRemark(advice, [], 0.0008)).toMatch(/^by formulas; by that method the unchanged system has 99\.90*%;/)
    expect(adviceRemark(advice, [], 0.001)).toMatch(/^by formulas; none of these/)
  })

  it('leaves out a gain of one percent', () => {
    expect(adviceRows(advice).map(({ text }) => text)).toEqual(['Repair sooner'])
  })
})

it('one line without a target is about the service that nothing depends on', async () => {
  const result = await studyOf(`nodes: { web: { mtbf: 90d, mttr: 10m }, redis: { mtbf: 9d, mttr: 1h } }
services: { cache: { on: redis }, site: { on: web, depends-on: { cache: soft } } }`)
  expect(renderStudies([result], 'text', { quiet: true })).toContain('availability(site)')
})

it('a list of dependencies takes short maps', () => {
  const of = list =>
    scenarioOf(`nodes: { n: {} }\nservices: { a: { on: n }, b: { on: n }, s: { on: n, depends-on: ${list} } }`).services
  expect(of('[a, { b: soft }]')).toEqual(of('{ a: hard, b: soft }'))
})

describe.each(['run', 'solve', 'compare --vary nodes.web.count=1,2'])('%s with a report in a file', command => {
  const text = fileOf('nodes: { web: { count: 1, mtbf: 9d, mttr: 1h } }\nservices: { s: { on: web } }')

  it('tells the verdict and the file on standard error', async () => {
    const on = fake({ files: { 'x.yaml': text } })
    await nines(`${command} x.yaml -o out.json`, on)
    expect([on.out(), on.err()]).toEqual(['', expect.stringMatching(/^(DONE|FAIL) .*\nwrote out.json\n$/s)])
  })

  it('is silent with --quiet', async () => {
    const on = fake({ files: { 'x.yaml': text } })
    await nines(`${command} x.yaml -o out.json -q`, on)
    expect(on.out() + on.err()).toBe('')
  })
})
