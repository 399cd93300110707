import { statSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type writeFileAtomic from 'write-file-atomic'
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
  // Most commands write no file, and should not wait for the package.
  const { sync } = createRequire(import.meta.url)('write-file-atomic') as typeof writeFileAtomic
  // A file must not take the place of a device or a pipe.
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === false) writeUnlessUnread(path, content)
  else sync(linkedFrom(path), content, { mode })
}

/** The reader of a pipe may leave early, as that of standard output may. */
export function writeUnlessUnread(file: string | number, content: string | Buffer): void {
  try {
    writeFileSync(file, content)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error
  }
}
