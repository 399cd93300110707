// What a release must pass. Each command runs in bash, from the root of the repository.
import { readdirSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { VERSION } from './stamp.mjs'

export const FOLDER = '.cache/release'

/** The long tests run in so many steps that an interruption loses only some minutes. */
const PARTS = 16

const SCENARIOS_FOR_LAWS = 400
const SCENARIOS_FOR_HUNT = 150

/** The summary fails if a test was skipped. */
function tests(name, options, workers = 1) {
  const results = `${FOLDER}/${name}.json`
  const reporters = `--reporter=default --reporter=json --outputFile.json=${results}`
  return {
    name,
    command: `VITEST_MAX_WORKERS=${workers} npx vitest run ${options} ${reporters}; node scripts/test-summary.mjs ${results}`,
  }
}

const longTests = Array.from({ length: PARTS }, (_, i) =>
  tests(`long-${i + 1}`, `--mode release --shard=${i + 1}/${PARTS}`),
)

/** The step before these has just written the generated pages. */
const houseTests = readdirSync(new URL('../../test/house', import.meta.url))
  .filter(name => name.endsWith('.test.ts') && name !== 'generated-pages.test.ts')
  .map(name => `test/house/${name}`)

export const STAGES = [
  {
    isNeeded: true,
    steps: [
      {
        name: 'install',
        command: 'bash .ci/install; npm run build; node scripts/build.mjs --modules',
        isAlwaysRun: true,
      },
      { name: 'static', command: 'bash .ci/static' },
    ],
  },
  {
    lanes: Math.max(2, availableParallelism() - 1),
    steps: [
      { name: 'planted-bugs', command: 'npm run bench -- check-mutants; npm run bench -- check-counterexamples 8' },
      { name: 'laws', command: `npm run laws -- v${VERSION} ${SCENARIOS_FOR_LAWS}` },
      { name: 'hunt', command: `npm run hunt -- v${VERSION} ${SCENARIOS_FOR_HUNT} --page` },
      ...longTests,
      tests('quick', '--mode quick'),
    ],
  },
  {
    // These use all cores, or measure times.
    steps: [
      { name: 'golden', command: 'scripts/golden-versions.sh --all' },
      ...['threads', 'compare', 'pages'].map(name => ({
        name: `speed-of-${name}`,
        command: `npm run bench -- ${name}`,
      })),
    ],
  },
  {
    // A change of a page does not repeat the other steps, so these two always run.
    steps: [
      { name: 'tables', command: 'npm run docs -- measured; node scripts/release/stale-tables.mjs', isAlwaysRun: true },
      { ...tests('house', `--mode long ${houseTests.join(' ')}`, 2), isAlwaysRun: true },
    ],
  },
]
