import { describe, expect, it } from 'vitest'
import { mean } from '../../../src/base/distributions/index.js'
import { HOUR } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/index.js'
import { pastedLines } from '../../../src/results/report/calc/fit-lines.js'
import { fake, nines } from './fake-environment.js'

async function fitted(text: string, options = '') {
  const on = fake({ files: { 'a.csv': text } })
  const code = await nines(`calc fit a.csv ${options}`.trim(), on)
  return { code, out: on.out(), err: on.err() }
}

/** For each kind of time: how many ended, how many are censored, and their sum in hours. */
async function totals(text: string, options = '') {
  const { out, err } = await fitted(text, `--format json ${options}`)
  expect(err).toBe('')
  return Object.fromEntries(JSON.parse(out).samples.map(one => [one.kind, [one.ended, one.censored, one.total / HOUR]]))
}

const outages = `host,start,end
a,2025-01-01 00:00,2025-01-01 02:00
a,2025-01-01 01:00,2025-01-01 03:00
b,2025-01-01 05:00,2025-01-01 06:00
a,2025-01-01 10:00,
`

describe('nines calc fit', () => {
  it.each([
    ['hours,status\n10,1\n20,0\n30,1\n', ''],
    ['time,status\n10,1\n20,0\n30,1\n', '--unit h'],
    ['id;life (h);censored\n7;10,0;no\n8;20,0;yes\n9;30,0;no\n', ''],
    ['Time,State\n10h,F\n20h,S\n30h,F\n', ''],
    ['hours\n10\n20+\n30\n', ''],
    ['10\n30\n>20\n', '--unit h'],
    ['failure,hours_since_last\n1,10\n2,30\n3,-20\n', ''],
    ['x,y,status\n10,3,2\n20,4,1\n30,5,2\n', '--column x --unit h --censored status=1'],
    [
      'serial,installed,failed\nA,2025-01-01 00:00,2025-01-01 10:00\nB,2025-01-01 10:00,\nC,2025-01-01 00:00,2025-01-02 06:00\n',
      '',
    ],
  ])('finds two failures and a survivor in %j', async (text, options) => {
    expect(await totals(text, options)).toEqual({ 'up-time': [2, 1, 60] })
  })

  it('repeats rows by their count, and fits lives and repairs of one table', async () => {
    expect(await totals('hours,quantity,category\n10,2,F\n20,3,C\n')).toEqual({ 'up-time': [2, 3, 80] })
    expect(await totals('TBF (h),TTR (min)\n10,30\n20,90\n')).toEqual({
      'up-time': [2, 0, 30],
      'repair-time': [2, 0, 2],
    })
  })

  it('takes up times for each part, merges overlaps, and censors at the end of the period', async () => {
    expect(await totals(outages, '--to 2025-01-01T12:00')).toEqual({
      'up-time': [1, 1, 7 + 6],
      'repair-time': [3, 1, 5 + 2],
      'between-starts': [2, 2, 1 + 9 + 2 + 7],
    })
    expect((await totals(outages, '--by none'))['up-time']).toEqual([2, 0, 2 + 4])
  })

  it('fits the gaps between dates alone', async () => {
    expect(await totals('date\n2025-01-04\n2025-01-01\n2025-01-02\n')).toEqual({ 'between-starts': [2, 0, 72] })
  })

  it('prints lines that a scenario reads as the fitted distributions, within 80 columns', async () => {
    const text = `ttf_hours,repair_minutes\n${[3, 5, 8, 9, 11, 12, 14].map((t, i) => `${t}00,${4 ** i}\n`).join('')}`
    const { samples, yaml } = JSON.parse((await fitted(text, '--format json')).out)
    const node = yaml.replace(/^/gm, '    ')
    const file = `version: 1\nname: Fitted\nhorizon: 1y\nnodes:\n  n:\n${node}\nservices: { s: { on: n } }\n`
    const { nodes } = loadScenario(file, 'a.yaml').scenario!
    const [{ lifetime, repair }] = nodes[0].failures
    expect(mean(lifetime) / samples[0].fits[0].mean).toBeCloseTo(1, 3)
    // The best fit misses the mean of these repairs, so the line has the observed one.
    expect(mean(repair.repair) / (samples[1].total / samples[1].ended)).toBeCloseTo(1, 2)
    const { out } = await fitted(text)
    expect(out).toContain('# the best fit')
    expect(out.split('\n').filter(line => line.length > 80)).toEqual([])
  })

  it('writes a page with the line to paste, and then the fit beside the data', async () => {
    const text = `ttf_hours\n${[3, 5, 8, 9, 11, 12, 14].join('00\n')}00\n`
    const { out } = await fitted(text, '--format html')
    expect(out).toMatch(/Weibull distribution fits best.*<pre>mtbf: \{ weibull.*class="curve".*How the file was read/s)
  })

  it('bounds the mean where nothing has failed', async () => {
    expect((await fitted('days,failed\n100,0\n200,0\n')).out.replace(/\n/g, ' ')).toContain('mean is above 100d (95%)')
  })

  it.each([
    ['time\n10\n20\n', 'S140'],
    ['a_hours,b_hours\n10,5\n20,6\n', 'S146'],
    ['name\nx\ny\n', 'S146'],
    ['hours,count\n10,99999999999\n', 'S146'],
    ['hours,cens\n10,1\n20,0\n', 'S147'],
    ['hours,status\n10,1\n20,2\n', 'S147'],
    ['hours\n10\n-20\n30\n', 'S138'],
    ['hours\n0\n0\n', 'S148'],
    ['hours,status\n', 'S148'],
  ])('refuses %j with %s', async (text, expected) => {
    const { code, out, err } = await fitted(text)
    expect([code, out]).toEqual([2, ''])
    expect(err).toContain(`error[${expected}]`)
  })
})

describe('the lines of nines calc fit', () => {
  const YEAR_2025 = '--from 2025-01-01 --to 2026-01-01'
  /** Incidents as hours since 2025 and minutes. */
  const list = (incidents: readonly (readonly number[])[]): string =>
    ['start,minutes', ...incidents.map(([hours, minutes]) => `${1735689600 + 3600 * hours},${minutes}`)].join('\n')

  async function linesFor(text: string, options: string): Promise<string> {
    const { yaml } = JSON.parse((await fitted(text, `--format json ${options}`)).out)
    return yaml
  }

  it('have no shape that makes new parts fail too often', async () => {
    const night = [1200, 1201, 1201.2, 1203, 1203.2, 2200, 6400, 8000].map(hours => [hours, 6])
    const yaml = await linesFor(list(night), YEAR_2025)
    // (365 d − 48 m) / 8
    expect(yaml).toMatch(/^mtbf: \{ exponential: 45.62d \}\n# mtbf: /)
  })

  it('count the time before the first outage, and overlapping incidents once', async () => {
    const december = [8100, 8200, 8300].flatMap(hours => [
      [hours, 60],
      [hours + 0.5, 60],
    ])
    const yaml = await linesFor(list(december), YEAR_2025)
    expect(yaml).toMatch(/^mtbf: \{ exponential: 121.6d \}/)
    expect(yaml).toMatch(/^mttr: \{ exponential: 1.5h \}/m)
  })

  it('keep a shape that many outages bear out', async () => {
    const weekly = Array.from({ length: 52 }, (_, i) => [84 + 168 * i + 10 * (i % 3), 10])
    expect(await linesFor(list(weekly), YEAR_2025)).toMatch(/^mtbf: \{ (weibull|lognormal)/)
  })

  it('have no repairs that vary more than their number allows', async () => {
    const yaml = await linesFor('repair (s)\n1\n2\n3\n5\n8\n20\n60\n4000\n90000\n', '--as repair')
    expect(yaml).toMatch(/^mttr: \{ lognormal: \{ mean: 2.904h, cv: 3 \} \}/)
  })
})

it.each([
  [0.5, 'more'],
  [3, 'less'],
])('a new part with a Weibull shape of %d would fail %s often than its record', (shape, how) => {
  const life = 1e13
  const sample = { kind: 'lifetime', fits: [{ law: { kind: 'weibull', shape, scale: life } }] }
  const { reasons } = pastedLines(sample, { length: life, means: { up: life } })
  expect(reasons.at(-1)).toContain(`would fail ${how} often`)
})
