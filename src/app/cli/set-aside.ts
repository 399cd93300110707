import { openSync, readSync, rmSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Returns a function that keeps texts in a temporary file. Where none can be written, they stay in memory. */
export function temporaryTexts(): (text: string) => () => string {
  let file: number | undefined
  let end = 0
  return text => {
    const bytes = Buffer.from(text)
    try {
      file ??= namelessFile()
      if (writeSync(file, bytes, 0, bytes.length, end) === bytes.length) {
        end += bytes.length
        return reader(file, end - bytes.length, bytes.length)
      }
    } catch {
      // A full or read-only folder only costs memory.
    }
    return inMemory(text)
  }
}

// Closures of their own, because those of one function would all keep its text alive.
const inMemory = (text: string) => (): string => text
const reader = (file: number, start: number, length: number) => (): string => {
  const bytes = Buffer.allocUnsafe(length)
  return bytes.toString('utf8', 0, readSync(file, bytes, 0, length, start))
}

/** Without a name the file is gone however the process ends. Windows could not remove a folder around it. */
function namelessFile(): number {
  const path = join(tmpdir(), `nines-${crypto.randomUUID()}`)
  const file = openSync(path, 'wx+', 0o600)
  rmSync(path)
  return file
}
