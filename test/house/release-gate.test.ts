import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { runStages } from '../../scripts/release/runner.mjs'

/** Steps that note their names in a file. `flaky` fails until the file `mended` exists. */
function gate() {
  const folder = mkdtempSync(join(tmpdir(), 'nines-gate-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const step = (name: string, more = {}) => ({
    name,
    command: `cd '${folder}'; echo ${name} >> ran; ${name === 'flaky' ? 'test -f mended' : 'true'}; true`,
    ...more,
  })
  async function run(stages, fingerprint = 'a') {
    writeFileSync(join(folder, 'ran'), '')
    const failed = await runStages(stages, { folder, fingerprint, print() {} })
    return { failed, ran: readFileSync(join(folder, 'ran'), 'utf8').match(/\w+/g) }
  }
  return { step, run, mend: () => writeFileSync(join(folder, 'mended'), '') }
}

describe('the gate of a release', () => {
  it('goes on after a failure, and later repeats only what has not passed with this code', async () => {
    const { step, run, mend } = gate()
    const stages = [{ steps: [step('first'), step('flaky')] }, { steps: [step('last', { isAlwaysRun: true })] }]
    expect(await run(stages)).toEqual({ failed: ['flaky'], ran: ['first', 'flaky', 'last'] })
    mend()
    expect(await run(stages)).toEqual({ failed: [], ran: ['flaky', 'last'] })
    expect(await run(stages, 'b')).toEqual({ failed: [], ran: ['first', 'flaky', 'last'] })
  })

  it('ends where a stage fails that the others need', async () => {
    const { step, run } = gate()
    const stages = [{ isNeeded: true, steps: [step('flaky')] }, { steps: [step('last')] }]
    expect(await run(stages)).toEqual({ failed: ['flaky'], ran: ['flaky'] })
  })
})
