import { closeSync, fstatSync, openSync, readSync, type Stats, statSync } from 'node:fs'

/** Reads a whole file. Throws the error of the operating system, and EFBIG for more than `limit` bytes. */
export function readWhole(path: string, limit: number, seen?: (stats: Stats) => void): Uint8Array {
  // A pipe or a device might never end.
  if (!statSync(path).isFile()) throw Object.assign(new Error(path), { code: 'EINVAL' })
  const file = openSync(path, 'r')
  try {
    const stats = fstatSync(file)
    seen?.(stats)
    // A partial file would be mistaken for the whole.
    if (stats.size > limit) throw Object.assign(new Error(path), { code: 'EFBIG' })
    const bytes = new Uint8Array(stats.size)
    return bytes.subarray(0, readSync(file, bytes))
  } finally {
    closeSync(file)
  }
}
