import { readFileSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import { dirname, extname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { compileFunction } from 'node:vm'
import type { EventLoop } from './event-loop.js'

/** The modules that one process has evaluated, by file. */
export type Evaluated = Map<string, { exports: unknown }>

interface Compiled {
  readonly evaluate: (module: { exports: unknown }, require: (name: string) => unknown) => void
  readonly outside: NodeJS.Require
  readonly resolved: Map<string, string>
}

/** Modules of Node that do no input or output. */
const PURE = new Set([
  'assert',
  'assert/strict',
  'buffer',
  'events',
  'path',
  'querystring',
  'string_decoder',
  'url',
  'util',
])

/** Loads CommonJS into the context of an event loop. A file is read and compiled once, however often it is evaluated. */
export class Modules {
  readonly #loop: EventLoop
  readonly #replaced: ReadonlyMap<string, unknown>
  readonly #compiled = new Map<string, Compiled>()

  constructor(loop: EventLoop, replace: Readonly<Record<string, unknown>>) {
    this.#loop = loop
    const entries = [...Object.entries(loop.inside.builtins), ...Object.entries(replace)]
    this.#replaced = new Map(entries.map(([name, value]) => [bare(name), value]))
  }

  load(file: string, evaluated: Evaluated): unknown {
    const known = evaluated.get(file)
    if (known) return known.exports
    const compiled = this.#compiled.get(file) ?? this.#compile(file)
    const module = { exports: this.#loop.inside.parse('{}') }
    evaluated.set(file, module)
    try {
      compiled.evaluate(module, name => this.#require(name, file, evaluated))
    } catch (error) {
      evaluated.delete(file)
      throw error
    }
    return module.exports
  }

  #require(name: string, from: string, evaluated: Evaluated): unknown {
    const { outside, resolved } = this.#compiled.get(from)!
    if (this.#replaced.has(bare(name))) {
      const value = this.#replaced.get(bare(name))
      return value instanceof URL ? this.load(fileURLToPath(value), evaluated) : value
    }
    if (PURE.has(bare(name))) return outside(name)
    if (!resolved.has(name)) resolved.set(name, outside.resolve(name))
    const file = resolved.get(name)!
    if (isBuiltin(name) || extname(file) === '.node') {
      throw new Error(`${from} requires \`${name}\`, which is not simulated; give a substitute in \`replace\``)
    }
    return this.load(file, evaluated)
  }

  #compile(file: string): Compiled {
    const text = readFileSync(file, 'utf8')
    const source = extname(file) === '.json' ? `module.exports = JSON.parse(${JSON.stringify(text)})` : text
    const body = this.#parse(source, file)
    const compiled: Compiled = {
      evaluate: (module, require) => body.call(module.exports, module.exports, require, module, file, dirname(file)),
      outside: createRequire(file),
      resolved: new Map(),
    }
    this.#compiled.set(file, compiled)
    return compiled
  }

  #parse(source: string, filename: string): ReturnType<typeof compileFunction> {
    const names = ['exports', 'require', 'module', '__filename', '__dirname']
    try {
      return compileFunction(source, names, { filename, parsingContext: this.#loop.context })
    } catch (error) {
      // The stack of a syntax error begins with its file and line.
      const { message, stack = filename } = error as Error
      throw new SyntaxError(`${stack.split('\n')[0]}: ${message}; the file must be valid CommonJS`)
    }
  }
}

const bare = (name: string): string => name.replace(/^node:/, '')
