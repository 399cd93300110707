// Writes all generated files again: npm run regenerate. Read the diff before you commit it.
import { spawnSync } from 'node:child_process'
import { ROOT } from './run-node.mjs'

/** In this order, because the transcripts and pages show the pinned results, and the manual uses the built package. */
const STEPS = [
  'npm run build',
  'npm run golden -- --update',
  'NINES_FULL_SIZE=1 npm run test:long -- long/pinned long/examples -u',
  'NINES_FULL_SIZE=1 npm run test:long -- html-reports -u',
  'UPDATE=1 npm run test:long -- test/app/cli test/results/report',
  'npm run docs',
]

for (const step of STEPS) {
  console.log(`\n== ${step}`)
  const { status } = spawnSync(step, { cwd: ROOT, stdio: 'inherit', shell: true })
  if (status !== 0) process.exit(status ?? 1)
}
