// Hooks for Node's loader, with which it imports TypeScript. They return what `next` does, so they serve both for
// `module.registerHooks` and for the older `module.register`.
import { readFileSync } from 'node:fs'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { fileFor, isTypeScript, transformed } from './typescript.js'

interface Context {
  readonly parentURL?: string
}

const pathOf = (url = ''): string => (url.startsWith('file:') ? fileURLToPath(url) : '')

export function resolve(specifier: string, context: Context, next: (specifier: string) => unknown): unknown {
  if (!specifier.startsWith('.') || !isTypeScript(pathOf(context.parentURL))) return next(specifier)
  const file = fileFor(fileURLToPath(new URL(specifier, context.parentURL)))
  return next(file === undefined ? specifier : pathToFileURL(file).href)
}

export function load(url: string, _context: Context, next: (url: string) => unknown): unknown {
  const file = pathOf(url)
  if (!isTypeScript(file)) return next(url)
  const source = transformed(readFileSync(file, 'utf8'), file, ['typescript'])
  return { format: file.endsWith('.cts') ? 'commonjs' : 'module', source, shortCircuit: true }
}
