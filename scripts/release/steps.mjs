// What a release must pass. Each command runs in bash, from the root of the repository.
import { availableParallelism } from 'node:os'
import { VERSION } from './stamp.mjs'

export const FOLDER = '.cache/release'

const SCENARIOS_FOR_INVARIANTS = 200
const SCENARIOS_FOR_HUNT = 60

/** These seeds give more than 300 runs, also if some systems are refused. */
const SAMPLED_SYSTEMS = '1001 240 --intervals 300'
/** Fifty systems of the two kinds in which a full simulation can mostly tell a change from zero. */
const SAMPLED_PAIRS = "5050 250 --pairs --kinds 'longest faults|long horizons' --intervals 20"

/** An interruption costs at most one of so many parts of the tests. */
const SHARDS = 6

/** The summary fails if a test was skipped. */
function testStep(name, selection, workers = 1) {
  const results = `${FOLDER}/${name}.json`
  const reporters = `--reporter=default --reporter=json --outputFile.json=${results}`
  const vitest = `VITEST_MAX_WORKERS=${workers} npx vitest run --mode long ${reporters} ${selection.join(' ')}`
  return { name, command: `${vitest}; node scripts/test-summary.mjs ${results}` }
}

const benchmarks = (...names) => names.map(name => `npm run bench -- ${name}`).join('; ')

const isOfRepository = test => test.startsWith('test/repository/')

function shardsOf(tests) {
  const folders = [...new Set(tests.map(test => /^test\/[^/]+\//.exec(test)[0]))]
  return Array.from({ length: SHARDS }, (_, i) =>
    testStep(`tests-${i + 1}`, [`--shard=${i + 1}/${SHARDS}`, ...folders]),
  )
}

/** The stages of the gate, for the paths of all files of tests. */
export const stagesFor = tests => [
  {
    isNeeded: true,
    steps: [
      {
        name: 'install',
        command: 'bash .ci/install; npm run build; node scripts/build.mjs --modules',
        isAlwaysRun: true,
      },
      { name: 'static', command: 'bash .ci/static', isAlwaysRun: true },
    ],
  },
  {
    lanes: Math.max(2, availableParallelism() - 1),
    steps: [
      // This step takes a third of the stage, so it begins first. Its stored simulations may be those of other code.
      { name: 'sampling', command: `rm -rf .cache/sampling; npm run sampling -- ${SAMPLED_SYSTEMS} --verbose` },
      { name: 'invariants', command: `npm run invariants -- v${VERSION} ${SCENARIOS_FOR_INVARIANTS}` },
      { name: 'hunt', command: `npm run hunt -- v${VERSION} ${SCENARIOS_FOR_HUNT} --page` },
      ...shardsOf(tests.filter(test => !isOfRepository(test))),
      { name: 'sampled-pairs', command: `npm run sampling -- ${SAMPLED_PAIRS} --verbose` },
      { name: 'planted-bugs', command: benchmarks('check-mutants', 'check-counterexamples 16') },
    ],
  },
  {
    // These use all cores, or measure times.
    steps: [
      { name: 'node-versions', command: 'scripts/golden-versions.sh --all; scripts/test-oldest-node.sh' },
      { name: 'windows', command: 'scripts/test-windows.sh' },
      { name: 'speed', command: benchmarks('threads', 'compare', 'pages', 'examples') },
    ],
  },
  {
    // A change of a page does not repeat the other steps, so these two always run.
    steps: [
      { name: 'tables', command: 'npm run docs -- measured; node scripts/release/stale-tables.mjs', isAlwaysRun: true },
      // The step before has just written the generated pages.
      {
        ...testStep(
          'repository',
          tests.filter(test => isOfRepository(test) && !test.includes('generated-pages')),
          2,
        ),
        isAlwaysRun: true,
      },
    ],
  },
]
