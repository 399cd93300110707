/**
 * The studio writes one file. A request to save names the version that it replaces, and cannot name a path. The page
 * polls the file, because watchers lose a file that an editor renames.
 */
import { createHash } from 'node:crypto'
import { accessSync, constants, type Stats, statSync } from 'node:fs'
import { hasInvalidBytes, messageOf, reasonOf, SAVE_AS_UTF8 } from '../../base/diagnostics/index.js'
import type { DiskState, SaveRequest } from '../../results/report/html/index.js'
import { decodeScenario, mostBytes } from '../../scenario/index.js'
import { readWhole } from '../library/files/index.js'
import { replaceFile } from '../library/outputs/index.js'
import { embeddedScenarioOf } from './embed-scenario.js'
import { identityOf } from './files.js'

/** The file after a save, the newer file that prevented it, or the reason why it failed. */
export type SaveOutcome = { readonly saved: DiskState } | { readonly newer: DiskState } | { readonly refused: string }

const digestOf = (data: string | Uint8Array): string => createHash('sha256').update(data).digest('hex')

function statsOf(path: string): Stats | null {
  try {
    return statSync(path)
  } catch {
    return null
  }
}

/** Changes when a file is written, replaced, created or deleted. */
function stampOf(path: string): string {
  const found = statsOf(path)
  return found === null ? 'none' : `${found.ino}:${found.size}:${found.mtimeMs}:${found.ctimeMs}`
}

/**
 * The one file that the studio follows and writes. It is read again on every request, because a watcher loses a file
 * that an editor replaces by renaming. All methods are synchronous, so two saves cannot interleave.
 */
export class OpenedFile {
  readonly #path: string
  readonly #shipped: readonly string[]
  #state: DiskState | null = null
  /** The files that the scenario names, each with its stamp when it was read. */
  readonly #named = new Map<string, string>()
  /** What a save keeps of the last readable version, also after the file was deleted. */
  #form: { mark: string; lineEnd: string; stats: Stats | null } = { mark: '', lineEnd: '\n', stats: null }

  /** @param shipped the files of the package, which are never written */
  constructor(path: string, shipped: readonly string[]) {
    this.#path = path
    this.#shipped = shipped
  }

  /** Whether the path leads to a regular file that is not shipped, under any name. */
  isUsersFile(): boolean {
    return statsOf(this.#path)?.isFile() === true && !this.#shipped.map(identityOf).includes(identityOf(this.#path))
  }

  read(): DiskState {
    let bytes: Uint8Array
    try {
      bytes = readWhole(this.#path, mostBytes, stats => {
        this.#form.stats = stats
      })
    } catch (error) {
      const reason = reasonOf(error)
      if (reason === null) throw error
      const version = stampOf(this.#path)
      const problem = version === 'none' ? 'was deleted or moved' : `cannot be read: ${reason}`
      return { version, tag: version, scenario: null, problem: `${this.#path} ${problem}.` }
    }
    const version = digestOf(bytes)
    if (this.#state?.version !== version || [...this.#named].some(([path, stamp]) => stampOf(path) !== stamp))
      this.#state = this.#load(bytes, version)
    return this.#state
  }

  /** Replaces the file, unless it has another version than `base`. */
  save({ base, text }: SaveRequest): SaveOutcome {
    const now = this.read()
    if (now.version !== base) return { newer: now }
    const { mark, lineEnd, stats } = this.#form
    const whole = mark + text.replace(/\r\n?|\n/g, lineEnd)
    const checked = decodeScenario(Buffer.from(whole), 'the text')
    if (!checked.ok) return { refused: messageOf(checked.problem) }
    const found = statsOf(this.#path)
    if (found !== null && !this.isUsersFile()) return { refused: 'the path does not lead to a file of yours' }
    // Renaming would replace a file that may not be written.
    if (found !== null && (found.mode & 0o222) === 0) return { refused: 'the file is read-only' }
    try {
      if (found !== null) accessSync(this.#path, constants.W_OK)
      replaceFile(this.#path, whole, (found ?? stats)?.mode)
    } catch (error) {
      const reason = reasonOf(error)
      if (reason === null) throw error
      return { refused: reason }
    }
    return { saved: this.read() }
  }

  #load(bytes: Uint8Array, version: string): DiskState {
    const file = this.#path
    const decoded = decodeScenario(bytes, file)
    this.#named.clear()
    if (!decoded.ok) return { version, tag: version, scenario: null, problem: `${messageOf(decoded.problem)}.` }
    const { text } = decoded
    // Saving would lose such bytes, also those of comments.
    if (hasInvalidBytes(text))
      return { version, tag: version, scenario: null, problem: `${file} is not valid UTF-8; ${SAVE_AS_UTF8}.` }
    const [lines, windowsLines] = ['\n', '\r\n'].map(end => text.split(end).length - 1)
    this.#form.mark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? '\ufeff' : ''
    if (lines > 0) this.#form.lineEnd = 2 * windowsLines > lines ? '\r\n' : '\n'
    const readNamed = (path: string, limit: number): Uint8Array => {
      this.#named.set(path, stampOf(path))
      return readWhole(path, limit)
    }
    const scenario = embeddedScenarioOf({ file, at: file }, text, readNamed, this.#state?.scenario?.files)
    return { version, tag: digestOf([version, ...this.#named.values()].join()), scenario, problem: '' }
  }
}
