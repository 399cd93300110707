import { availableParallelism } from 'node:os'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { defineConfig, type Plugin } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { FULL_SIZE, sized } from './test/support/effort.js'
import { findNamed } from './test/support/named-tests.js'

/** `npm run test:long` runs these files, and `npm test` all others. */
const LONG = ['test/{repository,long}/*.test.ts', 'test/**/*.long.test.ts']
const QUICK = 'test/!(repository|long)/**/!(*.long).test.ts'
const ALL = ['test/**/*.test.ts']

/** The files that each mode leaves out, unless files are named. Planted mistakes meet the tests that lie in the folders of the source. */
const LEFT_OUT: Record<string, string[]> = {
  quick: LONG,
  long: [QUICK],
  mutants: ['test/{repository,long}/*.test.ts'],
}

/** These tests replace modules, which requires that vitest loads the source. */
const mocking = ['test/simulate/study/traces.long.test.ts']

/** These tests load protocols for the whole process. */
const loadingProtocols = [
  'test/algorithms/protocols/own-protocol.long.test.ts',
  'test/app/cli/{own-protocols,shipped}{,.long}.test.ts',
  'test/released/stories.long.test.ts',
  'test/check/protocols/{command,conditions,library,modules,truth}{,.long}.test.ts',
  'test/repository/{generated-pages,library-page,own-protocol-page,pages}.test.ts',
  'test/scenario/own-traits.test.ts',
  'test/simulate/cluster/two-leaders.test.ts',
]

/** Long simulations lose more to V8's optimisations for other code than it costs to load the modules again. */
const computing = [
  'test/long/{statistics,leap,sampled}-*.test.ts',
  'test/long/{consensus-invariants,presets,protocol*,real-latencies,stations}.test.ts',
  'test/algorithms/protocols/*-{invariants,distributions}.long.test.ts',
  'test/simulate/cluster/{raft-election,traffic}.long.test.ts',
  'test/simulate/study/{forecasts,pace}.long.test.ts',
]

/**
 * Redirects imports of `src` to the modules of the build, which Node loads itself. In modules that vitest loads, every
 * use of an import calls a getter, and simulations are much slower.
 */
const builtModules: Plugin = {
  name: 'built-modules',
  enforce: 'pre',
  resolveId(id, importer) {
    if (importer === undefined || !id.startsWith('.')) return null
    const [folder, ...path] = relative(import.meta.dirname, resolve(dirname(importer), id)).split(sep)
    return folder === 'src' ? join(import.meta.dirname, '.cache/modules', ...path) : null
  },
}

/** Node cannot load the source in a thread, so threads always run the last build. */
const builtWorkers: Plugin = {
  name: 'built-workers',
  transform(code, id) {
    if (!id.endsWith('/src/simulate/study/run/thread-pool.ts')) return null
    return { code: code.replace('./worker.js', '../../../../.cache/modules/simulate/study/run/worker.js'), map: null }
  },
}

/** By its size this file would come last, and the other cores would wait minutes for its one test. */
const LONGEST = 'generated-pages.test.ts'

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => Number(!moduleId.endsWith(LONGEST))
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}

// The npm scripts run the build, and choose the mode `quick` or `long`.
// `npx vitest FILE` runs against the source instead, which it can watch.
export default defineConfig(({ mode }) => {
  // vitest places the counts of a coverage correctly only in modules that it has loaded itself.
  const usesBuild = mode in LEFT_OUT && !process.argv.includes('--coverage')
  const plugins = usesBuild ? [builtModules] : [builtWorkers]
  // Planted mistakes name their files, but keep to the usual set.
  const named = mode === 'mutants' ? null : findNamed(import.meta.dirname, process.argv.slice(2))
  const otherMode = named === 'files' ? [] : (LEFT_OUT[mode] ?? [])
  const exclude = ['**/node_modules/**', ...otherMode]
  // Loading the modules takes longer than most tests do, so all other files share them.
  const isolated = [...loadingProtocols, ...computing]
  const timeout = mode === 'quick' && usesBuild && named === null ? sized(60_000, 600_000) : 30 * 60_000
  return {
    test: {
      provide: { runsAll: named !== null || FULL_SIZE || process.env['NINES_ALL'] === '1' },
      reporters: ['default', './test/support/left-out-reporter.ts'],
      // A `describe` is empty if all its tests are costly.
      passWithNoTests: true,
      // Otherwise every run against the source transforms all of it again.
      fsModuleCache: !usesBuild,
      coverage: { include: ['src/**/*.ts'], reportOnFailure: true, reporter: ['text-summary', 'html', 'json'] },
      testTimeout: timeout,
      hookTimeout: timeout,
      setupFiles: [
        'test/support/checked-snapshots.ts',
        'test/support/seeded-properties.ts',
        'test/support/valid-edits.ts',
      ],
      // Concurrent tests mostly wait for a watchdog, so all of them can wait at once.
      maxConcurrency: 12,
      sequence: { sequencer: LongestFirst },
      // By default, vitest leaves one of two cores idle.
      maxWorkers: Math.max(2, availableParallelism() - 1),
      // All cores run tests, so the background threads of V8 cost time too: compile less, and collect less often.
      execArgv: [
        '--max-inlined-bytecode-size-cumulative=200',
        '--min-semi-space-size=32',
        '--max-semi-space-size=32',
        '--no-parallel-scavenge',
      ],
      // Otherwise every use of a package's default export passes a proxy, which makes the rules of the repository slow.
      deps: { interopDefault: false },
      server: { deps: { external: [/\/(dist|\.cache\/modules)\/.*\.js$/] } },
      // A project evaluates this file again, in the default mode unless it names another.
      projects: [
        { extends: true, mode, test: { name: 'mocking', include: mocking, exclude, isolate: true } },
        { extends: true, mode, plugins, test: { name: 'isolated', include: isolated, exclude, isolate: true } },
        {
          extends: true,
          mode,
          plugins,
          test: { name: 'shared', include: ALL, exclude: [...exclude, ...mocking, ...isolated], isolate: false },
        },
      ],
    },
  }
})
