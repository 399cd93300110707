import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { ROOT } from '../../support/sources.js'

it('a program that Node gets as a text can run trials in threads', () => {
  const program = `import { runFile } from 'nines'
const { result } = await runFile('scenarios/web-shop.yaml', { workers: 2, trials: 20000 })
console.log(result.trials.done)`
  const options = { cwd: ROOT, input: program, encoding: 'utf8' }
  expect(spawnSync(process.execPath, ['--input-type=module'], options)).toMatchObject({ status: 0, stdout: '20000\n' })
})
