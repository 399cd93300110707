import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

const root = new URL('../../', import.meta.url)
const files = readdirSync(new URL('test', root), { recursive: true, encoding: 'utf8' })
  .map(name => `test/${name}`)
  .filter(path => path.endsWith('.test.ts') && /support\/effort\.js/.test(readFileSync(new URL(path, root), 'utf8')))

it('the tests that `npm test` shortens or skips pass at their full size', () => {
  expect(files).not.toEqual([])
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--mode', 'built', ...files]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: root,
    encoding: 'utf8',
    env: { ...process.env, NINES_FULL_SIZE: '1' },
  })
  expect(status, stdout + stderr).toBe(0)
})
