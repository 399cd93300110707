import { beforeAll, describe, expect, it } from 'vitest'
import { parseResult } from '../../src/results/json/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { forecast, runStudy } from '../../src/simulate/study/index.js'
import { folder, trap } from '../support/comparing.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { atLeast, EXACT_CASES, oneRepairer, scenarioText } from '../support/many-nines.js'
import { covers, halfWidthOf, outcomeOf } from '../support/many-nines-coverage.js'
import { expectCoverage } from './support/coverage.js'
import { itHolds } from './support/known-miss.js'
import { chosen } from './support/sizes.js'

const caseNamed = (name: string) => chosen(EXACT_CASES, [name]).find(one => one.name === name)!
const textOf = (name: string, slack = 2, more = '') => scenarioText(caseNamed(name), slack) + more

it('the exact answers are those of the literature', () => {
  expect(caseNamed('3 of 5, exponential').truth / 9.501e-10).toBeCloseTo(1, 3)
  // Two machines: a repair that lasts T ends the busy period with the chance exp(−λT).
  const [up, repair] = [10, 2]
  const alone = Math.exp(-repair / up)
  expect(oneRepairer(2, up, repair, 2)).toBeCloseTo((repair - up * (1 - alone)) / (repair + (alone * up) / 2), 8)
})

describe('runs with nine to twelve nines', () => {
  const names = [
    '3 of 5, one repair in 1,000 is long',
    'one crew, fixed repairs',
    '17 of 20, fixed rebuilds',
    'five weeks of three that wear out',
    'the first outage of 3 of 5',
  ]
  describe('of cases with a known answer', () => {
    const outcomes = new Map()
    const tooWide = () => [...outcomes].filter(([, one]) => !(halfWidthOf(one) < 0.12)).map(([seed]) => seed)

    beforeAll(async () => {
      // The hazard of fixed lives is zero or infinite, so they are not forced.
      for (const one of chosen(EXACT_CASES, names).filter(({ name }) => !name.includes('constant lives')))
        for (let seed = 0; seed < sized(1, 5); seed++)
          outcomes.set(`${one.name} ${seed}`, await outcomeOf(one, `${one.name} ${seed}`))
    })

    it('cover the truth, and pass no target that it misses', () => {
      for (const [seed, outcome] of outcomes) {
        expect(outcome.verdict, seed).not.toBe('pass')
        expect(Math.abs(outcome.value - 1), seed).toBeLessThan(2.5 * halfWidthOf(outcome))
      }
      expectCoverage({ covered: [...outcomes.values()].filter(covers).length, seen: outcomes.size })
    })

    const miss = {
      reason: 'one run discards its runs with forced failures for their uneven weights, and stays open',
      floor: () => expect(tooWide()).toEqual(['3 of 5, uniform lives 3']),
    }
    itHolds('are within ± 10%', sized(undefined, miss), () => expect(tooWide()).toEqual([]))
  })

  costly('count a year from all new, whatever the start and the horizon', async () => {
    const one = caseNamed('three copies that wear out')
    const outcome = await outcomeOf(
      { ...one, text: one.text.replace('horizon: 1y', 'horizon: 1d\nstart: steady') },
      '0',
    )
    expect(Math.abs(outcome.value - 1)).toBeLessThan(0.1)
  })

  it.each([
    ['reliability(db, 1y, 1m) >= 99.999999%', '1y', 'least length'],
    ['first-outage(db) >= 1000000h', '{ weibull: { shape: 2, mean: 1y } }', 'not exponential'],
  ])('leave %s open', async (target, mtbf, why) => {
    const text = textOf('a year of 3 of 5')
      .replace('mtbf: 1y', `mtbf: ${mtbf}`)
      .replace(/reliability.*/, target)
    const { code, notes } = await folder({ 's.yaml': text }).json('run s.yaml')
    expect(code).toBe(3)
    expect(notes.find(note => note.code === 'R504').message).toContain(why)
  })
})

describe('side runs', () => {
  const text = textOf('three copies, fixed rebuilds')

  costly('give the same bytes in shards, after a resume and on two threads', async () => {
    const { nines, files } = folder({ 's.yaml': text })
    const whole = await nines('run s.yaml --format json --resume kept')
    expect(JSON.parse(whole.out).services[0].durability.sideRuns).toBeGreaterThan(0)
    expect(parseResult(whole.out)).toMatchObject({ ok: true })
    expect(files.kept).toContain('nines.resume/1')
    expect((await nines('run s.yaml --format json --resume kept')).out).toBe(whole.out)
    for (const part of [1, 2]) await nines(`run s.yaml --shard ${part}/2 -o ${part}.json`)
    expect((await nines('merge 1.json 2.json --format json')).out).toBe(whole.out)
    const { scenario } = loadScenario(text, 's.yaml')
    const { expectations } = await runStudy(scenario!, { workers: 2, file: 's.yaml' })
    expect(expectations).toEqual(JSON.parse(whole.out).expectations)
  })

  it('end at an interrupt, and leave the target open', async () => {
    const stop = { requested: false }
    const onProgress = ({ done, asked }) =>
      done === asked && setImmediate(() => Object.assign(stop, { requested: true }))
    const result = await runStudy(loadScenario(text, 's.yaml').scenario!, {
      workers: 1,
      file: '',
      stop,
      onProgress,
      trialsOnly: true,
    })
    expect([result.trials.stopped, result.expectations[0].verdict]).toEqual(['interrupted', 'unknown'])
  })

  it('are announced by a forecast', () => {
    const { notes } = forecast(loadScenario(text, 's.yaml').scenario!, {})
    expect(notes.find(({ code }) => code === 'R510')?.message).toContain('durability(db)')
  })
})

describe('a comparison at many nines', () => {
  const variants = 'variants: { five: {}, six: { nodes.db.count: 6 } }\n'
  const text = textOf('3 of 5, Weibull 0.7, fixed repairs', 0.5, variants)
  const [five, six] = [5, 6].map(n => atLeast(n - 2, n, 4 / 8764))

  it('ranks the variants, and judges their targets', async () => {
    const result = await folder({ 's.yaml': text }).json('compare s.yaml --simulate')
    expect([result.code, result.best, result.tied]).toEqual([0, 'six', []])
    expect(result.variants.map(one => one.targets[0].verdict)).toEqual(['pass', 'fail'])
    expect(result.variants[0].estimate.value / six).toBeCloseTo(1, 0.7)
    const { low, high } = result.variants[1].difference.estimate
    expect(low).toBeLessThan(five - six)
    expect(high).toBeGreaterThan(five - six)
    expect(result.notes.map(note => note.code)).toContain('R508')
  })

  it('sees the day of outage in 50 years that 20 trials lack', async () => {
    expect(await folder({ 's.yaml': trap }).json('compare s.yaml --trials 20')).toMatchObject({
      code: 0,
      best: 'often',
    })
  })

  costly('finds a slower rebuild against a baseline', async () => {
    const before = textOf('three copies, fixed rebuilds')
    const { nines, json } = folder({ 'old.yaml': before, 'new.yaml': before.replace('24h', '48h') })
    await nines('compare old.yaml --simulate --save-baseline base.json')
    const [{ difference }] = (await json('compare new.yaml --simulate --baseline base.json')).variants
    expect(difference.finding).toBe('worse')
    // A loss takes two overlaps, so twice the time gives four times the chance.
    expect(difference.estimate.value / (3 * caseNamed('three copies, fixed rebuilds').truth)).toBeCloseTo(1, 0.7)
  })
})
