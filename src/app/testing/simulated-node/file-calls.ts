import { Buffer } from 'node:buffer'
import { posix } from 'node:path'
import { disk, type File, FOLDER } from './disk.js'
import { HOME } from './process.js'
import { coded, EPOCH, kernel, loop, perProcess } from './system.js'

// The calls of `node:fs`, each in its synchronous form.

export type Path = string | URL | Buffer
/** A path, a descriptor or a `FileHandle`. */
export type Target = Path | number | { readonly fd: number }
type Data = string | ArrayBufferView

export interface FileOptions {
  readonly encoding?: BufferEncoding | null
  readonly flag?: string | number
  readonly flush?: boolean
  readonly recursive?: boolean
  readonly force?: boolean
  readonly withFileTypes?: boolean
  readonly throwIfNoEntry?: boolean
}

type Given = FileOptions | BufferEncoding | null | undefined

export const optionsOf = (given: Given): FileOptions =>
  typeof given === 'string' ? { encoding: given } : (given ?? {})

/** As on Linux. */
export const constants = {
  ...{ F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4, COPYFILE_EXCL: 1, O_RDONLY: 0, O_WRONLY: 1, O_RDWR: 2, O_CREAT: 64 },
  ...{ O_EXCL: 128, O_TRUNC: 512, O_APPEND: 1024, O_DSYNC: 4096, O_DIRECTORY: 65_536, O_SYNC: 1_052_672 },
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

const REASONS = {
  ENOENT: 'no such file or directory',
  EEXIST: 'file already exists',
  EISDIR: 'illegal operation on a directory',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
  EBADF: 'bad file descriptor',
  EINVAL: 'invalid argument',
}

function fail(code: keyof typeof REASONS, syscall: string, path?: Path): never {
  throw coded(code, `${code}: ${REASONS[code]}, ${syscall}${path === undefined ? '' : ` '${path}'`}`, { syscall, path })
}

interface Opened {
  readonly path: Path
  /** Null for a folder. */
  readonly file: File | null
  readonly bits: number
  position: number
}

/** The times of folders, by path, last only until a crash. */
const state = perProcess(() => ({
  opened: new Map<number, Opened>(),
  times: new Map<string, number>(),
  hasSynced: false,
}))

const fdOf = (target: Target): number | undefined =>
  typeof target === 'number' ? target : (target as { fd?: number }).fd

/** The path under which the program knows a file. */
export const nameOf = (target: Target): string =>
  String(state().opened.get(fdOf(target) ?? -1)?.path ?? fdOf(target) ?? target)

/** Whether a call has synced since the last question. */
export function takeSync(): boolean {
  const { hasSynced } = state()
  state().hasSynced = false
  return hasSynced
}

const absolute = (path: Path): string =>
  posix.resolve(HOME, path instanceof URL ? decodeURIComponent(path.pathname) : path.toString())

/** The absolute path, in a folder that exists. */
function placed(path: Path, syscall: string): string {
  const parent = disk().at(posix.dirname(absolute(path)))
  return parent === FOLDER ? absolute(path) : fail(parent === undefined ? 'ENOENT' : 'ENOTDIR', syscall, path)
}

const existing = (path: Path, syscall: string): number =>
  disk().at(placed(path, syscall)) ?? fail('ENOENT', syscall, path)

const below = (folder: string): string[] =>
  Object.keys(disk().names).filter(path => path.startsWith(folder.replace(/\/?$/, '/')))

const descriptor = (fd: number, syscall: string): Opened => state().opened.get(fd) ?? fail('EBADF', syscall)

function open(path: Path, flags?: string | number | null): number {
  const bits = bitsOf(flags ?? 'r')
  const id = disk().at(placed(path, 'open'))
  if (id === undefined && !(bits & O_CREAT)) fail('ENOENT', 'open', path)
  if (id !== undefined && bits & O_CREAT && bits & O_EXCL) fail('EEXIST', 'open', path)
  if (id === FOLDER && bits & (O_WRONLY | O_RDWR)) fail('EISDIR', 'open', path)
  const file =
    id === FOLDER ? null : id ? disk().file(id) : disk().create(absolute(path), `the creation of \`${path}\``)
  if (file) file.opened += 1
  if (file?.data && bits & O_TRUNC) disk().edit(file, { length: 0 })
  let fd = 20
  while (state().opened.has(fd)) fd++
  state().opened.set(fd, { path, file, bits, position: 0 })
  return fd
}

function close(fd: number): void {
  const { file } = descriptor(fd, 'close')
  if (file) file.opened -= 1
  state().opened.delete(fd)
}

function using<T>(target: Target, flags: string | number, work: (fd: number) => T): T {
  const given = fdOf(target)
  const fd = given ?? open(target as Path, flags)
  try {
    return work(fd)
  } finally {
    if (given === undefined) close(fd)
  }
}

function fsync(fd: number): void {
  const { file, path } = descriptor(fd, 'fsync')
  if (file) disk().syncFile(file)
  else disk().syncFolder(absolute(path))
  state().hasSynced = true
}

const bytesOf = (data: Data, encoding?: BufferEncoding | null): Buffer =>
  typeof data === 'string'
    ? Buffer.from(data, encoding ?? 'utf8')
    : Buffer.from(data.buffer, data.byteOffset, data.byteLength)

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

function readFile(target: Target, given?: Given): string | Buffer {
  const { encoding, flag = 'r' } = optionsOf(given)
  const code = fdOf(target) === undefined ? loop.code(absolute(target as Path)) : null
  const bytes =
    code ??
    using(target, flag, fd => {
      const all = Buffer.alloc(descriptor(fd, 'read').file?.data.length ?? 0)
      return all.subarray(0, read(fd, all))
    })
  return encoding ? bytes.toString(encoding) : bytes
}

const writing =
  (usual: string) =>
  (target: Target, data: Data, given?: Given): void => {
    const { encoding, flag = usual, flush } = optionsOf(given)
    const bytes = bytesOf(data, encoding)
    using(target, flag, fd => {
      write(fd, bytes)
      if (flush) fsync(fd)
    })
  }

function ftruncate(fd: number, length = 0): void {
  const { file, bits } = descriptor(fd, 'ftruncate')
  disk().edit(file && bits & (O_WRONLY | O_RDWR) ? file : fail('EINVAL', 'ftruncate'), { length })
}

const kindOf = (isFolder: boolean): object => ({
  isFile: () => !isFolder,
  isDirectory: () => isFolder,
  isSymbolicLink: () => false,
})

function statsOf(file: File | null, path: Path): object {
  const time = EPOCH + Math.floor(file?.modified ?? state().times.get(absolute(path)) ?? 0)
  const times = ['atime', 'mtime', 'ctime', 'birthtime'].flatMap(name => [
    [name, new Date(time)],
    [`${name}Ms`, time],
  ])
  const sizes = file ? { size: file.data.length, ino: file.id, mode: 0o100644 } : { size: 4096, ino: 0, mode: 0o40755 }
  return { ...kindOf(file === null), ...sizes, ...Object.fromEntries(times) }
}

function stat(path: Path, { throwIfNoEntry = true }: FileOptions = {}): object | undefined {
  if (!throwIfNoEntry && !exists(path)) return undefined
  return statsOf(disk().file(existing(path, 'stat')) ?? null, path)
}

export const exists = (path: Path): boolean => disk().at(absolute(path)) !== undefined

function mkdir(path: Path, options?: FileOptions): void {
  if (options?.recursive && disk().at(absolute(path)) === FOLDER) return
  if (options?.recursive) mkdir(posix.dirname(absolute(path)), options)
  if (exists(path)) fail('EEXIST', 'mkdir', path)
  disk().rename({ [placed(path, 'mkdir')]: FOLDER }, `the creation of \`${path}\``)
  state().times.set(absolute(path), kernel().date())
}

function readdir(path: Path, given?: Given): unknown[] {
  const { withFileTypes, recursive } = optionsOf(given)
  if (existing(path, 'scandir') !== FOLDER) fail('ENOTDIR', 'scandir', path)
  const folder = absolute(path)
  const entries = below(folder).filter(entry => recursive || posix.dirname(entry) === folder)
  return entries.sort().map(entry => {
    const name = posix.relative(folder, entry)
    const parentPath = posix.join(String(path), posix.dirname(name))
    return withFileTypes ? { name: posix.basename(name), parentPath, ...kindOf(disk().at(entry) === FOLDER) } : name
  })
}

const remove = (path: Path): void =>
  disk().rename(
    Object.fromEntries([absolute(path), ...below(absolute(path))].map(one => [one, null])),
    `the removal of \`${path}\``,
  )

function rename(from: Path, to: Path): void {
  const isFolder = existing(from, 'rename') === FOLDER
  const [source, target] = [absolute(from), placed(to, 'rename')]
  if (source === target) return
  if (exists(to) && isFolder !== (disk().at(target) === FOLDER)) fail(isFolder ? 'ENOTDIR' : 'EISDIR', 'rename', from)
  if (below(target).length > 0) fail('ENOTEMPTY', 'rename', from)
  const moved = [source, ...below(source)].flatMap(path => [
    [path, null],
    [target + path.slice(source.length), disk().at(path)],
  ])
  disk().rename(Object.fromEntries(moved), `the renaming of \`${from}\` to \`${to}\``)
}

function utimes(path: Path, _accessed: unknown, modified: Date | number): void {
  const id = existing(path, 'utime')
  const time = (typeof modified === 'object' ? modified.getTime() : 1000 * modified) - EPOCH
  if (id === FOLDER) state().times.set(absolute(path), time)
  else disk().file(id).modified = time
}

/** Owners and modes are not kept. */
const ignored = (syscall: string) => (path: Path) => void existing(path, syscall)

export const calls = {
  open,
  close,
  read,
  write,
  writev: (fd: number, buffers: ArrayBufferView[], position?: number) =>
    write(fd, Buffer.concat(buffers.map(one => bytesOf(one))), { position }),
  fsync,
  fdatasync: fsync,
  ftruncate,
  fstat: (fd: number) => statsOf(descriptor(fd, 'fstat').file, nameOf(fd)),
  readFile,
  writeFile: writing('w'),
  appendFile: writing('a'),
  truncate: (path: Path, length?: number) => using(path, 'r+', fd => ftruncate(fd, length)),
  copyFile: (from: Path, to: Path, mode = 0) =>
    writing(mode & constants.COPYFILE_EXCL ? 'wx' : 'w')(to, readFile(from)),
  stat,
  lstat: stat,
  utimes,
  access: ignored('access'),
  chmod: ignored('chmod'),
  chown: ignored('chown'),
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
  rename,
  link(from: Path, to: Path): void {
    const id = existing(from, 'link')
    if (exists(to)) fail('EEXIST', 'link', from)
    disk().rename({ [placed(to, 'link')]: id }, `the creation of \`${to}\``)
  },
  unlink: (path: Path) => (existing(path, 'unlink') === FOLDER ? fail('EISDIR', 'unlink', path) : remove(path)),
  rmdir(path: Path): void {
    if (existing(path, 'rmdir') !== FOLDER) fail('ENOTDIR', 'rmdir', path)
    if (below(absolute(path)).length > 0) fail('ENOTEMPTY', 'rmdir', path)
    remove(path)
  },
  rm(path: Path, { force, recursive }: FileOptions = {}): void {
    if (force && !exists(path)) return
    if (existing(path, 'lstat') === FOLDER && !recursive) throw coded('ERR_FS_EISDIR', `Path is a directory: ${path}`)
    remove(path)
  },
}
