import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { fileURLToPath } from 'node:url'
import { isTypeScript } from './typescript.js'

let hooked: Promise<unknown> | undefined

/** Imports a user's module, which may be TypeScript or import it. */
export async function importModule(url: string): Promise<Record<string, unknown>> {
  const file = fileURLToPath(url)
  if (isTypeScript(file) || /(from|import\(?)\s*['"][^'"]*\.[cm]?ts['"]/.test(readFileSync(file, 'utf8')))
    await (hooked ??= import('./hooks.js').then(({ resolve, load }) => registerHooks({ resolve, load })))
  return import(url)
}
