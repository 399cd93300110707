import { chmodSync, chownSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { linkedFrom } from './linked-from.js'

/**
 * Writes a file that replaces the old one only when it is complete, so a full disk or an early stop leaves the old
 * file, or none.
 *
 * @param mode the permissions; by default those of the old file
 *
 * @throws the error of the operating system
 */
export function replaceFile(path: string, content: string | Buffer, mode?: number): void {
  const old = statSync(path, { throwIfNoEntry: false })
  // A file must not take the place of a device or a pipe.
  if (old?.isFile() === false) return writeUnlessUnread(path, content)
  const target = linkedFrom(path)
  const temporary = join(dirname(target), `.nines-${crypto.randomUUID()}`)
  const permissions = mode ?? old?.mode
  try {
    // A disk that fills up takes a part of the bytes without an error. `writeFileSync` goes on, and so gets the error.
    writeFileSync(temporary, content, { flag: 'wx', mode: permissions, flush: true })
    if (old !== undefined) ifPermitted(() => chownSync(temporary, old.uid, old.gid))
    // The umask has applied to the new file.
    if (permissions !== undefined) ifPermitted(() => chmodSync(temporary, permissions))
    renameSync(temporary, target)
  } finally {
    rmSync(temporary, { force: true })
  }
}

/** Only root may give a file away, and some file systems have neither owners nor permissions. */
function ifPermitted(change: () => void): void {
  try {
    change()
  } catch (error) {
    if (!['EPERM', 'EINVAL', 'ENOSYS', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code!)) throw error
  }
}

/** The reader of a pipe may leave early, as that of standard output may. */
export function writeUnlessUnread(file: string | number, content: string | Buffer): void {
  try {
    writeFileSync(file, content)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error
  }
}
