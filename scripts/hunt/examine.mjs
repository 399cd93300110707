// Holds the verdicts of `solve` and `run` on one generated scenario to the oracle.
import { generate } from './generate.mjs'
import { unavailabilityOf } from './oracle/index.mjs'

/** One target allows this many times the true downtime, and the other one that many times less. */
export const MARGIN = 1.3

/** A true value counts as known if its standard error is at most this share, so that the margin is over three errors. */
export const KNOWN_WITHIN = 0.06

/** The oracle simplifies heartbeats, so a miss must exceed three standard errors and 3%. */
function excludes({ low, high }, truth) {
  const slack = 3 * truth.error + 0.03 * truth.value
  return low > truth.value + slack || (high ?? 1) < truth.value - slack
}

function outcomeOf([strict, lenient], range, truth) {
  return {
    falsePass: strict.verdict === 'pass',
    falseFail: lenient.verdict === 'fail',
    excludesTruth: excludes(range, truth),
    missesFailure: strict.verdict !== 'fail' && strict.verdict !== 'pass',
    missesSuccess: lenient.verdict !== 'pass' && lenient.verdict !== 'fail',
  }
}

/** The scenario with two targets, one on each side of its true unavailability. */
function questionOf({ file, top }, effort) {
  const truth = unavailabilityOf(file, top, { seed: file.name, ...effort })
  const allowed = [truth.value / MARGIN, truth.value * MARGIN]
  const expect = allowed.map(share => `availability(${top}) >= ${(100 - 100 * Math.min(share, 0.99)).toFixed(11)}%`)
  const isKnown = truth.value > 0 && truth.error <= KNOWN_WITHIN * truth.value
  return { truth, isKnown, text: JSON.stringify({ ...file, expect }, null, 2) }
}

/** Twenty times the usual events. The oracle may have lacked a rare long outage, and its error is then too small as well. */
const TO_CONFIRM = { events: 40_000_000 }

/** The verdicts and findings of a scenario. `nines` is the product: its `loadScenario`, `solve` and `runStudy`. */
export async function examine(nines, seed, number) {
  const generated = generate(seed, number)
  const report = await reportOn(nines, generated, {})
  return report.findings.length === 0 ? report : reportOn(nines, generated, TO_CONFIRM)
}

/**
 * `solve` answers for the long run and `run` for the horizon, so each has its own truth. They differ most where a standby
 * never fails back.
 */
async function reportOn(nines, generated, effort) {
  const { name } = generated.file
  const questions = {
    solve: questionOf(generated, effort),
    run: questionOf(generated, { ...effort, isFirstYear: true }),
  }
  const report = { name, features: generated.features, questions, findings: [] }
  if (!questions.solve.isKnown || !questions.run.isKnown) return report
  const [forSolve, forRun] = [questions.solve, questions.run].map(({ text }) =>
    nines.loadScenario(text, `${name}.json`),
  )
  if (forRun.scenario === null) return { ...report, findings: [`it is refused: ${forRun.problems[0].code}`] }

  const runWith = async runSeed => {
    const { expectations } = await nines.runStudy(forRun.scenario, { workers: 1, file: name, seed: runSeed })
    return outcomeOf(expectations, expectations[0].observed, questions.run.truth)
  }
  try {
    const { expectations } = nines.solve(forSolve)
    report.solve = outcomeOf(expectations, expectations[0], questions.solve.truth)
    report.run = await runWith('first')
    if (report.solve.excludesTruth) report.findings.push('the bounds of solve exclude the true value')
    for (const [kind, words] of Object.entries({ falsePass: 'a false PASS', falseFail: 'a false FAIL' })) {
      if (report.solve[kind]) report.findings.push(`solve gives ${words}`)
      // A run may err by chance, up to its confidence level. The table counts each error, and one that recurs is a finding.
      if (report.run[kind] && (await runWith('second'))[kind]) report.findings.push(`run gives ${words} with two seeds`)
    }
  } catch (error) {
    report.findings.push(`an error: ${error.message}`)
  }
  return report
}

/** The count that a share of `n` cases exceeds only seldom: the mean of a binomial and three standard deviations. */
const mostByChance = (n, share) => n * share + 3 * Math.sqrt(n * share * (1 - share))

/** What is wrong with a hunt as a whole, even if no scenario has a finding. */
export function weaknessesOf(reports) {
  const judged = reports.filter(report => report.run !== undefined)
  const missed = judged.filter(report => report.run.excludesTruth).length
  const weaknesses = []
  // The oracle usually leaves about one scenario in fifteen too uncertain.
  if (judged.length === 0 || reports.length - judged.length > mostByChance(reports.length, 0.1))
    weaknesses.push(`Only ${judged.length} of ${reports.length} scenarios were judged.`)
  if (missed > mostByChance(judged.length, 0.05))
    weaknesses.push(`The 95% interval of run excludes the true value in ${missed} of ${judged.length} scenarios.`)
  return weaknesses
}
