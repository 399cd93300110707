import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, isAbsolute, join, resolve } from 'node:path'
import { exports as exportsOf, imports as importsOf, type Package } from 'resolve.exports'
import { fileFor } from '../../../base/modules/index.js'

// Node's algorithm, with the file names that TypeScript allows. Node itself resolves only for `require`, or only from
// the module that asks.

function manifestIn(folder: string): Package | null {
  const file = join(folder, 'package.json')
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8').replace(/^\ufeff/, '')) : null
}

/** The package to which a file belongs. */
export function packageOf(file: string): { readonly folder: string; readonly manifest: Package } | null {
  for (let folder = dirname(file); ; folder = dirname(folder)) {
    const manifest = manifestIn(folder)
    if (manifest !== null) return { folder, manifest }
    if (folder === dirname(folder)) return null
  }
}

function fileOrFolder(path: string): string | undefined {
  const file = fileFor(path)
  if (file !== undefined && dirname(file) !== path) return file
  const main = manifestIn(path)?.main
  return (main && fileFor(join(path, main))) || file
}

function find(specifier: string, from: string, isImport: boolean): string | undefined {
  if (specifier.startsWith('.') || isAbsolute(specifier)) return fileOrFolder(resolve(dirname(from), specifier))
  const own = packageOf(from)
  const conditions = { require: !isImport }
  if (specifier.startsWith('#')) {
    const [target] = (own && importsOf(own.manifest, specifier, conditions)) ?? []
    return target && find(target, join(own!.folder, 'package.json'), isImport)
  }
  const [name] = /^(@[^/]*\/)?[^/]*/.exec(specifier)!
  const folders = (createRequire(from).resolve.paths(specifier) ?? []).map(modules => join(modules, name))
  if (own?.manifest.name === name && own.manifest.exports) folders.unshift(own.folder)
  for (const folder of folders) {
    const manifest = manifestIn(folder)
    const rest = `.${specifier.slice(name.length)}`
    const [target] = (manifest && exportsOf(manifest, rest, conditions)) ?? [rest]
    const file = fileOrFolder(resolve(folder, target))
    if (file !== undefined) return file
  }
  return undefined
}

/** The file that an `import` or a `require` in the file `from` loads. */
export function resolveFile(specifier: string, from: string, isImport: boolean): string {
  const file = find(specifier, from, isImport)
  if (file !== undefined) return realpathSync.native(file)
  throw Object.assign(new Error(`Cannot find module '${specifier}' from ${from}`), { code: 'MODULE_NOT_FOUND' })
}
