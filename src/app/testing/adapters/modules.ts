import { builtinModules, isBuiltin } from 'node:module'
import { basename, extname, posix } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { isTypeScript } from '../../../base/modules/index.js'
import { allowLoading } from '../../../check/protocols/index.js'
import { toSimulatedPath } from '../simulated-node/host-paths.js'
import { type Compiled, compile } from './compile.js'
import { setUpError, uncaughtError } from './errors.js'
import type { EventLoop } from './event-loop.js'
import type { ProjectFiles } from './project-files.js'
import { resolveFile } from './resolve.js'

interface Module {
  exports: unknown
  /** While it waits for a top-level `await`, its own or that of an import: the end of its evaluation. */
  pending?: Promise<void>
}

/** The modules that one process has evaluated, by file. */
export type Evaluated = Map<string, Module>

/** Loads modules into the context of an event loop. A file is read and compiled once, however often it is evaluated. */
export class Modules {
  readonly #loop: EventLoop
  readonly #files: ProjectFiles
  readonly #waits = new Map<string, boolean>()
  readonly #replaced: ReadonlyMap<string, unknown>
  readonly #compiled = new Map<string, Compiled>()
  /** The same for modules that wait, compiled so that they wait for their imports too. */
  readonly #waiting = new Map<string, Compiled>()
  readonly #resolved = new Map<string, string>()

  constructor(loop: EventLoop, files: ProjectFiles, replace: Readonly<Record<string, unknown>>) {
    this.#loop = loop
    this.#files = files
    this.#replaced = new Map(Object.entries(replace).map(([name, value]) => [bare(name), value]))
  }

  /** Gives the exports of a file to `use`: at once, or when all top-level `await`s have ended. */
  loadEntry(file: string, evaluated: Evaluated, use: (exported: unknown) => void): void {
    const { inside } = this.#loop
    const pending = this.#begin(file, evaluated, [])
    const finish = (): void => use(this.#load(file, evaluated))
    if (pending === undefined) finish()
    else
      inside.settled(inside.inOrder([() => pending, finish]), undefined, error => this.#loop.fail(uncaughtError(error)))
  }

  #load(file: string, evaluated: Evaluated): unknown {
    const known = evaluated.get(file)
    if (known) return known.exports
    const module = this.#register(file, evaluated)
    try {
      const done = this.#evaluate(file, this.#compile(file), evaluated, [])
      if (this.#compile(file).awaits && !this.#loop.finish(done as object))
        throw setUpError(new Error(`${file} waits at its top level, so \`require\` cannot load it; use \`import\``))
    } catch (error) {
      evaluated.delete(file)
      this.#loop.failedToLoad(error)
      throw error
    }
    return module.exports
  }

  /** Begins to evaluate a module that waits, itself or for an import. Returns undefined if there is nothing to wait for. */
  #begin(file: string, evaluated: Evaluated, importers: readonly string[]): Promise<void> | undefined {
    if (importers.includes(file)) return undefined
    if (evaluated.has(file) || !this.#mustWait(file)) return evaluated.get(file)?.pending
    if (!this.#waiting.has(file)) {
      this.#waiting.set(
        file,
        asSetUp(() => compile(file, this.#loop.context, true)),
      )
    }
    const module = this.#register(file, evaluated)
    const done = this.#evaluate(file, this.#waiting.get(file)!, evaluated, [...importers, file])
    module.pending = this.#loop.inside.inOrder([() => done, () => (module.pending = undefined)])
    return module.pending
  }

  #mustWait(file: string, visited = new Set<string>()): boolean {
    if (this.#waits.has(file) || visited.has(file)) return this.#waits.get(file) ?? false
    const isFirst = visited.size === 0
    visited.add(file)
    const waits = this.#compile(file).awaits || this.#importsOf(file).some(other => this.#mustWait(other, visited))
    // Within a circle of imports, only the first file has seen all the others.
    if (waits || isFirst) this.#waits.set(file, waits)
    return waits
  }

  /** An import that cannot be found is left out here. Its error comes when the module is evaluated. */
  #importsOf(file: string): string[] {
    return this.#compile(file).imports.flatMap(name => {
      try {
        return this.#fileOf(name, file, true) ?? []
      } catch {
        return []
      }
    })
  }

  #compile(file: string): Compiled {
    if (!this.#compiled.has(file)) {
      this.#compiled.set(
        file,
        asSetUp(() => compile(file, this.#loop.context)),
      )
      this.#files.addPackageOf(file)
    }
    return this.#compiled.get(file)!
  }

