// Runs one of the tools of .ci/tools, and installs them first if they are missing or out of date.
//
//   node scripts/tool.mjs NAME [ARGUMENT…]
import { spawnSync } from 'node:child_process'
import { statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { ROOT } from './run-node.mjs'

const TOOLS = join(ROOT, '.ci/tools')

function run(command, args, cwd) {
  const { status } = spawnSync(command, args, { cwd, stdio: 'inherit', shell: process.platform === 'win32' })
  if (status !== 0) process.exit(status ?? 1)
}

const changedAt = path => statSync(join(TOOLS, path), { throwIfNoEntry: false })?.mtimeMs ?? 0

const [name, ...args] = process.argv.slice(2)
if (changedAt('node_modules/.package-lock.json') < changedAt('package-lock.json')) run('npm', ['ci'], TOOLS)
// The shell of Windows would split an absolute path at the spaces in the names of its folders.
run(relative(ROOT, join(TOOLS, 'node_modules/.bin', name)), args, ROOT)
