// The gate that a version must pass before it is released. CONTRIBUTING.md describes it.
//
//   npm run release               all steps that have not yet passed with this code
//   npm run release -- STEP...    only these
//   npm run release -- --list     the steps, and which have passed
//
// A step that has passed runs again after a change of any file but a page.
import { rmSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { fingerprintFiles, trackedFiles, untrackedFiles } from './release/fingerprint.mjs'
import { passedSteps, runStages } from './release/runner.mjs'
import { VERSION } from './release/stamp.mjs'
import { FOLDER, stagesFor } from './release/steps.mjs'
import { ROOT } from './run-node.mjs'

process.chdir(ROOT)
const allStages = stagesFor(trackedFiles().filter(path => /^test\/.*\.test\.ts$/.test(path)))
const steps = allStages.flatMap(stage => stage.steps)
const fingerprint = fingerprintFiles()
const passed = passedSteps(FOLDER, fingerprint)
const names = steps.map(step => step.name)
const wanted = process.argv.slice(2)
if (wanted[0] === '--list') {
  for (const name of names)
    console.log(name in passed ? `${name.padEnd(32)}passed in ${Math.round(passed[name].seconds)} s` : name)
  process.exit(0)
}
if (wanted.some(name => !names.includes(name))) {
  console.error(
    `usage: npm run release [-- STEP... | -- --list]\nThere is no step ${wanted.find(name => !names.includes(name))}.`,
  )
  process.exit(2)
}

// The tests would see such a file, and the release would lack it.
const untracked = untrackedFiles()
if (untracked.length > 0) {
  console.error(`Git does not track these files. Add or remove them, and run the gate again.\n${untracked.join('\n')}`)
  process.exit(2)
}

// Tables that tests wrote for other code must not reach the reports.
if (Object.keys(passed).length === 0) rmSync('.cache/measured', { recursive: true, force: true })
const isWanted = ({ name }) => wanted.length === 0 || wanted.includes(name) || name === 'install'
const stages = allStages.map(stage => ({ ...stage, steps: stage.steps.filter(isWanted) }))
const PATH = join(ROOT, '.cache/prometheus/usr/bin') + delimiter + process.env.PATH
const env = { ...process.env, PATH, CI: '1', NO_COLOR: '1', NINES_FULL_SIZE: '1' }
const failed = await runStages(stages, { folder: FOLDER, fingerprint, env })

if (failed.length > 0) {
  console.log(`\nVersion ${VERSION} fails the gate in: ${failed.join(', ')}`)
  process.exitCode = 1
} else if (fingerprintFiles() !== fingerprint) {
  console.log('\nThe code changed while the steps ran, so they prove nothing. Run the gate again.')
  process.exitCode = 1
} else if (wanted.length > 0) console.log('\nThese steps have passed. `npm run release` runs the others.')
else console.log(`\nVersion ${VERSION} has passed the gate. Read and commit the pages that it has renewed.`)
