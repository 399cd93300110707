// Builds dist, unless no input has changed since the last build. It checks no types: `npm run typecheck` does.
//
//   node scripts/build.mjs             the package
//   node scripts/build.mjs --modules   also the single modules that tests and scripts load
//
// npm runs this script before every `npx nines` in the checkout, so the check loads no package and reads no source file.
//
// The steps in `scripts/build` run side by side. None of them checks types, because every new user would wait for it.
//
// - One bundle has the library, the command and the workers. They share `dist/chunks`, so a user's protocol that
//   imports `nines` meets the modules of the running command. It has no package in it. Only the studio and the simulated Node do.
// - The declarations are only those that an entry refers to. The parts of the world add their fields to its types, so
//   any subset of those files would not compile.
// - `ScenarioInput` is generated from `scenario.schema.json`, so a new key reaches it after `npm run docs`.
// - Tests and scripts load single modules from `.cache/modules`, because they need private names.
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { MODULES, ROOT } from './run-node.mjs'

const INPUTS = [
  'src',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'scenario.schema.json',
  'scripts/build.mjs',
  'scripts/build',
]

/** Each folder, with the files of scripts/build that write it. They all run at once. */
const OUTPUTS = [
  { folder: 'dist', steps: ['declarations', 'package', 'simulated-node', 'studio'] },
  ...(process.argv.includes('--modules') ? [{ folder: MODULES, steps: ['modules'] }] : []),
]

/** The name, size and time of the last change of every file at or under a path. */
function versionsOf(path) {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (stats?.isDirectory()) return readdirSync(path).flatMap(name => versionsOf(`${path}/${name}`))
  return [`${path} ${stats?.size} ${stats?.mtimeMs}`]
}

async function succeeds(step) {
  const [code] = await once(spawn(process.execPath, [`scripts/build/${step}.mjs`], { stdio: 'inherit' }), 'exit')
  return code === 0
}

async function rebuild({ folder, steps }, stamp) {
  const file = `${folder}/.stamp`
  if (existsSync(file) && readFileSync(file, 'utf8') === stamp) return
  rmSync(folder, { recursive: true, force: true })
  if ((await Promise.all(steps.map(succeeds))).every(Boolean)) writeFileSync(file, stamp)
  else process.exitCode = 1
}

process.chdir(ROOT)
// Taken before the build, so that a file that is edited meanwhile causes another build.
const stamp = createHash('sha256')
  .update([ROOT, ...INPUTS.flatMap(versionsOf)].join('\n'))
  .digest('hex')
await Promise.all(OUTPUTS.map(output => rebuild(output, stamp)))
