import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

export const ROOT = fileURLToPath(new URL('..', import.meta.url))

/** Runs a script from the root of the repository. If the script fails, this process exits with its code. */
export function runNode(...args) {
  const { status } = spawnSync(process.execPath, args, { cwd: ROOT, stdio: 'inherit' })
  if (status !== 0) process.exit(status ?? 1)
}

/** Compiles the folder that holds a tsconfig.json. */
export function compile(folder) {
  runNode(fileURLToPath(import.meta.resolve('typescript/bin/tsc')), '-p', folder)
}
