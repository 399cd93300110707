import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { everyNth } from '../../support/costly.js'
import { exampleText } from '../../support/pinned.js'
import { ROOT } from '../../support/sources.js'

const rows = readFileSync(join(ROOT, 'scenarios/README.md'), 'utf8').matchAll(/^\| \[([\w-]+)\].*\[`(\w+)`\]/gm)

/** Each example, with the command that answers its question. */
export const examples = [...rows].map(([, name, command]) => ({ name, command }))

/** All tests take the same examples in a turn, so that they share their results. */
export const usualExamples = () => everyNth(7, examples)

/** The path of an example's result. It is simulated once for each build, whichever test asks first. */
export function resultFileOf(name: string): string {
  const build = readFileSync(join(ROOT, 'dist/.stamp'))
  const digest = createHash('sha256').update(build).update(exampleText(name)).digest('hex').slice(0, 16)
  const folder = join(ROOT, '.cache/example-results')
  const file = join(folder, `${name}-${digest}.json`)
  if (existsSync(file)) return file
  mkdirSync(folder, { recursive: true })
  // Another process must not read half a result.
  const draft = join(folder, `${process.pid}.json`)
  const { command } = examples.find(one => one.name === name)
  const { status, stderr } = spawnSync(process.execPath, ['dist/cli/main.js', command, name, '-o', draft], {
    cwd: ROOT,
  })
  // This example is about what to do when a target is missed.
  expect(status, `${stderr}`).toBe(name === 'cloud-system' ? 1 : 0)
  renameSync(draft, file)
  return file
}
