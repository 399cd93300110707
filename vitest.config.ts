import { availableParallelism } from 'node:os'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { defineConfig, type Plugin } from 'vitest/config'

/** These tests replace modules, which requires that vitest loads the source. */
const mocking = ['test/simulate/study/traces.test.ts']

/** These tests load protocols for the whole process, or are slowed by V8's optimisations for other code. */
const isolated = [
  'test/check/protocols/{command,library,truth}.test.ts',
  'test/app/cli/{own-protocols,shipped}.test.ts',
  'test/simulate/cluster/{raft-election,traffic,two-leaders}.test.ts',
  'test/simulate/study/{forecasts,pace}.test.ts',
  'test/house/{find-a-bug-page,library-page,own-protocol-page,pages}.test.ts',
  'test/algorithms/protocols/own-protocol.test.ts',
  'test/algorithms/protocols/*-laws.test.ts',
  'test/scenario/own-traits.test.ts',
  'test/scenarios/*.test.ts',
]

/** Loading the modules takes longer than most tests do, so all other files share them. */
export const apart = [...mocking, ...isolated]
const long = 'test/long/**'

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

// `npm test` builds first and uses the mode `built`. `npx vitest` runs the source, so its stack traces point into `src`.
export default defineConfig(({ mode }) => {
  if (mode === 'long')
    return {
      plugins: [builtModules],
      test: {
        include: ['test/long/**/*.test.ts'],
        testTimeout: 30 * 60_000,
        hookTimeout: 30 * 60_000,
        setupFiles: ['test/support/checked-snapshots.ts', 'test/support/seeded-properties.ts'],
        maxWorkers: Math.max(2, availableParallelism() - 1),
        server: { deps: { external: [/\/dist\/.*\.js$/] } },
      },
    }
  const plugins = mode === 'built' ? [builtModules] : []
  // House tests check the source text and the pages, like a linter. `npm run test:house` runs them.
  const house = mode === 'built' && process.env['NINES_FULL_SIZE'] !== '1' ? ['test/house/**'] : []
  return {
    test: {
      // Cases at full size share two cores with other long tests.
      testTimeout: process.env['NINES_FULL_SIZE'] === '1' ? 600_000 : 60_000,
      hookTimeout: 60_000,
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
      projects: [
        { extends: true, test: { name: 'mocking', include: mocking, isolate: true } },
        { extends: true, plugins, test: { name: 'apart', include: isolated, exclude: house, isolate: true } },
        {
          extends: true,
          plugins,
          test: { name: 'shared', include: ['test/**/*.test.ts'], exclude: [long, ...house, ...apart], isolate: false },
        },
      ],
    },
  }
})
