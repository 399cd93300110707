import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

export const ROOT = fileURLToPath(new URL('..', import.meta.url))

/** Where `scripts/build.mjs --modules` writes each file of src without its types. */
export const MODULES = `${ROOT}.cache/modules`

/** Runs a script from the root of the repository. If the script fails, this process exits with its code. */
export function runNode(...args) {
  const { status } = spawnSync(process.execPath, args, { cwd: ROOT, stdio: 'inherit' })
  if (status !== 0) process.exit(status ?? 1)
}

/** Runs the compiler on a folder that holds a tsconfig.json. */
export function compile(folder, ...options) {
  runNode(fileURLToPath(new URL('bin/tsc', import.meta.resolve('typescript/package.json'))), '-p', folder, ...options)
}
