import { describe, expect, it } from 'vitest'
import { messageOf } from '../../src/base/diagnostics/index.js'
import { MINUTE, SECOND } from '../../src/base/units/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { costly } from '../support/costly.js'

const scenario = (repair: string, workload = '') => `version: 1
name: x
horizon: 1y
nodes: { web: { mtbf: 30d, mttr: ${repair} } }
services: { shop: { on: web } }
${workload}`

const load = (text: string, csv: string) => loadScenario(text, 'x.yaml', { readFile: file => ({ file, text: csv }) })

const told = (text: string, csv: string) =>
  load(text, csv).problems.map(problem => `${problem.code} ${messageOf(problem)}`)

const samples = (options: string, csv: string) => {
  const { scenario: read, problems } = load(scenario(`{ empirical: { csv: f.csv${options} } }`), csv)
  const distribution = read?.nodes[0].failures[0].repair.repair
  return {
    values: distribution?.kind === 'empirical' ? distribution.values : null,
    codes: problems.map(({ code }) => code),
    read,
  }
}

const replay = (options: string, classes = '') =>
  scenario('5m', `workload: { users: { to: shop, arrivals: { replay: { csv: f.csv, ${options} } }${classes} } }`)

describe('a CSV file of measured values', () => {
  it('holds durations as spreadsheets write them', () => {
    const csv = 'Start,Duration\n2025-01-03 10:00,0:42:00\n2025-01-03 10:30,0:20:00\n2025-01-21 22:15,0:06:00\n'
    expect(samples(', column: Duration', csv).values).toEqual([6 * MINUTE, 20 * MINUTE, 42 * MINUTE])
  })

  it('is asked how it is written where that is open', () => {
    expect(samples('', 'repair\n0:42\n1:15\n')).toMatchObject({ values: null, codes: ['S124'] })
    expect(samples(', format: m:ss', 'repair\n0:42\n1:15\n').values).toEqual([42 * SECOND, 75 * SECOND])
  })

  it('refuses a format that is not that of the column, at the format', () => {
    for (const [format, csv] of [
      ['decimal-comma', 'a\n0.5\n'],
      ['d/m/y', 'a\n0:42:00\n'],
    ]) {
      const text = scenario(`{ empirical: { csv: f.csv, format: ${format} } }`)
      const [{ code, span }] = load(text, csv).problems
      expect([code, text.slice(span?.start, span?.end)]).toEqual(['S123', format])
    }
    const dates = 't,w\n2025-01-03 10:00,"0,5"\n'
    expect(told(replay('column: t, format: h:mm'), dates)).toEqual([
      'S123 the format `h:mm` is for durations, but the column of `f.csv` contains dates',
    ])
    expect(told(replay('column: t, work: w, format: decimal-comma'), dates)).toEqual([])
  })

  it('is read in the unit that its column names', () => {
    const usual = samples(', unit: m', 'minutes\n5\n')
    expect(usual).toMatchObject({ values: [5 * MINUTE], codes: [] })
    // A warning leaves the node, and so the service on it, as they were.
    expect(samples('', 'down_min\n5\n')).toMatchObject({ values: [5 * MINUTE], codes: [] })
    expect(samples('', 'down_min\n0:05:00\n')).toMatchObject({ values: [5 * MINUTE], codes: [] })
    for (const name of ['Dauer', 'a', 's', 'm', 'Störung', 'time, all', 'seconds', 'time_s']) {
      expect(samples('', `"${name}"\n5\n`)).toMatchObject({ values: [5 * SECOND], codes: [] })
    }
    const units = {
      'Dauer (h)': 60 * MINUTE,
      durationMinutes: MINUTE,
      'down [min]': MINUTE,
      latency_ms: 1000,
      HOURS: 60 * MINUTE,
    }
    for (const [name, unit] of Object.entries(units)) {
      expect(samples('', `${name}\n5\n`)).toMatchObject({ values: [5 * unit], codes: [] })
    }
  })

  it('is told of at the key that is wrong', () => {
    const text = scenario('{ empirical: { csv: f.csv, column: hours } }')
    for (const csv of ['a,b\n1,2\n', 'hours,hours\n1,2\n']) {
      const [{ span }] = load(text, csv).problems
      expect(text.slice(span?.start, span?.end)).toBe('hours')
    }
  })
})

