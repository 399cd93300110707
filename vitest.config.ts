import { readdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { defineConfig, type Plugin } from 'vitest/config'
import { slowFiles } from './test/support/slow-files.js'

/** The modes that test `dist`. `mutants` runs the files of `built` and of `slow`. */
const BUILT_MODES = ['built', 'slow', 'mutants', 'full', 'house', 'long']

/** These tests replace modules, which requires that vitest loads the source. */
const mocking = ['test/simulate/study/traces.test.ts']

/** These tests load protocols for the whole process. */
const loadingProtocols = [
  'test/algorithms/protocols/own-protocol.test.ts',
  'test/app/cli/{own-protocols,shipped}.test.ts',
  'test/check/protocols/{command,library,modules,truth}.test.ts',
  'test/house/{generated-pages,library-page,own-protocol-page,pages}.test.ts',
  'test/scenario/own-traits.test.ts',
  'test/simulate/cluster/two-leaders.test.ts',
]

/** At full size, these tests lose more to V8's optimisations for other code than it costs to load the modules again. */
const computing = [
  'test/algorithms/protocols/*-laws.test.ts',
  'test/simulate/cluster/{raft-election,traffic}.test.ts',
  'test/simulate/study/{forecasts,pace}.test.ts',
]

/**
 * Redirects imports of `src` to `dist`, which Node loads itself. In modules that vitest loads, every use of an import
 * calls a getter, and simulations are much slower. `studio` is not redirected, because it exists only as a bundle.
 */
const builtModules: Plugin = {
  name: 'built-modules',
  enforce: 'pre',
  resolveId(id, importer) {
    if (importer === undefined || !id.startsWith('.')) return null
    const [folder, ...path] = relative(import.meta.dirname, resolve(dirname(importer), id)).split(sep)
    return folder === 'src' && path[1] !== 'studio' ? join(import.meta.dirname, 'dist', ...path) : null
  },
}

/** The test files that a mode does not run. */
function excludedIn(mode: string): string[] {
  const files = readdirSync(join(import.meta.dirname, 'test'), { recursive: true, encoding: 'utf8' })
    .map(name => `test/${name.split(sep).join('/')}`)
    .filter(path => path.endsWith('.test.ts'))
  const isIn = (folder: string, path: string): boolean => path.startsWith(`test/${folder}/`)
  const hasSizes = (path: string): boolean =>
    readFileSync(join(import.meta.dirname, path), 'utf8').includes('support/effort.js')
  return files.filter(path => {
    if (mode === 'long' || mode === 'house') return !isIn(mode, path)
    if (mode === 'full') return isIn('long', path) || !hasSizes(path)
    if (mode === 'slow') return !slowFiles.includes(path)
    if (mode === 'built' && slowFiles.includes(path)) return true
    return isIn('long', path) || (BUILT_MODES.includes(mode) && isIn('house', path))
  })
}

// The npm scripts choose a mode, and run the build. `npx vitest` runs the source, so its stack traces point into `src`.
export default defineConfig(({ mode }) => {
  const plugins = BUILT_MODES.includes(mode) ? [builtModules] : []
  const exclude = ['**/node_modules/**', ...excludedIn(mode)]
  // Loading the modules takes longer than most tests do, so all other files share them.
  const isolated = [...loadingProtocols, ...(mode === 'full' ? computing : []), 'test/long/*.test.ts']
  const timeout = mode === 'long' ? 30 * 60_000 : mode === 'full' ? 600_000 : 60_000
  return {
    test: {
      env: mode === 'full' ? { NINES_FULL_SIZE: '1' } : {},
      testTimeout: timeout,
      hookTimeout: timeout,
      setupFiles: ['test/support/checked-snapshots.ts', 'test/support/seeded-properties.ts'],
      // By default, vitest leaves one of two cores idle.
      maxWorkers: Math.max(2, availableParallelism() - 1),
      // All cores run tests, so the background threads of V8 cost time too: compile less, and collect less often.
      execArgv: [
        '--max-inlined-bytecode-size-cumulative=200',
        '--min-semi-space-size=32',
        '--max-semi-space-size=32',
        '--no-parallel-scavenge',
      ],
      server: { deps: { external: [/\/dist\/.*\.js$/] } },
      // A project evaluates this file again, in the default mode unless it names another.
      projects: [
        { extends: true, mode, test: { name: 'mocking', include: mocking, exclude, isolate: true } },
        { extends: true, mode, plugins, test: { name: 'isolated', include: isolated, exclude, isolate: true } },
        {
          extends: true,
          mode,
          plugins,
          test: {
            name: 'shared',
            include: ['test/**/*.test.ts'],
            exclude: [...exclude, ...mocking, ...isolated],
            isolate: false,
          },
        },
      ],
    },
  }
})
