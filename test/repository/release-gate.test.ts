import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { fingerprintFiles, trackedFiles } from '../../scripts/release/fingerprint.mjs'
import { runStages } from '../../scripts/release/runner.mjs'
import { stagesFor } from '../../scripts/release/steps.mjs'

/** Steps that note their names in a file. `flaky` fails until the file `fixed` exists. */
function gate() {
  const folder = mkdtempSync(join(tmpdir(), 'nines-gate-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const step = (name: string, more = {}) => ({
    name,
    command: `cd '${folder}'; echo ${name} >> ran; ${name === 'flaky' ? 'test -f fixed' : 'true'}; true`,
    ...more,
  })
  async function run(stages, fingerprint = 'a') {
    writeFileSync(join(folder, 'ran'), '')
    const failed = await runStages(stages, { folder, fingerprint, print() {} })
    return { failed, ran: readFileSync(join(folder, 'ran'), 'utf8').match(/\w+/g) }
  }
  return { step, run, fix: () => writeFileSync(join(folder, 'fixed'), '') }
}

describe('the gate of a release', () => {
  it('goes on after a failure, and later repeats only what has not passed with this code', async () => {
    const { step, run, fix } = gate()
    const stages = [{ steps: [step('first'), step('flaky')] }, { steps: [step('last', { isAlwaysRun: true })] }]
    expect(await run(stages)).toEqual({ failed: ['flaky'], ran: ['first', 'flaky', 'last'] })
    fix()
    expect(await run(stages)).toEqual({ failed: [], ran: ['flaky', 'last'] })
    expect(await run(stages, 'b')).toEqual({ failed: [], ran: ['first', 'flaky', 'last'] })
  })

  it('names every file of tests or its folder, but for the one that a step replaces', () => {
    const tests = trackedFiles().filter(path => path.endsWith('.test.ts'))
    const steps = stagesFor(tests).flatMap(stage => stage.steps)
    const named = steps.flatMap(({ command }) => command.match(/ test\/[^\s;]+/g) ?? []).map(name => name.trim())
    const left = tests.filter(test => !named.some(name => test.startsWith(name)))
    expect(left).toEqual(['test/repository/generated-pages.test.ts'])
  })

  it('forgets its passes after a change of any file but a page', () => {
    const folder = mkdtempSync(join(tmpdir(), 'nines-files-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const root = process.cwd()
    process.chdir(folder)
    onTestFinished(() => process.chdir(root))
    const files = ['index.ts', 'README.md']
    for (const file of files) writeFileSync(file, '')
    const counts = file => {
      const before = fingerprintFiles(files)
      appendFileSync(file, '\n')
      return fingerprintFiles(files) !== before
    }
    expect(files.map(counts)).toEqual([true, false])
  })

  it('ends where a stage fails that the others need', async () => {
    const { step, run } = gate()
    const stages = [{ isNeeded: true, steps: [step('flaky')] }, { steps: [step('last')] }]
    expect(await run(stages)).toEqual({ failed: ['flaky'], ran: ['flaky'] })
  })
})
