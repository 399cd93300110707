import { Buffer } from 'node:buffer'
import { posix } from 'node:path'
import type { Abortable } from './abort.js'
import { type Disk, disk, type File, FOLDER } from './disk.js'
import { absolute, below, existing, fail, type Path, placed, shownPath } from './file-paths.js'
import { Dirent, Stats, withBigIntegers } from './file-stats.js'
import { assert, EPOCH, kernel, loop, perMachine, perProcess } from './system.js'

// The functions of `node:fs` that are one system call, each in its synchronous form.

/** A path, a descriptor or a `FileHandle`. */
export type Target = Path | number | { readonly fd: number }
export type Data = string | ArrayBufferView

export interface FileOptions extends Abortable {
  readonly encoding?: BufferEncoding | null
  readonly flag?: string | number
  readonly flush?: boolean
  readonly recursive?: boolean
  readonly bigint?: boolean
  readonly force?: boolean
  readonly withFileTypes?: boolean
  readonly throwIfNoEntry?: boolean
}

export type Given = FileOptions | BufferEncoding | null | undefined

export const optionsOf = (given: Given): FileOptions =>
  typeof given === 'string' ? { encoding: given } : (given ?? {})

/** As on Linux. */
export const constants = {
  F_OK: 0,
  X_OK: 1,
  W_OK: 2,
  R_OK: 4,
  COPYFILE_EXCL: 1,
  O_RDONLY: 0,
  O_WRONLY: 1,
  O_RDWR: 2,
  O_CREAT: 64,
  O_EXCL: 128,
  O_TRUNC: 512,
  O_APPEND: 1024,
  O_DSYNC: 4096,
  O_DIRECTORY: 65_536,
  O_SYNC: 1_052_672,
}
const { O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_DSYNC } = constants

function bitsOf(flags: string | number): number {
  if (typeof flags === 'number') return flags
  const bits = { w: O_CREAT | O_TRUNC, a: O_CREAT | O_APPEND, x: O_EXCL, s: O_DSYNC } as Record<string, number>
  return [...flags].reduce(
    (all, letter) => all | bits[letter],
    flags.includes('+') ? O_RDWR : flags[0] === 'r' ? 0 : O_WRONLY,
  )
}

interface Opened {
  readonly path: Path
  /** Null for a folder. */
  readonly file: File | null
  readonly bits: number
  position: number
}

const state = perProcess(() => ({ opened: new Map<number, Opened>(), toldIn: {}, told: 0 }))

/** By path: the last change of a folder's names. It lasts only until a crash. */
const folderTimes = perMachine(() => new Map<string, number>())

/** A counterexample shows so many changes of files in one step, and so many bytes of a write. */
const MOST_TOLD = 6
const MOST_SHOWN_BYTES = 32

function tell(change: string): void {
  const own = state()
  const step = kernel().account()
  own.told = own.toldIn === step ? own.told + 1 : 1
  own.toldIn = step
  if (own.told <= MOST_TOLD + 1) kernel().tell(own.told <= MOST_TOLD ? change : 'changes more')
}

function excerptOf(bytes: Buffer): string {
  const text = bytes.toString('latin1', 0, MOST_SHOWN_BYTES)
  if (/[^\s -~]/.test(text)) return `${bytes.length} bytes`
  return JSON.stringify(bytes.length > MOST_SHOWN_BYTES ? `${text}…` : text)
}

export const fdOf = (target: Target): number | undefined =>
  typeof target === 'number' ? target : (target as { fd?: number } | undefined)?.fd

/** A file as a counterexample names it. */
export const nameOf = (target: Target): string =>
  shownPath(state().opened.get(fdOf(target) ?? -1)?.path ?? fdOf(target) ?? (target as Path))

/** Changes some names at once. A counterexample says `deed` then, and calls that `change` if a crash loses it. */
function rename(names: Parameters<Disk['rename']>[0], deed: string, change: string): void {
  disk().rename(names, change)
  for (const path of Object.keys(names)) folderTimes().set(posix.dirname(path), kernel().date())
  tell(deed)
}

const descriptor = (fd: number, syscall: string): Opened => state().opened.get(fd) ?? fail('EBADF', syscall)

function open(path: Path, flags?: string | number | null): number {
  const bits = bitsOf(flags ?? 'r')
  const id = disk().at(placed(path, 'open'))
  if (id === undefined && !(bits & O_CREAT)) fail('ENOENT', 'open', path)
  if (id !== undefined && bits & O_CREAT && bits & O_EXCL) fail('EEXIST', 'open', path)
  if (id === FOLDER && bits & (O_WRONLY | O_RDWR)) fail('EISDIR', 'open', path)
  const file =
    id === FOLDER ? null : id ? disk().file(id) : disk().create(absolute(path), `the creation of ${shownPath(path)}`)
  if (file) file.opened += 1
  if (id === undefined) {
    folderTimes().set(posix.dirname(absolute(path)), kernel().date())
    tell(`creates ${shownPath(path)}`)
  }
  if (file?.data && bits & O_TRUNC) {
    disk().edit(file, { length: 0 })
    tell(`empties ${shownPath(path)}`)
  } else if (file && bits & O_TRUNC) {
    disk().touch(file, kernel().date())
  }
  let fd = 20
  while (state().opened.has(fd)) fd++
  state().opened.set(fd, { path, file, bits, position: 0 })
  return fd
}