describe('a CSV file of requests', () => {
  it('may hold dates, which count from the first', () => {
    const { scenario: read } = load(replay('column: at'), 'at,to\n2025-01-03 23:59:58,x\n2025-01-04 00:00:01.5,y\n')
    expect(read?.workloads[0].arrivals).toMatchObject({ times: [0, 3.5 * SECOND] })
  })

  it('that begin late in the study are told of: they may be days of a spreadsheet, or seconds since 1970', () => {
    expect(told(replay('column: at'), 'at,x\n45670.41,\n45671.35,\n')).toEqual([
      'S127 the first request of `f.csv` arrives 12h 41m after the start of measuring',
    ])
    expect(told(replay('column: at'), 'at,x\n2,\n3,\n')).toEqual([])
  })

  it('has one message for one wrong cell, whatever else hangs on the file', () => {
    const classes = ', classes: { read: {}, write: {} }'
    expect(told(replay('column: t, class: c', classes), 't,c\n1,read\nx,write\n')).toEqual([
      'S123 `x` in row `3` of `f.csv` is not a duration from zero on',
    ])
    expect(told(replay('column: t, class: c', classes), 't,c\n1,read\n\n3,"wr\nite"\n,read\n')).toEqual([
      'S123 a cell in row `6` of `f.csv` is empty; it must be a duration from zero on',
    ])
    expect(told(replay('column: t, class: c', classes), 't,c\n1,read\n\n3,reed\n')).toEqual([
      'S123 `reed` in row `4` of `f.csv` is not a class of the workload',
    ])
  })
})

describe('rows without a value', () => {
  it.each([
    ['empty cells', 'id,took\n1,5m\n2,\n3," "\n4,7m\n', '2 of 4 rows of `f.csv` have no value in `took`: rows 3, 4'],
    ['a short last row', 'id;took\n1;5m\n2;7m\n3', '1 of 3 rows of `f.csv` has no value in `took`: row 4'],
    ['an empty last cell', 'id\ttook\n1\t5m\n2\t7m\n3\t\n', '1 of 3 rows of `f.csv` has no value in `took`: row 4'],
    ['an empty line in one column', 'took\n5m\n\n7m\n\n', '1 of 3 rows of `f.csv` has no value in `took`: row 3'],
    ['quotes at the end of one column', 'took\n5m\n7m\n""\n', '1 of 3 rows of `f.csv` has no value in `took`: row 4'],
    [
      'many',
      `id,took\n1,5m\n2,7m\n${'3,\n'.repeat(8)}`,
      '8 of 10 rows of `f.csv` have no value in `took`: rows 4, 5, 6, 7, 8 and 3 more',
    ],
  ])('are left out and counted: %s', (_, csv, message) => {
    expect(samples(', column: took', csv).values).toEqual([5 * MINUTE, 7 * MINUTE])
    expect(told(scenario('{ empirical: { csv: f.csv, column: took } }'), csv)).toEqual([`S129 ${message}`])
  })

  it.each(['id,took\n1,5m\n\n,\n2,7m\n,\n', 'took\r\r\n5m\r\r\n7m\r\r\n', 'took;;\n5m;;\n7m;;\n;;\n\n'])(
    'are not the padding in %j',
    csv => expect(samples(', column: took', csv)).toMatchObject({ values: [5 * MINUTE, 7 * MINUTE], codes: [] }),
  )

  it.each(['-', 'n/a', '#N/A', 'NULL'])('are refused if they say %s', mark => {
    const [problem] = load(scenario('{ empirical: { csv: f.csv } }'), `took\n5m\n${mark}\n`).problems
    expect([problem.code, JSON.stringify(problem.help)]).toEqual(['S123', expect.stringContaining('still open')])
  })

  it('are counted in times and keys of requests', () => {
    expect(told(replay('column: t'), 't\n1\n\n3\n')).toEqual(['S129 1 of 3 rows of `f.csv` has no value in `t`: row 3'])
    expect(told(replay('column: t, key: k'), 't,k\n1,a\n2,\n')).toEqual([
      'S129 1 of 2 rows of `f.csv` has no value in `k`: row 3',
    ])
  })

  costly('do not hide the end of a file that is too long', () => {
    expect(samples('', `took\n5m\n${'\n'.repeat(1_000_001)}9h\n`).codes).toEqual(['S123'])
  })
})
