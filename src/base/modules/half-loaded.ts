import { createRequire } from 'node:module'

const { cache } = createRequire(import.meta.url)

/** The CommonJS modules that are being evaluated now. */
export const loadingModules = (): string[] => Object.keys(cache).filter(file => cache[file]?.loaded === false)

/**
 * Node keeps a module whose evaluation was terminated, and gives its incomplete exports to the next `require`. This
 * makes Node evaluate it again, and the modules loaded after it, which may refer to it. `callers` are rightly unfinished.
 */
export function forgetHalfLoaded(callers: readonly string[]): void {
  const first = loadingModules().find(file => !callers.includes(file))
  if (first === undefined) return
  const files = Object.keys(cache)
  for (const file of files.slice(files.indexOf(first))) delete cache[file]
}
