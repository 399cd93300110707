import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { parseResult, type RunResult, writeResult } from '../../src/results/index.js'
import { everyNth } from '../support/effort.js'
import { pinnedNames, pinnedPath, reportOf } from '../support/pinned.js'
import { isAffordable } from './support/sizes.js'

const root = fileURLToPath(new URL('../..', import.meta.url))

/** Runs the built program on a pinned scenario. */
function run(name: string): Promise<RunResult> {
  const args = ['dist/cli/main.js', 'run', pinnedPath(name), '--format', 'json', '--workers', '1']
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, { cwd: root, maxBuffer: 2 ** 26 }, (_, stdout, stderr) => {
      const parsed = parseResult(stdout)
      if (parsed.ok) resolve(parsed.value)
      else reject(new Error(`${stderr}\n${stdout.slice(0, 1000)}`))
    })
  })
}

const repeated = everyNth(3, pinnedNames.filter(isAffordable))

// `NINES_FULL_SIZE=1 npm run test:long -- long/pinned -u` writes the results again.
// Below full size, most studies are read and not repeated. The golden fingerprints cover their first trials.
it.each(pinnedNames)('the scenario %s gives its pinned result', async name => {
  const result = repeated.includes(name) ? await run(name) : reportOf(name)
  await expect(writeResult(result)).toMatchFileSnapshot(`../pinned/${name}.json`)
})