  #register(file: string, evaluated: Evaluated): Module {
    const filename = toSimulatedPath(file)
    const module = { exports: new this.#loop.inside.realm.Object(), id: filename, filename, paths: [], children: [] }
    evaluated.set(file, module)
    return module
  }

  /** Runs the code of a file. Returns a promise if it has a top-level `await`. */
  #evaluate(file: string, { body }: Compiled, evaluated: Evaluated, importers: readonly string[]): unknown {
    allowLoading()
    const module = evaluated.get(file)!
    const require = this.#requirer(file, evaluated)
    const filename = toSimulatedPath(file)
    const meta = {
      get url() {
        return toSimulatedUrl(file)
      },
      filename,
      dirname: posix.dirname(filename),
      resolve: (name: string) => toSimulatedUrl(resolveFile(this.#onHost(name), file, true)),
    }
    const imports = (name: string): unknown => this.#import(name, file, evaluated)
    const begin = (name: string, chain = importers): unknown => {
      const imported = this.#fileOf(name, file, true)
      return imported && this.#begin(imported, evaluated, chain)
    }
    const later = (asNamespace: (exported: unknown) => unknown, name: string | URL): Promise<unknown> =>
      this.#loop.inside.inOrder([() => null, () => begin(String(name), []), () => asNamespace(imports(String(name)))])
    const { exports } = Object.assign(module, { require })
    this.#loop.loading.push(file)
    try {
      const importer = Object.assign(imports, { begin, later })
      return body.call(exports, exports, require, module, filename, meta.dirname, importer, exports, meta)
    } finally {
      this.#loop.loading.pop()
    }
  }

  #requirer(from: string, evaluated: Evaluated): (name: string) => unknown {
    const require = (name: string): unknown => {
      const file = this.#fileOf(name, from, false)
      return file === null ? this.#provided(name, evaluated) : this.#load(file, evaluated)
    }
    const resolve = (name: string): string => toSimulatedPath(this.#fileOf(name, from, false) ?? name)
    return Object.assign(require, { resolve, cache: {} })
  }

  /** The namespace of a module. That of CommonJS has the exports as its `default`. */
  #import(name: string, from: string, evaluated: Evaluated): unknown {
    const file = this.#fileOf(name, from, true)
    const exported = file === null ? this.#provided(name, evaluated) : this.#load(file, evaluated)
    if (file !== null && this.#compiled.get(file)!.hasExports) return exported
    const parts = Object(exported)
    // TypeScript that is compiled to CommonJS trusts this mark, and Node does not.
    if (parts.__esModule && isTypeScript(from) && !this.#compiled.get(from)!.isModule) return exported
    const namespace = Object.create(parts, { __esModule: { value: true }, default: { value: exported } })
    for (const key of Object.keys(parts)) {
      if (!Object.hasOwn(namespace, key))
        Object.defineProperty(namespace, key, { get: () => parts[key], enumerable: true })
    }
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
    if (!this.#resolved.has(key)) {
      this.#resolved.set(
        key,
        asSetUp(() => resolveFile(this.#onHost(name), from, isImport)),
      )
    }
    const file = this.#resolved.get(key)!
    return extname(file) === '.node' ? this.#loop.lacks(`the addon \`${name}\` of ${basename(from)}`) : file
  }

  /** Translates an absolute path or a URL of the program. Other names of modules stay. */
  #onHost(name: string): string {
    const path = name.startsWith('file:') ? fileURLToPath(name, { windows: false }) : name
    return path.startsWith('/') ? this.#files.locateModule(path) : path
  }

  #provided(name: string, evaluated: Evaluated): unknown {
    if (this.#replaced.has(bare(name))) return this.#replaced.get(bare(name))
    if (bare(name) !== 'module') return this.#loop.inside.builtin(bare(name))
    const createRequire = (place: string | URL): unknown => this.#requirer(this.#onHost(String(place)), evaluated)
    return this.#loop.inside.absent('module', { isBuiltin, builtinModules, createRequire })
  }
}

/** A program with a file that cannot be found or compiled cannot be checked. */
function asSetUp<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw setUpError(error as Error)
  }
}

const toSimulatedUrl = (file: string): string => pathToFileURL(toSimulatedPath(file), { windows: false }).href

const bare = (name: string): string => name.replace(/^node:/, '')
