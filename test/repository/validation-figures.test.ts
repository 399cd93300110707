import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { measuredPages, stampOf } from '../../scripts/release/stamp.mjs'
import { ROOT } from '../support/sources.js'
import { columnOf, measuredText, numbersIn, type Row, rowsOf } from './support/measured-tables.js'

const read = (path: string): string => readFileSync(`${ROOT}/${path}`, 'utf8')
const sum = (values: number[]): number => values.reduce((a, b) => a + b, 0)
const largest = (values: number[]): number => Math.max(...values.map(Math.abs))
const grouped = (count: number): string => count.toLocaleString('en')
const span = (values: number[]): string => `${Math.min(...values)}% to ${Math.max(...values)}%`
const sizeOn = (page: string, size: RegExp): string =>
  grouped(Number(size.exec(measuredText(page))[1].replace(',', '')))
const coverageOf = (rows: Row[]): number[] => numbersIn(rows, 'covered')
const coverageRows = (heading: string): Row[] => rowsOf('interval-coverage', 'covered', heading)

/** For each measured page, the words that its tables allow the validation to say. */
const FIGURES: Record<string, () => string[]> = {
  'world-formulas'() {
    const z = columnOf('world-formulas', 'z')
    return [`${z.length} cases, largest z ${largest(z).toFixed(1)}`]
  },
  'solve-agreement'() {
    const [all] = rowsOf('solve-agreement', 'rms of z')
    return [
      `${all['compared']} figures, root mean square of z ${Number(all['rms of z']).toFixed(2)}, largest ${Number(all['largest']).toFixed(1)}`,
      `up to ${Math.ceil(largest(columnOf('solve-agreement', 'off by %')))}% too short`,
    ]
  },
  'interval-coverage'() {
    const [many, few, printed] = ['A repairable unit', 'Few outages', 'What a report prints'].map(coverageRows)
    const ofFew = (trials: string): number[] => coverageOf(few.filter(row => row['trials'] === trials))
    const clustered = coverageRows('Systems whose').filter(row => row['system'].startsWith('bad months'))
    return [
      `${many.length} cases of ${sizeOn('interval-coverage', /over ([\d,]+) runs each/)} runs | ${span(coverageOf(many))}`,
      `${few.length} cases | ${span(ofFew('100'))} with 100 trials; down to ${Math.min(...ofFew('1'))}% with one`,
      `down to ${Math.min(...coverageOf(clustered))}% with one`,
      span(coverageOf(coverageRows('Heavy tails').filter(row => /lognormal|Pareto/.test(row['repair'])))),
      `${printed.length} figures of ${sizeOn('interval-coverage', /^(\d+) runs each/m)} runs | ${span(coverageOf(printed))}`,
    ]
  },
  'rare-outages'() {
    const rows = rowsOf('rare-outages', 'covered')
    const runs = numbersIn(rows, 'runs')
    const wrong = Math.round(sum(numbersIn(rows, 'wrong passes').map((percent, i) => (percent * runs[i]) / 100)))
    return [`${rows.length} cases of ${runs[0]} runs | ${span(coverageOf(rows))}; ${wrong} of ${sum(runs)} runs passed`]
  },
  comparisons() {
    const held = columnOf('comparisons', 'all intervals hold')
    return [`${held.length} cases of ${sizeOn('comparisons', /Shares are of (\d+) repetitions/)} runs | ${span(held)}`]
  },
  'consensus-invariants'() {
    const mutants = rowsOf('consensus-invariants', 'seeds until detected')
    const missed = numbersIn(mutants, 'seeds until detected').filter(Number.isNaN)
    return [
      `no violation in ${grouped(sum(columnOf('consensus-invariants', 'seeds', 'Violations')))} schedules`,
      `misses ${missed.length} of ${mutants.length} mutants`,
    ]
  },
  'check-mutants'() {
    const [, found, all, runs] = /(\d+) of (\d+) mutants are found.* takes (\d+) runs/.exec(
      measuredText('check-mutants'),
    )
    const most = sizeOn('check-mutants', /the default of ([\d,]+) runs/)
    return [`${all} mutants, with the default of ${most} runs | ${found} found, in a median of ${runs} runs`]
  },
  'protocol-failovers'() {
    const [simulated, counted] = ['mean, ms', 'by count, ms'].map(column => columnOf('protocol-failovers', column))
    const apart = simulated.map((mean, i) => 100 * (mean / counted[i] - 1)).filter(Number.isFinite)
    return [`means within ${Math.ceil(largest(apart))}%`]
  },
  'raft-elections'() {
    const published = rowsOf('raft-elections', 'model').filter(row => row['thesis'] !== '—')
    const longer = published.map(row => 100 * (Number(/\d+/.exec(row['thesis'])) / Number.parseFloat(row['model']) - 1))
    return [`the thesis has ${longer.map(percent => `${Math.ceil(percent)}%`).join(' and ')} longer elections`]
  },
  'leap-against-full'() {
    const pages = ['leap-against-full', 'leap-of-logs', 'leap-with-pauses']
    return [`no significant difference in ${grouped(sum(pages.flatMap(page => columnOf(page, 'comparisons'))))} tests`]
  },
  presets() {
    const all = rowsOf('presets', 'used for fitting')
    const fresh = all.filter(row => row['used for fitting'] === 'no')
    const near = (rows: Row[]): number => numbersIn(rows, 'difference').filter(off => Math.abs(off) <= 5).length
    return [
      `${all.length} recordings of etcd`,
      `${near(all)} medians within 5%`,
      `the ${fresh.length} of them that were not used for fitting | ${near(fresh)} medians within 5%`,
    ]
  },
  'real-traces'() {
    const [, all, before, after] = /Of (\d+), (\d+) are right without answers, and (\d+)/.exec(
      measuredText('real-traces'),
    )
    return [`${after} of ${all} within 10% or three points, and ${before} before`]
  },
  'real-latencies': () => [
    `means within ${Math.ceil(10 * largest(columnOf('real-latencies', 'difference', 'Latency at'))) / 10}%`,
  ],
  'sampled-traffic'() {
    const differences = columnOf('sampled-traffic', 'difference of the sample', 'Against every request')
    return [`within ${Math.ceil(largest(differences))}% in ${differences.length} scenarios`]
  },
  'sampled-coverage': () => [/\d+ of \d+ intervals/.exec(measuredText('sampled-coverage'))[0]],
  'false-verdicts'() {
    const [judged, passes, fails] = rowsOf('false-verdicts', 'solve')
    const of = (command: string): string => `${passes[command]} false PASS and ${fails[command]} false FAIL`
    return [`${judged['solve']} scenarios: \`solve\` gave ${of('solve')}, and \`run\` ${of('run')}`]
  },
  mutants() {
    const [, caught, planted] = /(\d+) of (\d+): /.exec(measuredText('mutants'))
    return [`${planted} mistakes planted`, `caught ${caught}`]
  },
}

