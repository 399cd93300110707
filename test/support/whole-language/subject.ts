/** A scenario under examination, and the answers that several laws share. */
import { stringify } from 'yaml'
import { withAdvice } from '../../../src/app/library/advice/index.js'
import { plain } from '../../../src/base/diagnostics/index.js'
import { loadScenario, runStudy, solve } from '../../../src/index.js'

/** The functions under test. The tests of the laws replace them by faulty ones. */
export const NINES = { solve, runStudy, withAdvice }

/** Work is counted in events, so that a seed gives the same findings on every machine. */
const EVENTS = {
  /** A scenario with more in its first trial is capped: only laws that need no simulation are tried. */
  firstTrial: 40_000,
  /** Later trials may be unluckier than the first. */
  anyTrial: 2_000_000,
  longRun: 100_000,
  confirmation: 1_500_000,
  /** Setting up a trial and summing it up take about as long as this many. */
  startOfTrial: 300,
}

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

export function subjectOf(file, product = NINES) {
  const loaded = once(() => load(file))

  /** Null if formulas decline the scenario. */
  function solved(read, options = {}) {
    try {
      return product.solve(read, options)
    } catch (error) {
      if (['NoFormulaError', 'AnalysisLimitError'].includes(error.name)) return null
      throw error
    }
  }

  /** The result, with the figures of each service in each trial as `rows`. */
  async function run(changed, { mostEvents = EVENTS.anyTrial, ...options }) {
    const read = load({ ...changed, limits: { ...changed.limits, 'events-per-trial': mostEvents } })
    if (read.scenario === null) throw new Error(`a change of the file is refused: ${errorsOf(read)}`)
    const rows = []
    const onRows = all => rows.push(...all)
    const result = await product.runStudy(read.scenario, {
      workers: 1,
      file: 'scenario.yaml',
      precision: 0,
      onRows,
      ...options,
    })
    return { result, rows }
  }

  const firstTrial = once(() => run(file, { trials: 1, seed: 'short', mostEvents: EVENTS.firstTrial }))

  /** As many trials as the events allow. */
  async function trialsFor(events: number, least: number, most: number) {
    const { result } = await firstTrial()
    return Math.min(Math.max(Math.round(events / (result.events + EVENTS.startOfTrial)), least), most)
  }

  const longRun = once(async () => {
    const trials = await trialsFor(EVENTS.longRun, 4, 200)
    return (await run(file, { trials, seed: 'long', trialsOnly: true })).result
  })

  /**
   * A still longer run with another seed, whose confidence intervals are at 99.99%.
   *
   * @param stretch a factor on the horizon, by which the effects of the start shrink
   */
  async function confirmingRun(targets: string[], stretch = 1) {
    const horizon = file.horizon.replace(/\d+/, number => `${number * stretch}`)
    const trials = await trialsFor(EVENTS.confirmation / stretch, 16, 2000)
    const changed = { ...file, horizon, expect: targets.map(target => `${target} at 99.99%`) }
    return (await run(changed, { trials, seed: 'confirming', trialsOnly: true })).result
  }

  return {
    file,
    loaded,
    run,
    firstTrial,
    longRun,
    confirmingRun,
    solution: once(() => solved(loaded(), { cutSets: 5 })),
    /** Without a draft, the search for changes does not read the file again, which takes most of its time. */
    solveChanged: changed => solved({ ...load(changed), draft: null }),
    advisedRun: once(async () => product.withAdvice(await longRun(), loaded())),
  }
}
