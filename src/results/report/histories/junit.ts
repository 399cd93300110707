import { forXml } from '../format/escape.js'
import { conclusion, type Judged } from './facts.js'
import { historiesText } from './text.js'

const TYPES = { fail: 'linearizability', unknown: 'inconclusive', error: 'history' }

/** A suite with one test case for each file. An unknown verdict is an error, as it is for studies. */
export function historiesJunit(all: readonly Judged[]): string {
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${all.map(suite).join('')}</testsuites>\n`
}

function suite(one: Judged): string {
  const { verdict } = one
  const name = forXml(one.file)
  const tag = verdict === 'pass' ? 'system-out' : verdict === 'fail' ? 'failure' : 'error'
  const counts = `tests="1" failures="${Number(tag === 'failure')}" errors="${Number(tag === 'error')}" skipped="0"`
  const attributes = verdict === 'pass' ? '' : ` type="${TYPES[verdict]}" message="${forXml(conclusion(one))}"`
  const text = verdict === 'error' ? conclusion(one) : historiesText([one]).trimEnd()
  return [
    `  <testsuite name="${name}" ${counts} time="0">`,
    `    <testcase classname="${name}" name="is linearizable" time="0">`,
    `      <${tag}${attributes}>${text.split('\n').map(forXml).join('\n')}</${tag}>`,
    '    </testcase>',
    '  </testsuite>\n',
  ].join('\n')
}
