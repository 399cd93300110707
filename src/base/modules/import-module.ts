import { readFileSync, statSync } from 'node:fs'
import module from 'node:module'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { packageRoot } from './package-root.js'
import { isTypeScript } from './typescript.js'

let hooked: Promise<void> | undefined

/** Imports a user's module, which may be TypeScript or import it. */
export async function importModule(url: string): Promise<Record<string, unknown>> {
  const file = fileURLToPath(url)
  if (isTypeScript(file) || /(from|import\(?)\s*['"][^'"]*\.[cm]?ts['"]/.test(readFileSync(file, 'utf8')))
    await (hooked ??= registerHooks())
  // Node 20 stops following links if the last file that it looked at was a pipe, such as the standard output.
  statSync(file)
  return import(url)
}

async function registerHooks(): Promise<void> {
  const hooks = pathToFileURL(join(packageRoot(), 'dist/chunks/hooks.js')).href
  const { registerHooks: inThread } = module as { registerHooks?(hooks: object): void }
  if (inThread === undefined) module.register(hooks)
  else inThread({ ...(await import(hooks)) })
}
