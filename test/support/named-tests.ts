import { readdirSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { parseCLI } from 'vitest/node'

/**
 * What a command line of vitest asks for by name: files, or else tests by their titles. None of those is left out.
 *
 * @throws Error if a name matches no file, so that a slip does not look like a pass
 */
export function findNamed(root: string, args: readonly string[]): 'files' | 'titles' | null {
  const { filter, options } = parseCLI(['vitest', ...args], { allowUnknownOptions: true })
  const asPath = (path: string): string => path.replaceAll(sep, '/').toLowerCase()
  const files = filter.length === 0 ? [] : readdirSync(join(root, 'test'), { recursive: true })
  const tests = files.map(file => asPath(join('test', file))).filter(file => file.endsWith('.test.ts'))
  for (const name of filter) {
    const spellings = [name, relative(root, name)].map(one => asPath(one).replace(/:\d+$/, ''))
    if (!tests.some(file => spellings.some(one => file.includes(one))))
      throw new Error(`no file of tests matches ${name}`)
  }
  if (filter.length > 0) return 'files'
  return options.testNamePattern === undefined ? null : 'titles'
}
