import { systemOf, variantSystemsOf } from '../../../../src/app/library/system/index.js'
import { renderResults, renderSolved } from '../../../../src/index.js'
import { articleOf } from '../../../../src/results/report/html/index.js'
import {
  renderCompareMarkdown,
  renderCompareText,
  renderSolutions,
  renderStudies,
  TrialColumns,
} from '../../../../src/results/report/index.js'
import { trafficOfComparison } from '../../../../src/simulate/compare/index.js'
import { trafficOfRun, worstTimelines } from '../../../../src/simulate/study/index.js'
import { diceOf } from '../dice.js'
import { sturdier } from '../subject.js'
import { leavesOf } from './differences.js'

/** What is left of a missing value or of a division by zero. `∞` is how a grouped number writes infinity. */
const MISSING = /NaN|Infinity|undefined|\[object|∞ ?(years?|trials?)/

/** A time of 17 digits or more, with or without separators, or so long that JavaScript writes an exponent. */
const ENDLESS_TIME = /(?<![\w.,])(\d([,.]?\d){16,}|[\d.]+e\+\d+) ?(us|µs|ms|s|m|h|d|w|y|years?|trials)\b/

/** The data in a page is JSON, which is examined by itself. */
const DATA_BLOCKS = /<script\b.*?<\/script>/gs

const LOOKS = { '': {}, ' --details': { details: true }, ' --quiet': { quiet: true } }

const inAllLooks = (format: string, render) =>
  Object.fromEntries(Object.entries(LOOKS).map(([option, look]) => [format + option, render(look)]))

const page = (entry): string => articleOf(entry).text.replace(DATA_BLOCKS, '')

function csv(rows): string {
  const columns = new TrialColumns()
  for (const row of rows) columns.add(row)
  return columns.header() + columns.lines(rows)
}

/** JSON writes `null` for NaN, which would hide it. */
const withNaN = (json: string, result): string =>
  json + leavesOf(result).flatMap(([path, value]) => (Number.isNaN(value) ? `\n${path} is NaN` : []))

function outputsOfRun({ result, rows }, scenario, withTraces: boolean) {
  // Timelines and charts of traffic simulate trials again.
  const traces = withTraces && { timelines: worstTimelines(scenario, result), traffic: trafficOfRun(scenario, result) }
  return {
    ...inAllLooks('text', look => renderStudies([result], 'text', look)),
    ...inAllLooks('markdown', look => renderStudies([result], 'markdown', look)),
    junit: renderResults(result, 'junit'),
    json: withNaN(renderResults(result, 'json'), result),
    csv: csv(rows),
    html: page({ result, system: systemOf(scenario), ...traces }),
  }
}

const outputsOfSolve = (result, scenario) => ({
  ...inAllLooks('text', look => renderSolutions([result], 'text', look)),
  markdown: renderSolved(result, 'markdown'),
  json: withNaN(renderSolved(result, 'json'), result),
  html: page({ result, system: systemOf(scenario) }),
})

function outputsOfCompare({ result, rows, design }) {
  const variantSystems = variantSystemsOf(result, ({ name }) => ({
    scenario: design.runs.find(run => run.name === name).scenario,
    tree: null,
  }))
  return {
    ...inAllLooks('text', look => renderCompareText(result, look)),
    ...inAllLooks('markdown', ({ quiet }) => renderCompareMarkdown(result, quiet)),
    json: withNaN(JSON.stringify(result, null, 2), result),
    csv: csv(rows),
    html: page({ result, variantSystems, traffic: trafficOfComparison(design, result) }),
  }
}

/** The first one, because one wrong figure is in many formats. */
function firstFlaw(command: string, outputs): string[] {
  for (const [format, text] of Object.entries(outputs)) {
    const flaw = MISSING.exec(text) ?? ENDLESS_TIME.exec(text)
    if (flaw === null) continue
    const around = text.slice(Math.max(0, flaw.index - 60), flaw.index + flaw[0].length + 30).replace(/\s+/g, ' ')
    return [`${command} as ${format} has "${around}"`]
  }
  return []
}

/** No output has `NaN`, `Infinity`, `undefined` or a time of 17 digits. */
export function outputOfSolveIsReadable(subject) {
  const solution = subject.solution()
  return solution && firstFlaw('solve', outputsOfSolve(solution, subject.loaded().scenario))
}

/** Generated files have many outages, but a report divides by zero where there is none. Up to a month, it counts by trials. */
function withoutOutages({ faults: _faults, operations: _operations, detectors: _detectors, ...file }) {
  const horizon = /[dy]$/.test(file.horizon) ? '28d' : file.horizon
  return sturdier({ ...file, horizon, expect: file.expect.slice(0, 1) })
}

export async function outputOfRunIsReadable(subject) {
  const quiet = subject.withFile(withoutOutages(subject.file))
  // Either of them gets a short run with rows and traces.
  const traced = diceOf(subject.file.name, 2).chance(0.5) || quiet.loaded().scenario === null ? subject : quiet
  const findings = firstFlaw('run', outputsOfRun(await traced.shortRun(), traced.loaded().scenario, true))
  for (const result of [await subject.longRun(), await subject.advisedRun()])
    if (result !== null)
      findings.push(...firstFlaw('run', outputsOfRun({ result, rows: [] }, subject.loaded().scenario, false)))
  return findings.slice(0, 1)
}

export async function outputOfCompareIsReadable(subject) {
  const comparison = await subject.comparison()
  return comparison && firstFlaw('compare', outputsOfCompare(comparison))
}
