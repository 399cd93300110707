// Prints `N passed, N failed` from what vitest's JSON reporter wrote, for whoever reads the end of a log.
// It fails if no test ran, or if one was skipped: CI has all that the tests need.
//
//   node scripts/test-summary.mjs FILE...

import { readFileSync } from 'node:fs'

const testResults = process.argv.slice(2).flatMap(file => JSON.parse(readFileSync(file, 'utf8')).testResults)
let passed = 0
let failed = 0
for (const { status, assertionResults } of testResults) {
  const inFile = assertionResults.filter(result => result.status === 'failed').length
  passed += assertionResults.filter(result => result.status === 'passed').length
  // A file that could not be loaded failed without a test of its own to say so.
  failed += status === 'failed' ? Math.max(1, inFile) : inFile
}
const skipped = testResults
  .flatMap(({ assertionResults }) => assertionResults)
  .filter(({ status }) => status !== 'passed' && status !== 'failed')
for (const { fullName } of skipped.slice(0, 20)) console.log(`skipped: ${fullName}`)
console.log(`${passed} passed, ${failed} failed, ${skipped.length} skipped`)
if (passed === 0 || skipped.length > 0) process.exitCode = 1
