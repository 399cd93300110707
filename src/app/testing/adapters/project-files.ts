import { readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, posix } from 'node:path'
import { fileFor } from '../../../base/modules/index.js'
import { byText } from '../../../base/numerics/index.js'
import { toHostPath, toSimulatedPath } from '../simulated-node/host-paths.js'
import type { RealFiles } from '../simulated-node/system.js'
import { packageOf } from './resolve.js'

const WORKING_FOLDER = '/app'

const projectOf = (file: string): string => posix.resolve(toSimulatedPath(packageOf(file)?.folder ?? dirname(file)))

const foldersAbove = (path: string): string[] =>
  posix.dirname(path) === path ? [] : [posix.dirname(path), ...foldersAbove(posix.dirname(path))]

/**
 * The real files with which every simulated disk begins: those of the packages whose code is loaded. The working folder
 * shows the package of the entry. Each file is read once, so that all runs see the same, and none is ever written.
 * A `file` is named as on the host, and a `path` as the program sees it.
 */
export class ProjectFiles implements RealFiles {
  readonly #project: string
  readonly #packages = new Set<string>()
  /** These exist even where their contents are hidden. */
  readonly #folders = new Set([WORKING_FOLDER, '/tmp'])
  readonly #kinds = new Map<string, ReturnType<RealFiles['kindOf']>>()
  readonly #contents = new Map<string, string>()
  readonly #listings = new Map<string, readonly string[]>()

  constructor(entry: string) {
    this.#project = projectOf(entry)
    this.addPackageOf(entry)
  }

  addPackageOf(file: string): void {
    this.#packages.add(projectOf(file))
    for (const folder of foldersAbove(toSimulatedPath(file))) this.#folders.add(folder)
  }

  kindOf(path: string): 'file' | 'folder' | undefined {
    if (this.#folders.has(path)) return 'folder'
    const real = this.#realPathOf(path)
    if (real === null) return undefined
    if (!this.#kinds.has(real)) this.#kinds.set(real, kindOnDisk(real))
    return this.#kinds.get(real)
  }

  read(path: string): string {
    if (!this.#contents.has(path)) this.#contents.set(path, readFileSync(this.#realPathOf(path)!, 'latin1'))
    return this.#contents.get(path)!
  }

  /** Programs take all that they find in the working folder for their data, so it lists no real files. */
  list(path: string): readonly string[] {
    const real = this.#realPathOf(path)
    if (real === null || path === WORKING_FOLDER || kindOnDisk(real) !== 'folder') return []
    // A search saves its counterexample while it is still running.
    const isKept = (name: string): boolean => !name.endsWith('.story.yaml')
    if (!this.#listings.has(real)) this.#listings.set(real, readdirSync(real).filter(isKept).sort(byText))
    return this.#listings.get(real)!
  }

  /** Where the host has the module at an absolute path. It may belong to a package that is not yet loaded. */
  locateModule(path: string): string {
    const file = toHostPath(path)
    return fileFor(file) === undefined ? (this.#realPathOf(path) ?? file) : file
  }

  #realPathOf(path: string): string | null {
    if ([path, ...foldersAbove(path)].some(folder => this.#packages.has(folder))) return toHostPath(path)
    const isInWorkingFolder = path === WORKING_FOLDER || path.startsWith(`${WORKING_FOLDER}/`)
    return isInWorkingFolder ? toHostPath(posix.join(this.#project, path.slice(WORKING_FOLDER.length))) : null
  }
}

/** A pipe or a device could block, so it does not exist. */
function kindOnDisk(path: string): 'file' | 'folder' | undefined {
  try {
    const stats = statSync(path)
    return stats.isFile() ? 'file' : stats.isDirectory() ? 'folder' : undefined
  } catch {
    return undefined
  }
}
