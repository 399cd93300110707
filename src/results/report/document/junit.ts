import { forXml } from '../format/escape.js'

export interface TestSuite {
  readonly name: string
  readonly cases: readonly TestCase[]
  readonly output?: string
}

export interface TestCase {
  readonly file: string
  readonly name: string
  /** An inconclusive check is an error, and a broken one is a failure. */
  readonly outcome: 'pass' | 'failure' | 'error' | 'skipped'
  readonly type?: string
  /** The reason for an outcome other than `pass`. */
  readonly message?: string
  /** Lines. Without them a failure or an error repeats its message, because older versions of GitLab show only the body. */
  readonly body?: string
}

/** A file that is not a valid scenario, with the reason. */
export interface RefusedFile {
  readonly file: string
  readonly why: string
}

export const OUTCOMES = { pass: 'pass', fail: 'failure', unknown: 'error', error: 'error' } as const

/** JUnit XML. `time` is zero: results contain no wall-clock time, so that equal studies give equal bytes. */
export function toJunit(suites: readonly TestSuite[], refused: readonly RefusedFile[] = []): string {
  const refusals = refused.map(
    ({ file, why }): TestSuite => ({
      name: file,
      cases: [{ file, name: 'is a valid scenario', outcome: 'error', type: 'scenario', message: why }],
    }),
  )
  const lines = [...suites, ...refusals].flatMap(suiteLines)
  return ['<?xml version="1.0" encoding="UTF-8"?>', '<testsuites>', ...lines, '</testsuites>\n'].join('\n')
}

function suiteLines({ name, cases, output }: TestSuite): string[] {
  const count = (wanted: TestCase['outcome']): number => cases.filter(({ outcome }) => outcome === wanted).length
  const counts = `tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}"`
  return [
    `  <testsuite name="${forXml(name)}" ${counts} time="0">`,
    ...cases.map(caseText),
    ...(output === undefined ? [] : [`    <system-out>${escapedLines(output)}</system-out>`]),
    '  </testsuite>',
  ]
}

function caseText({ file, name, outcome, type, message = '', body }: TestCase): string {
  const open = `    <testcase classname="${forXml(file)}" name="${forXml(name)}" time="0"`
  const around = (element: string): string => `${open}>\n      ${element}\n    </testcase>`
  if (outcome === 'pass')
    return body === undefined ? `${open}/>` : around(`<system-out>${escapedLines(body)}</system-out>`)
  const tag = `${outcome}${type === undefined ? '' : ` type="${type}"`} message="${forXml(message)}"`
  if (outcome === 'skipped') return around(`<${tag}/>`)
  return around(`<${tag}>${body === undefined ? forXml(message) : escapedLines(body)}</${outcome}>`)
}

const escapedLines = (text: string): string => text.split('\n').map(forXml).join('\n')