function close(fd: number): void {
  const { file } = descriptor(fd, 'close')
  assert(file === null || file.opened > 0, 'a file counts its descriptors')
  if (file) file.opened -= 1
  state().opened.delete(fd)
}

/** The process ends. */
export function closeFiles(): void {
  for (const fd of [...state().opened.keys()]) close(fd)
}

function fsync(fd: number): void {
  if (fd === 1 || fd === 2) return
  const { file, path } = descriptor(fd, 'fsync')
  if (file) disk().syncFile(file)
  else disk().syncFolder(absolute(path))
  tell(`syncs ${shownPath(path)}`)
}

export function bytesOf(data: Data, encoding?: BufferEncoding | null): Buffer {
  if (typeof data === 'string') return Buffer.from(data, encoding ?? 'utf8')
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength)
  throw new TypeError('The "data" argument must be a string or bytes')
}

/** The part of a buffer that `read` or `write` is given, and the position in the file; -1 for the present one. */
function rangeOf(buffer: ArrayBufferView, rest: readonly unknown[]): [Buffer, number] {
  const { offset, length, position } = (
    rest[0] && typeof rest[0] === 'object' ? rest[0] : { offset: rest[0], length: rest[1], position: rest[2] }
  ) as Record<string, number | undefined>
  return [
    bytesOf(buffer)
      .subarray(offset ?? 0)
      .subarray(0, length ?? undefined),
    Number(position ?? -1),
  ]
}

function write(fd: number, data: Data, ...rest: unknown[]): number {
  // Standard output and error go nowhere.
  if (fd === 1 || fd === 2) return bytesOf(data).length
  const opened = descriptor(fd, 'write')
  const { file, bits } = opened
  if (!file || !(bits & (O_WRONLY | O_RDWR))) fail('EBADF', 'write')
  const [bytes, position] =
    typeof data === 'string' ? [bytesOf(data, rest[1] as BufferEncoding), Number(rest[0] ?? -1)] : rangeOf(data, rest)
  const at = bits & O_APPEND ? file.data.length : position < 0 ? opened.position : position
  if (bytes.length > 0) disk().edit(file, { at, data: bytes.toString('latin1') })
  tell(`writes ${excerptOf(bytes)} to ${shownPath(opened.path)}${at > 0 ? ` at ${at}` : ''}`)
  if (position < 0) opened.position = at + bytes.length
  if (bits & O_DSYNC) fsync(fd)
  return bytes.length
}

function read(fd: number, buffer: ArrayBufferView, ...rest: unknown[]): number {
  const opened = descriptor(fd, 'read')
  if (opened.bits & O_WRONLY) fail('EBADF', 'read')
  const [bytes, position] = rangeOf(buffer, rest)
  const at = position < 0 ? opened.position : position
  const count = bytes.write((opened.file ?? fail('EISDIR', 'read')).data.slice(at, at + bytes.length), 'latin1')
  if (position < 0) opened.position += count
  return count
}

function ftruncate(fd: number, length = 0): void {
  const { file, bits } = descriptor(fd, 'ftruncate')
  disk().edit(file && bits & (O_WRONLY | O_RDWR) ? file : fail('EINVAL', 'ftruncate'), { length })
  tell(`cuts ${nameOf(fd)} to ${length} bytes`)
}

function statsOf(file: File | null, path: Path, options: FileOptions = {}): Stats {
  const time = folderTimes().get(absolute(path)) ?? 0
  const times = file ?? { born: time, modified: time, changed: time }
  const stats = new Stats(file, absolute(path), times, file ? disk().linksTo(file) : 2)
  return options?.bigint ? withBigIntegers(stats) : stats
}

function stat(path: Path, options: FileOptions = {}): Stats | undefined {
  if (options.throwIfNoEntry === false && !exists(path)) return undefined
  const id = existing(path, 'stat')
  return statsOf(id === FOLDER ? null : disk().file(id), path, options)
}

export const exists = (path: Path): boolean => disk().at(absolute(path)) !== undefined

