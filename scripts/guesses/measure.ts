import { sharesByTrials } from '../../src/app/library/ranges/by-trials.js'
import { workOfRun } from '../../src/app/library/ranges/ranged-run.js'
import { simulateDraws } from '../../src/app/library/ranges/simulated-draws.js'
import { placed } from '../../src/app/library/record/against.js'
import { simulatePeriods } from '../../src/app/library/record/periods.js'
import { MINUTE, YEAR } from '../../src/base/units/index.js'
import type { RangeShare } from '../../src/results/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { sharesByFormula } from '../../src/solve/model/index.js'
import { CLOSED_FORMS, drawnRecord, fileOf, oneServer, plainShare } from '../../test/support/guesses.js'

const SEEDS = 6
const RECORDS = 1000
const stop = { requested: false }
const percent = (share: number): string => `${(100 * share).toFixed(1)}%`
const meanOf = (values: readonly number[]): number => values.reduce((a, b) => a + b) / values.length

const [only] = process.argv.slice(2)

console.log('system | target | plain sampling | formula | trials: mean, largest error | width | holds | work')
for (const form of only === 'records' ? [] : CLOSED_FORMS) {
  const file = fileOf(form.text)
  const { scenario } = file
  const targets = scenario.expectations
  const byTrials: RangeShare[][] = []
  let byFormula: RangeShare[] = []
  let ratio = 0
  for (let seed = 0; seed < SEEDS; seed++) {
    const result = await runStudy(scenario, { seed: `${seed}`, trials: 100, workers: 1, file: '' })
    const effort = { work: workOfRun(result, scenario), stop }
    byTrials.push(await sharesByTrials(result, file, targets, effort))
    if (seed > 0) continue
    byFormula = sharesByFormula(file, targets, effort.work)
    ratio = 1 + (await simulateDraws(result, file, targets, effort))!.work / effort.work
  }
  for (const [t, { text, threshold }] of targets.entries()) {
    const truth = plainShare(form, threshold)
    const shares = byTrials.map(all => all[t])
    const holding = shares.filter(({ low, high }) => low <= truth && truth <= high)
    const error = Math.max(...shares.map(({ meeting }) => Math.abs(meeting - truth)))
    const cells = [
      [form.name, text.split(' ').at(-1), percent(truth), percent(byFormula[t].meeting)],
      `${percent(meanOf(shares.map(({ meeting }) => meeting)))}, ${percent(error)}`,
      [percent(meanOf(shares.map(({ low, high }) => high - low))), `${holding.length} of ${SEEDS}`, ratio.toFixed(2)],
    ]
    console.log(cells.flat().join(' | '))
  }
}

console.log('\noutages a year | right model: disagrees | worse | three times as often | three times as long')
for (const perYear of only === 'shares' ? [] : [2, 6, 24, 100]) {
  const mtbf = YEAR / perYear
  const mttr = 30 * MINUTE
  const file = fileOf(oneServer(`${perYear}/y`))
  const truths = [
    { mtbf, mttr },
    { mtbf: mtbf / 3, mttr },
    { mtbf, mttr: 3 * mttr },
  ]
  const worse = [0, 0, 0]
  let disagreeing = 0
  for (let seed = 0; seed < SEEDS; seed++) {
    const result = await runStudy(file.scenario, { seed: `${seed}`, trials: 10, workers: 1, file: '' })
    const asked = { service: 'shop', length: YEAR, shortest: MINUTE, unplanned: false, workers: 1, stop }
    const periods = (await simulatePeriods(result, file, asked))!
    const [outages, downtime] = [placed(0, periods.outages), placed(0, periods.downtime)]
    for (const [i, truth] of truths.entries()) {
      for (let n = 0; n < RECORDS; n++) {
        const lengths = drawnRecord(`${seed}/${n}`, truth, YEAR).flatMap(({ length }) =>
          length < MINUTE ? [] : length,
        )
        const total = lengths.reduce((a, b) => a + b, 0)
        const isWorse = lengths.length > outages.high || total > downtime.high
        if (isWorse) worse[i]++
        if (i === 0 && (isWorse || lengths.length < outages.low || total < downtime.low)) disagreeing++
      }
    }
  }
  console.log([perYear, ...[disagreeing, ...worse].map(count => percent(count / SEEDS / RECORDS))].join(' | '))
}
