import { isBuiltin } from 'node:module'
import { basename, dirname, extname } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { isTypeScript } from '../../../base/modules/index.js'
import { type Compiled, compile } from './compile.js'
import type { EventLoop } from './event-loop.js'
import { resolveFile } from './resolve.js'

/** The modules that one process has evaluated, by file. */
export type Evaluated = Map<string, { exports: unknown }>

/** Loads modules into the context of an event loop. A file is read and compiled once, however often it is evaluated. */
export class Modules {
  readonly #loop: EventLoop
  readonly #replaced: ReadonlyMap<string, unknown>
  readonly #compiled = new Map<string, Compiled>()
  readonly #resolved = new Map<string, string>()

  constructor(loop: EventLoop, replace: Readonly<Record<string, unknown>>) {
    this.#loop = loop
    this.#replaced = new Map(Object.entries(replace).map(([name, value]) => [bare(name), value]))
  }

  load(file: string, evaluated: Evaluated): unknown {
    const known = evaluated.get(file)
    if (known) return known.exports
    if (!this.#compiled.has(file)) this.#compiled.set(file, compile(file, this.#loop.context))
    const { body, awaits } = this.#compiled.get(file)!
    const module = { exports: new this.#loop.inside.realm.Object(), id: file, filename: file }
    const meta = {
      get url() {
        return pathToFileURL(file).href
      },
      filename: file,
      dirname: dirname(file),
    }
    const imports = (name: string): unknown => this.#import(name, file, evaluated)
    const { exports } = module
    evaluated.set(file, module)
    this.#loop.loading.push(file)
    try {
      const done = body.call(
        exports,
        exports,
        this.#requirer(file, evaluated),
        module,
        file,
        meta.dirname,
        imports,
        exports,
        meta,
      )
      if (awaits && !this.#loop.finish(done)) {
        throw new Error(
          `${file} waits at its top level for a timer, a socket or a file; move that \`await\` into \`start\``,
        )
      }
    } catch (error) {
      evaluated.delete(file)
      throw error
    } finally {
      this.#loop.loading.pop()
    }
    return module.exports
  }

  #requirer(from: string, evaluated: Evaluated): (name: string) => unknown {
    const require = (name: string): unknown => {
      const file = this.#fileOf(name, from, false)
      return file === null ? this.#provided(name, evaluated) : this.load(file, evaluated)
    }
    return Object.assign(require, { resolve: (name: string) => this.#fileOf(name, from, false) ?? name })
  }

  /** The namespace of a module. That of CommonJS has the exports as its `default`. */
  #import(name: string, from: string, evaluated: Evaluated): unknown {
    const file = this.#fileOf(name, from, true)
    const exported = file === null ? this.#provided(name, evaluated) : this.load(file, evaluated)
    if (file !== null && this.#compiled.get(file)!.hasExports) return exported
    const parts = Object(exported)
    // TypeScript that is compiled to CommonJS trusts this mark, and Node does not.
    if (parts.__esModule && isTypeScript(from) && !this.#compiled.get(from)!.isModule) return exported
    const namespace = Object.create(parts, { __esModule: { value: true }, default: { value: exported } })
    for (const key of Object.keys(parts))
      if (!Object.hasOwn(namespace, key))
        Object.defineProperty(namespace, key, { get: () => parts[key], enumerable: true })
    return namespace
  }

  /** Null for a module that is not a file. */
  #fileOf(name: string, from: string, isImport: boolean): string | null {
    if (this.#replaced.has(bare(name))) {
      const value = this.#replaced.get(bare(name))
      return value instanceof URL ? fileURLToPath(value) : null
    }
    if (isBuiltin(name)) return null
    const key = `${isImport} ${from} ${name}`
    if (!this.#resolved.has(key)) this.#resolved.set(key, resolveFile(name, from, isImport))
    const file = this.#resolved.get(key)!
    return extname(file) === '.node' ? this.#loop.lacks(`the addon \`${name}\` of ${basename(from)}`) : file
  }

  #provided(name: string, evaluated: Evaluated): unknown {
    if (this.#replaced.has(bare(name))) return this.#replaced.get(bare(name))
    if (bare(name) !== 'module') return this.#loop.inside.builtin(bare(name))
    const fileOf = (place: string | URL): string =>
      String(place).startsWith('file:') ? fileURLToPath(place) : String(place)
    return { isBuiltin, createRequire: (place: string | URL) => this.#requirer(fileOf(place), evaluated) }
  }
}

const bare = (name: string): string => name.replace(/^node:/, '')
