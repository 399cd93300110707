import { statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type * as Sucrase from 'sucrase'

export const isTypeScript = (path: string): boolean => /\.[cm]?ts$/.test(path)

/** The file that an import means: `./x.js` may be `x.ts`, and `./x` a file or a folder with an index. */
export function fileFor(path: string): string | undefined {
  const endings = ['.js', '.json', '.ts', '.mts', '.mjs', '.cts', '.cjs']
  const named = [path, path.replace(/\.([cm]?)js$/, '.$1ts')]
  return [...named, ...[path, join(path, 'index')].flatMap(stem => endings.map(ending => stem + ending))].find(isFile)
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    return false
  }
}

let sucrase: typeof Sucrase | undefined

/** The source without types, or with `require` for its imports, or both. Every statement keeps its line. */
export function transformed(source: string, file: string, transforms: readonly ('typescript' | 'imports')[]): string {
  sucrase ??= createRequire(import.meta.url)('sucrase') as typeof Sucrase
  try {
    return sucrase.transform(source, { transforms: [...transforms], disableESTransforms: true }).code
  } catch (error) {
    const { message, loc } = error as Error & { readonly loc?: { readonly line: number } }
    throw new SyntaxError(`${file}${loc ? `:${loc.line}` : ''}: ${message.replace(/ \(\d+:\d+\)$/, '')}`)
  }
}
