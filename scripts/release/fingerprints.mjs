// A step of the gate that has passed counts for as long as the files that it may have read stay the same.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'

const listedByGit = which =>
  execFileSync('git', ['ls-files', '-z', which, '--exclude-standard'], { encoding: 'utf8', maxBuffer: 2 ** 26 })
    .split('\0')
    .filter(path => path !== '' && existsSync(path))
    .sort()

/** All files that git tracks or would add. */
export const projectFiles = () => listedByGit('-co')

export const untrackedFiles = () => listedByGit('-o')

export const isTest = path => /^test\/.*\.test\.ts$/.test(path)

/** The gate renews or checks these in every pass. */
const isPage = path => /^(docs\/.*|reports\/measured\/.*|[^/]*)\.md$/.test(path)

/** What these ask of a step is in its command. scripts/release.mjs sets the environment of all steps, so it counts. */
const isOfGate = path => path.startsWith('scripts/release/')

function digestOf(paths, start = '') {
  const hash = createHash('sha256').update(start)
  for (const path of paths) hash.update(`${path}\0`).update(readFileSync(path))
  return hash.digest('hex')
}

/** A test, a benchmark, or the script that plants mistakes. */
const isEntry = path => isTest(path) || /^(bench\/.*\.ts$|scripts\/mutants)/.test(path)

const isHelper = path => /^((test|bench)\/.*\.ts$|scripts\/hunt\/)/.test(path)

/** These files, and the helpers that they import, directly or not. */
function withImports(entries) {
  const found = new Set(entries)
  for (const file of found)
    for (const [, name] of readFileSync(file, 'utf8').matchAll(/'(\.\.?\/[^']+\.m?js)'/g)) {
      const path = posix.join(posix.dirname(file), name.replace(/\.js$/, '.ts'))
      if (isHelper(path) && existsSync(path)) found.add(path)
    }
  return [...found].sort()
}

/** The pages of the manual whose paths end a string in these files. A variable stands for all pages that begin like the path. */
function pagesReadBy(files, pages) {
  const text = files.map(file => readFileSync(file, 'utf8')).join('\n')
  const starts = [...text.matchAll(/\b(docs\/[\w/-]*)(?:\$\{\w+\})?\.md['`]/g)].map(([, start]) => start)
  return pages.filter(page => starts.some(start => page.startsWith(start)))
}

/**
 * The fingerprint of each step, by its name. Tests, benchmarks and their helpers count only for the steps whose
 * `entries` lead to them, and a page only where one of those names it. The files of this folder count for no step, and
 * every other file for all.
 */
export function fingerprintsOf(steps, files = projectFiles()) {
  const apart = new Set(withImports(files.filter(isEntry)))
  const common = digestOf(files.filter(path => !apart.has(path) && !isPage(path) && !isOfGate(path)))
  const pages = files.filter(isPage)
  function fingerprintOf({ command = '', entries = [] }) {
    const own = withImports(entries)
    return digestOf([...own, ...pagesReadBy(own, pages)], common + command)
  }
  return Object.fromEntries(steps.map(step => [step.name, fingerprintOf(step)]))
}
