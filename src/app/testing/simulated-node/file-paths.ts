import type { Buffer } from 'node:buffer'
import { posix } from 'node:path'
import { disk, type FileId, FOLDER } from './disk.js'
import { toSimulatedPath } from './host-paths.js'
import { HOME } from './process.js'
import { coded } from './system.js'

export type Path = string | URL | Buffer

const REASONS = {
  ENOENT: 'no such file or directory',
  EEXIST: 'file already exists',
  EISDIR: 'illegal operation on a directory',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
  EBADF: 'bad file descriptor',
  EINVAL: 'invalid argument',
}

export function fail(code: keyof typeof REASONS, syscall: string, path?: Path): never {
  throw coded(code, `${code}: ${REASONS[code]}, ${syscall}${path === undefined ? '' : ` '${path}'`}`, { syscall, path })
}

/** The binding runs on the host, and may hand one of its paths to the program. */
export const absolute = (path: Path): string =>
  posix.resolve(HOME, path instanceof URL ? decodeURIComponent(path.pathname) : toSimulatedPath(path.toString()))

/** The absolute path, in a folder that exists. */
export function placed(path: Path, syscall: string): string {
  const parent = disk().at(posix.dirname(absolute(path)))
  return parent === FOLDER ? absolute(path) : fail(parent === undefined ? 'ENOENT' : 'ENOTDIR', syscall, path)
}

export const existing = (path: Path, syscall: string): FileId =>
  disk().at(placed(path, syscall)) ?? fail('ENOENT', syscall, path)

/** All paths within a folder. */
export const below = (folder: string): string[] =>
  disk()
    .entriesOf(folder)
    .flatMap(entry => [entry, ...below(entry)])

/** A path in a counterexample. An absolute one depends on the place of the project, and is long. */
export const shownPath = (path: Path | number): string =>
  `\`${toSimulatedPath(String(path)).replace(/^(file:)?\/.*\//, '')}\``
