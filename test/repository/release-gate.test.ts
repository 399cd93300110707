import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { fingerprintsOf, isTest, projectFiles } from '../../scripts/release/fingerprints.mjs'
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
  async function run(stages, changed = {}) {
    const fingerprints = { first: 'a', flaky: 'a', last: 'a', ...changed }
    writeFileSync(join(folder, 'ran'), '')
    const failed = await runStages(stages, { folder, fingerprints, print() {} })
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
    expect(await run(stages, { first: 'b' })).toEqual({ failed: [], ran: ['first', 'last'] })
  })

  it('runs every file of tests once, but for the one that a step replaces', () => {
    const tests = projectFiles().filter(isTest)
    const steps = stagesFor(tests).flatMap(stage => stage.steps)
    const run = steps.flatMap(({ command }) => command.match(/test\/\S+\.test\.ts/g) ?? [])
    expect([...run, 'test/repository/generated-pages.test.ts'].sort()).toEqual(tests)
    expect(new Set(steps.map(({ name }) => name)).size).toBe(steps.length)
  })

  it('repeats all steps for another source, and for another helper or page those that use it', () => {
    const folder = mkdtempSync(join(tmpdir(), 'nines-files-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const files = {
      'src/index.ts': '',
      'test/fixture.ts': '',
      'test/helper.ts': '',
      'test/a.test.ts': "import './helper.js'",
      'test/b.test.ts': "const page = '../docs/read.md'",
      'README.md': '',
      'docs/read.md': '',
    }
    for (const name of ['src', 'test', 'docs']) mkdirSync(join(folder, name))
    for (const [path, text] of Object.entries(files)) writeFileSync(join(folder, path), text)
    const steps = [{ name: 'hunt' }, ...['a', 'b'].map(name => ({ name, entries: [`test/${name}.test.ts`] }))]
    const repeatedFor = (path: string) => {
      const before = fingerprintsOf(steps, Object.keys(files))
      appendFileSync(path, '\n')
      const after = fingerprintsOf(steps, Object.keys(files))
      return Object.keys(before).filter(name => before[name] !== after[name])
    }
    const root = process.cwd()
    process.chdir(folder)
    onTestFinished(() => process.chdir(root))
    const all = ['hunt', 'a', 'b']
    expect(Object.keys(files).map(repeatedFor)).toEqual([all, all, ['a'], ['a'], ['b'], [], ['b']])
  })

  it('repeats a step whose command has changed', () => {
    const [small, large] = ['hunt 10', 'hunt 100'].map(command => fingerprintsOf([{ name: 'hunt', command }], []))
    expect(small.hunt).not.toBe(large.hunt)
  })

  it('ends where a stage fails that the others need', async () => {
    const { step, run } = gate()
    const stages = [{ isNeeded: true, steps: [step('flaky')] }, { steps: [step('last')] }]
    expect(await run(stages)).toEqual({ failed: ['flaky'], ran: ['flaky'] })
  })
})
