// A step of the gate that has passed counts for as long as the files that it may have read stay the same.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'

/** All files that git tracks or would add. */
export const projectFiles = () =>
  execFileSync('git', ['ls-files', '-z', '-co', '--exclude-standard'], { encoding: 'utf8', maxBuffer: 2 ** 26 })
    .split('\0')
    .filter(path => path !== '' && existsSync(path))
    .sort()

export const isTest = path => /^test\/.*\.test\.ts$/.test(path)

/** The gate renews or checks these in every pass. */
const isPage = path => path.endsWith('.md') && !/^(test|reports\/examples)\//.test(path)

function digestOf(paths, start = '') {
  const hash = createHash('sha256').update(start)
  for (const path of paths) hash.update(`${path}\0`).update(readFileSync(path))
  return hash.digest('hex')
}

/**
 * The fingerprint of each step, by its name. Nothing imports a file of tests, so such a file counts only for the steps
 * that list it in `tests`. Every other file but a page counts for all steps.
 */
export function fingerprintsOf(steps, files = projectFiles()) {
  const common = digestOf(files.filter(path => !isTest(path) && !isPage(path)))
  return Object.fromEntries(steps.map(({ name, tests = [] }) => [name, digestOf(tests, common)]))
}
