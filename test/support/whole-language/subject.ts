/** A scenario under examination, and the answers that several laws share. */
import { stringify } from 'yaml'
import { withAdvice } from '../../../src/app/library/advice/index.js'
import { plain } from '../../../src/base/diagnostics/index.js'
import { loadScenario, runStudy } from '../../../src/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'

/** The functions under test. The tests of the laws replace them by faulty ones. */
export const NINES = { solveScenario, runStudy, withAdvice }

/** Work is counted in events, so that a seed gives the same findings on every machine. */
const EVENTS = {
  /** A scenario with more in its first trial is capped: only laws that need no simulation are tried. */
  firstTrial: 30_000,
  /** Later trials may be unluckier than the first. */
  anyTrial: 2_000_000,
  longRun: 40_000,
  confirmation: 400_000,
  /** Setting up a trial and summing it up take about as long as this many. */
  startOfTrial: 400,
}

/** With fewer trials, an interval at 99.9% is too wide to confirm anything. */
const CONFIRMING_TRIALS = 12

export const textOf = (file): string => stringify(file, { aliasDuplicateObjects: false, lineWidth: 0 })

export const load = file => loadScenario(textOf(file), 'scenario.yaml')

export const errorsOf = ({ problems }): string =>
  problems
    .filter(({ severity }) => severity === 'error')
    .map(({ code, message }) => `${code} ${plain(message)}`)
    .join('; ')

export const targetsOf = (file): string[] => file.expect.map(target => target.that ?? target)

export const isCap = error => error.name === 'KernelLimitError' && error.limit === 'max-events'

/** Computes a value at its first use. */
function once(compute) {
  let cached = null
  return () => (cached ??= { value: compute() }).value
}

/** The searches for advice and the side runs of importance sampling take seconds, so a subject may go without them. */
export function subjectOf(file, { withSearches = true, withSideRuns = true, product = NINES } = {}) {
  const loaded = once(() => load(file))

  /** Null if formulas decline the scenario. */
  function solve({ scenario, draft }, options) {
    try {
      return product.solveScenario(scenario, { file: 'scenario.yaml', reproduce: '', draft, ...options })
    } catch (error) {
      if (['NoFormulaError', 'AnalysisLimitError'].includes(error.name)) return null
      throw error
    }
  }

  /** The result, with the figures of each service in each trial as `rows`. */
  async function run(changed, { mostEvents = EVENTS.anyTrial, mayForce = false, ...options }) {
    const read = load({ ...changed, limits: { ...changed.limits, 'events-per-trial': mostEvents } })
    if (read.scenario === null) throw new Error(`a change of the file is refused: ${errorsOf(read)}`)
    const rows = []
    const stop = { requested: false }
    // A stop after the last trial leaves out the side runs. It would leave out the sample of the traffic too.
    const endsWithTrials = !(mayForce && withSideRuns) && file.traffic === undefined
    const result = await product.runStudy(read.scenario, {
      workers: 1,
      file: 'scenario.yaml',
      precision: 0,
      stop,
      onProgress: ({ done, asked }) => (stop.requested = endsWithTrials && done === asked),
      onRows: all => rows.push(...all),
      ...options,
    })
    return { result, rows }
  }

  const firstTrial = once(() => run(file, { trials: 1, seed: 'short', mostEvents: EVENTS.firstTrial }))

  /** As many trials as the events allow. */
  async function trialsFor(events: number, least: number) {
    const { result } = await firstTrial()
    return Math.max(Math.round(events / (result.events + EVENTS.startOfTrial)), least)
  }

  const longRun = once(async () => {
    const trials = await trialsFor(EVENTS.longRun, 3)
    return (await run(file, { trials, seed: 'long', trialsOnly: true })).result
  })

  /**
   * A still longer run with another seed, whose confidence intervals are at 99.9%.
   *
   * @param stretch a factor on the horizon
   */
  async function confirmingRun(targets: string[], stretch = 1) {
    const horizon = file.horizon.replace(/\d+/, number => `${number * stretch}`)
    const trials = await trialsFor(EVENTS.confirmation / stretch, CONFIRMING_TRIALS)
    const changed = { ...file, horizon, expect: targets.map(target => `${target} at 99.9%`) }
    return (await run(changed, { trials, seed: 'confirming', trialsOnly: true })).result
  }

  /** The largest factor on the horizon that a confirming run can afford. A horizon may have up to 285 years. */
  async function affordableStretch() {
    const { result } = await firstTrial()
    const stretch = Math.round(EVENTS.confirmation / CONFIRMING_TRIALS / result.events)
    return Math.min(Math.max(stretch, 3), 200)
  }

  /** A short run as the command makes it; null without side runs. */
  async function advisedRun() {
    if (!withSideRuns) return null
    await firstTrial()
    const { result } = await run(file, { trials: 3, seed: 'short', mayForce: true })
    return product.withAdvice(result, loaded())
  }

  return {
    file,
    loaded,
    run,
    firstTrial,
    longRun,
    confirmingRun,
    affordableStretch,
    advisedRun: once(advisedRun),
    solution: once(() => solve(loaded(), { cutSets: { most: 5, maxOrder: null }, searches: withSearches })),
    solveChanged: changed => solve(load(changed), { cutSets: null, searches: false, details: false }),
  }
}
