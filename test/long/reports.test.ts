import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { parseResult, type RunResult, writeResult } from '../../src/results/index.js'
import { renderMarkdown } from '../../src/results/report/index.js'
import { everyNth } from '../support/effort.js'
import { reportOf, shippedNames } from '../support/shipped.js'
import { isAffordable } from './support/sizes.js'

const root = fileURLToPath(new URL('../..', import.meta.url))

/** Runs the built program on a shipped scenario. */
function run(name: string): Promise<RunResult> {
  const args = ['dist/cli/main.js', 'run', `scenarios/${name}.yaml`, '--format', 'json', '--workers', '1']
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, { cwd: root, maxBuffer: 2 ** 26 }, (_, stdout, stderr) => {
      const parsed = parseResult(stdout)
      if (parsed.ok) resolve(parsed.value)
      else reject(new Error(`${stderr}\n${stdout.slice(0, 1000)}`))
    })
  })
}

const repeated = everyNth(3, shippedNames.filter(isAffordable))

// `NINES_FULL_SIZE=1 npm run test:long -- long/reports -u` writes the reports again.
// Below full size, most studies are read and not repeated. The golden fingerprints cover their first trials.
it.each(shippedNames)('the scenario %s gives the committed reports', async name => {
  const result = repeated.includes(name) ? await run(name) : reportOf(name)
  await expect(renderMarkdown(result)).toMatchFileSnapshot(`../../reports/${name}.md`)
  await expect(writeResult(result)).toMatchFileSnapshot(`../../reports/${name}.json`)
})
