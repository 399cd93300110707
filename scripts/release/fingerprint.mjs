// A step of the gate that has passed counts for as long as the files of the project stay the same.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'

export const trackedFiles = (which = '-c') =>
  execFileSync('git', ['ls-files', '-z', which, '--exclude-standard'], { encoding: 'utf8', maxBuffer: 2 ** 26 })
    .split('\0')
    .filter(path => path !== '' && existsSync(path))
    .sort()

export const untrackedFiles = () => trackedFiles('-o')

/** The gate renews or checks these in every pass. */
const isPage = path => /^(docs\/.*|reports\/measured\/.*|[^/]*)\.md$/.test(path)

export function fingerprintFiles(files = trackedFiles()) {
  const hash = createHash('sha256')
  for (const path of files.filter(one => !isPage(one))) hash.update(`${path}\0`).update(readFileSync(path))
  return hash.digest('hex')
}
