import { readlinkSync, realpathSync } from 'node:fs'
import { dirname, resolve } from 'node:path'

/** Where a path leads, even if its last link points to a file that does not exist yet. */
export function linkedFrom(path: string): string {
  try {
    return realpathSync(path)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ELOOP') return path
    try {
      return linkedFrom(resolve(dirname(path), readlinkSync(path)))
    } catch {
      return path
    }
  }
}
