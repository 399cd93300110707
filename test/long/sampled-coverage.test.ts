import { afterAll, expect, it } from 'vitest'
import { sum } from '../../src/base/numerics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { everyNth } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { commandOf, measuredPage } from '../support/measured-page.js'
import { KNOWN_DESIGNS } from './support/known-designs.js'

const page = measuredPage(
  'The intervals of sampled traffic',
  `Made by ${commandOf('sampled-coverage')}. It runs designs with a known share of failed requests with [sampled traffic](../../docs/method/simulation.md#sampled-traffic)
and default settings. The designs are in \`test/long/support/known-designs.ts\`.`,
)

const SEEDS = sized(3, 20)
/** With a coverage of 95%, more misses have a binomial probability below 1%. */
const MOST_MISSES = sized(1, 4)
const rows: string[][] = []
let covered = 0

it.each(sized(everyNth(7, KNOWN_DESIGNS), KNOWN_DESIGNS))(
  'the 95% interval holds the true share: $name',
  { timeout: 600_000 },
  async ({ name, text, truth, fullTrials }) => {
    const { scenario } = loadScenario(text, 'test.yaml')
    const found = []
    for (let seed = 0; seed < SEEDS; seed++) {
      const { workloads } = await runStudy(scenario, { workers: 1, seed: String(seed), traffic: 'sampled' })
      found.push(workloads[0].unavailability)
    }
    const holding = found.filter(({ low, high }) => low <= truth && truth <= high).length
    const mean = (end: string): string => (sum(found.map(one => one[end])) / SEEDS / truth).toFixed(2)
    const source = fullTrials === undefined ? 'a formula' : `${fullTrials} full trials`
    rows.push([
      name,
      truth.toPrecision(3),
      source,
      `${holding} of ${SEEDS}`,
      mean('value'),
      `${mean('low')} to ${mean('high')}`,
    ])
    covered += holding
    expect(SEEDS - holding).toBeLessThanOrEqual(MOST_MISSES)
  },
)

afterAll(() => {
  page.table(
    'Coverage',
    `${covered} of ${SEEDS * rows.length} intervals at 95% hold the true share. The last two columns are means over the seeds, as multiples of it.`,
    ['design', 'true share', 'known from', 'covered', 'estimate', 'interval'],
    rows,
  )
  page.write('sampled-coverage')
})
