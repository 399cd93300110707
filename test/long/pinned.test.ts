import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import type { RunResult } from '../../src/results/index.js'
import { parseResult, writeResult } from '../../src/results/json/index.js'
import { costly } from '../support/costly.js'
import { pinnedNames, pinnedPath } from '../support/pinned.js'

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

// `npm run test:long -- long/pinned -u` writes the results again. Other tests read them in place of a run.
costly.each(pinnedNames)('the scenario %s gives its pinned result', async name => {
  await expect(writeResult(await run(name))).toMatchFileSnapshot(`../pinned/${name}.json`)
})
