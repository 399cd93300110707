import type { ExpectationResult, RunResult } from '../../index.js'
import { forXml } from '../format/escape.js'
import { observed, shortfall } from '../format/expectation.js'

/**
 * JUnit XML: a suite for each study, a test case for each expectation. An inconclusive expectation is an error, a
 * broken one a failure. The message is repeated in the body, because older versions of GitLab show only that. `time` is
 * zero: results contain no wall-clock time, so that equal studies give equal bytes. GitLab shows only one of several
 * cases with equal names in a file, so repeated names are numbered.
 */
export function renderJunit(results: readonly RunResult[], refused: readonly RefusedFile[] = []): string {
  const seen = new Set<string>()
  const suites = [...results.map(result => suite(result, seen)), ...refused.map(refusal)]
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${suites.join('')}</testsuites>\n`
}

/** A file that is not a valid scenario, with the reason. */
export interface RefusedFile {
  readonly file: string
  readonly why: string
}

export function refusal({ file, why }: RefusedFile): string {
  const name = forXml(file)
  const message = forXml(why)
  return (
    `  <testsuite name="${name}" tests="1" failures="0" errors="1" skipped="0" time="0">\n` +
    `    <testcase classname="${name}" name="is a valid scenario" time="0">\n` +
    `      <error type="scenario" message="${message}">${message}</error>\n    </testcase>\n  </testsuite>\n`
  )
}

function suite(result: RunResult, seen: Set<string>): string {
  const { scenario, expectations } = result
  const tally = (verdict: string): number => expectations.filter(e => e.verdict === verdict).length
  const counts = `tests="${expectations.length}" failures="${tally('fail')}" errors="${tally('unknown')}" skipped="0"`
  const cases = expectations.map(e => testcase(result, e, seen)).join('')
  const out = `seed: ${scenario.seed}\nfingerprint: ${result.fingerprint}\nreproduce: ${result.reproduce}`
  const body = out.split('\n').map(forXml).join('\n')
  return (
    `  <testsuite name="${forXml(scenario.name)}" ${counts} time="0">\n${cases}` +
    `    <system-out>${body}</system-out>\n  </testsuite>\n`
  )
}

function testcase({ scenario }: RunResult, e: ExpectationResult, seen: Set<string>): string {
  const called = e.name === '' ? e.text : e.name
  const keyOf = (name: string): string => JSON.stringify([scenario.file, name])
  let name = called
  for (let n = 2; seen.has(keyOf(name)); n++) name = `${called} (${n})`
  seen.add(keyOf(name))
  const open = `    <testcase classname="${forXml(scenario.file)}" name="${forXml(name)}" time="0"`
  if (e.verdict === 'pass') return `${open}/>\n`
  const tag = e.verdict === 'fail' ? 'failure' : 'error'
  const type = e.verdict === 'fail' ? 'expectation' : 'inconclusive'
  const message = forXml(`${e.text}: observed ${observed(e)}; ${shortfall(e)}`)
  return `${open}>\n      <${tag} type="${type}" message="${message}">${message}</${tag}>\n    </testcase>\n`
}
