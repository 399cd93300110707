// Hooks for Node's loader, with which it imports TypeScript. Node alone refuses enums and imports without an ending.
import { existsSync, readFileSync } from 'node:fs'
import { createRequire, type LoadHookSync, type ResolveHookSync } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { packageRoot } from './package-root.js'
import { fileFor, isTypeScript, transformed } from './typescript.js'

/** Found before the hooks are registered, because Node passes `require.resolve` through them too. */
const OWN_MANIFEST = pathToFileURL(join(packageRoot(), 'package.json')).href

const pathOf = (url = ''): string => (url.startsWith('file:') ? fileURLToPath(url) : '')

function isInstalled(from: string): boolean {
  const folders = createRequire(from || import.meta.url).resolve.paths('nines') ?? []
  return folders.some(folder => existsSync(join(folder, 'nines')))
}

export const resolve: ResolveHookSync = (specifier, context, next) => {
  // An example that was copied into an empty folder gets the package that is running.
  if (/^nines(\/|$)/.test(specifier) && !isInstalled(pathOf(context.parentURL)))
    return next(specifier, { ...context, parentURL: OWN_MANIFEST })
  if (!specifier.startsWith('.') || !isTypeScript(pathOf(context.parentURL))) return next(specifier)
  const file = fileFor(fileURLToPath(new URL(specifier, context.parentURL)))
  return next(file === undefined ? specifier : pathToFileURL(file).href)
}

export const load: LoadHookSync = (url, _context, next) => {
  const file = pathOf(url)
  if (!isTypeScript(file)) return next(url)
  const source = transformed(readFileSync(file, 'utf8'), file, ['typescript'])
  return { format: file.endsWith('.cts') ? 'commonjs' : 'module', source, shortCircuit: true }
}