/** With `recursive`, it returns the first folder that it has made. */
function mkdir(path: Path, options?: FileOptions): string | undefined {
  if (options?.recursive && disk().at(absolute(path)) === FOLDER) return undefined
  const first = options?.recursive ? (mkdir(posix.dirname(absolute(path)), options) ?? absolute(path)) : undefined
  if (exists(path)) fail('EEXIST', 'mkdir', path)
  rename({ [placed(path, 'mkdir')]: FOLDER }, `creates ${shownPath(path)}`, `the creation of ${shownPath(path)}`)
  folderTimes().set(absolute(path), kernel().date())
  return first
}

function readdir(path: Path, given?: Given): unknown[] {
  const { withFileTypes, recursive, encoding } = optionsOf(given)
  if (existing(path, 'scandir') !== FOLDER) fail('ENOTDIR', 'scandir', path)
  const folder = absolute(path)
  return (recursive ? below(folder).sort() : disk().entriesOf(folder)).map(entry => {
    const name = posix.relative(folder, entry)
    if (!withFileTypes) return String(encoding) === 'buffer' ? Buffer.from(name) : name
    return new Dirent(posix.basename(name), posix.join(String(path), posix.dirname(name)), disk().at(entry) === FOLDER)
  })
}

const remove = (path: Path): void =>
  rename({ [absolute(path)]: null }, `removes ${shownPath(path)}`, `the removal of ${shownPath(path)}`)

function move(from: Path, to: Path): void {
  const isFolder = existing(from, 'rename') === FOLDER
  const source = absolute(from)
  const target = placed(to, 'rename')
  if (source === target) return
  if (exists(to) && isFolder !== (disk().at(target) === FOLDER)) fail(isFolder ? 'ENOTDIR' : 'EISDIR', 'rename', from)
  if (isFolder && disk().entriesOf(target).length > 0) fail('ENOTEMPTY', 'rename', from)
  const moved = [source, ...(isFolder ? below(source) : [])].flatMap(path => [
    [path, null],
    [target + path.slice(source.length), disk().at(path)],
  ])
  const both = `${shownPath(from)} to ${shownPath(to)}`
  rename(Object.fromEntries(moved), `renames ${both}`, `the renaming of ${both}`)
}

function setTimes(file: File | null, path: Path, modified: Date | number | string): void {
  const time = (typeof modified === 'object' ? modified.getTime() : 1000 * Number(modified)) - EPOCH
  if (file === null) folderTimes().set(absolute(path), time)
  else disk().touch(file, time)
}

function utimes(path: Path, _accessed: unknown, modified: Date | number): void {
  const id = existing(path, 'utime')
  setTimes(id === FOLDER ? null : disk().file(id), path, modified)
}

/** Owners and modes are not kept, but a change of them moves the ctime. */
const changingAccess =
  (syscall: string) =>
  (target: Path | number): void => {
    const id = typeof target === 'number' ? descriptor(target, syscall).file?.id : existing(target, syscall)
    if (id) disk().touch(disk().file(id))
    loop.omit(`\`fs.${syscall}\` had no effect, because owners and modes are not simulated`)
  }

export const calls = {
  open,
  close,
  read,
  write,
  writev: (fd: number, buffers: ArrayBufferView[], position?: number) =>
    write(fd, Buffer.concat(buffers.map(buffer => bytesOf(buffer))), { position }),
  fsync,
  fdatasync: fsync,
  ftruncate,
  fstat(fd: number, options?: FileOptions): Stats {
    const { file, path } = descriptor(fd, 'fstat')
    return statsOf(file, path, options)
  },
  stat,
  lstat: stat,
  utimes,
  futimes(fd: number, _accessed: unknown, modified: Date | number): void {
    const { file, path } = descriptor(fd, 'futime')
    setTimes(file, path, modified)
  },
  access: (path: Path) => void existing(path, 'access'),
  chmod: changingAccess('chmod'),
  fchmod: changingAccess('fchmod'),
  chown: changingAccess('chown'),
  fchown: changingAccess('fchown'),
  realpath(path: Path): string {
    existing(path, 'realpath')
    return absolute(path)
  },
  mkdir,
  mkdtemp(prefix: string): string {
    const path = prefix + kernel().unique().toString(36).slice(2, 8)
    mkdir(path)
    return path
  },
  readdir,
  rename: move,
  link(from: Path, to: Path): void {
    const id = existing(from, 'link')
    if (exists(to)) fail('EEXIST', 'link', from)
    rename(
      { [placed(to, 'link')]: id },
      `links ${shownPath(from)} as ${shownPath(to)}`,
      `the creation of ${shownPath(to)}`,
    )
  },
  unlink: (path: Path) => (existing(path, 'unlink') === FOLDER ? fail('EISDIR', 'unlink', path) : remove(path)),
  rmdir(path: Path): void {
    if (existing(path, 'rmdir') !== FOLDER) fail('ENOTDIR', 'rmdir', path)
    if (disk().entriesOf(absolute(path)).length > 0) fail('ENOTEMPTY', 'rmdir', path)
    remove(path)
  },
}
