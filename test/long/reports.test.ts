import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { parseResult, type RunResult, writeResult } from '../../src/results/index.js'
import { renderMarkdown } from '../../src/results/report/index.js'
import { shippedNames } from '../support/shipped.js'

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

// `-u` writes the reports again.
it.each(shippedNames)('the scenario %s gives the committed reports', async name => {
  const result = await run(name)
  await expect(renderMarkdown(result)).toMatchFileSnapshot(`../../reports/${name}.md`)
  await expect(writeResult(result)).toMatchFileSnapshot(`../../reports/${name}.json`)
})
