// What a release must pass. Each command runs in bash, from the root of the repository.
import { availableParallelism } from 'node:os'
import { VERSION } from './stamp.mjs'

export const FOLDER = '.cache/release'

const SCENARIOS_FOR_INVARIANTS = 200
const SCENARIOS_FOR_HUNT = 60

/** The summary fails if a test was skipped. */
function testStep(name, tests, workers = 1) {
  const results = `${FOLDER}/${name.replaceAll('/', '-')}.json`
  const reporters = `--reporter=default --reporter=json --outputFile.json=${results}`
  const vitest = `VITEST_MAX_WORKERS=${workers} npx vitest run --mode long ${reporters} ${tests.join(' ')}`
  return { name, entries: tests, command: `${vitest}; node scripts/test-summary.mjs ${results}` }
}

const benchStep = (name, path, argument = '') => ({
  name,
  entries: [`bench/${path}.ts`],
  command: `npm run bench -- ${path.split('/')[1]} ${argument}`,
})

/** A step is a file of test/long, or a folder of other tests. So an interruption or a fixed test costs only minutes. */
const stepNameOf = test => /^test\/(long\/[^.]+|[^/]+\/[^/]+(?=\/)|[^/]+)/.exec(test)[1]

const isOfRepository = test => test.startsWith('test/repository/')

const isQuick = test => !/^test\/(repository|long)\/|\.long\.test\.ts$/.test(test)

/** The steps with most files come first, so that no core waits long for the last one. */
function testSteps(tests) {
  const filesOf = name => tests.filter(test => stepNameOf(test) === name)
  const steps = [...new Set(tests.map(stepNameOf))].map(name => testStep(name, filesOf(name)))
  return steps.sort((a, b) => b.entries.length - a.entries.length)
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
      {
        name: 'invariants',
        command: `npm run invariants -- v${VERSION} ${SCENARIOS_FOR_INVARIANTS}`,
        entries: ['scripts/invariants/examiner.ts'],
      },
      {
        name: 'hunt',
        command: `npm run hunt -- v${VERSION} ${SCENARIOS_FOR_HUNT} --page`,
        entries: ['scripts/hunt.mjs'],
      },
      benchStep('planted-bugs', 'protocols/check-mutants'),
      benchStep('counterexamples', 'protocols/check-counterexamples', '16'),
      ...testSteps(tests.filter(test => !isOfRepository(test))),
    ],
  },
  {
    // These use all cores, or measure times.
    steps: [
      { name: 'golden', command: 'scripts/golden-versions.sh --all' },
      { name: 'newest-lts', command: 'scripts/test-newest-lts.sh', entries: tests.filter(isQuick) },
      { name: 'windows', command: 'scripts/test-windows.sh', entries: tests.filter(isQuick) },
      ...['threads', 'compare', 'pages', 'examples'].map(name => benchStep(`speed-of-${name}`, `commands/${name}`)),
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