/** These are linked beside a figure of another page, or without a figure. */
const WITHOUT_FIGURE = ['claims', 'leap-of-logs', 'leap-with-pauses', 'raft-election-figure']

const validation = read('docs/validation.md')
const wordsOf = (page: string): string => page.replaceAll('**', '').replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')

describe('the validation', () => {
  it.each(Object.keys(FIGURES))('has the figures of the tables of %s, on one of its two pages', page => {
    const pages = [validation, measuredText('claims')].map(wordsOf)
    expect(FIGURES[page]().filter(words => pages.filter(text => text.includes(words)).length !== 1)).toEqual([])
  })

  it('quotes no table that is not checked here', () => {
    const linked = [...validation.matchAll(/reports\/measured\/([\w-]+)\.md/g)].map(([, page]) => page)
    expect(linked.filter(page => !(page in FIGURES) && !WITHOUT_FIGURE.includes(page))).toEqual([])
  })

  it('has the size of the study of counterexamples in the full table', () => {
    const kept = sizeOn('check-counterexamples', /^(\d+) of these/m)
    expect(columnOf('check-counterexamples', 'pass').filter(count => count > 0)).toEqual([Number(kept)])
    expect(measuredText('claims')).toContain(`[all ${kept} still fail]`)
  })

  it('agrees with the README on presets', () => {
    const [, fresh, near] = /the (\d+) of them .* (\d+) medians/.exec(FIGURES['presets']().at(-1))
    expect(read('README.md')).toContain(`within 5% in ${near} of ${fresh} recordings`)
  })
})

it('every measured page names its version', () => {
  expect(measuredPages().filter(page => stampOf(read(page)) === undefined)).toEqual([])
})
