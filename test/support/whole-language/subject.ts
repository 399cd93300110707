/** A scenario under examination, and the answers that several invariants share. */
import { stringify } from 'yaml'
import { withAdvice } from '../../../src/app/library/advice/index.js'
import { plain } from '../../../src/base/diagnostics/index.js'
import { loadScenario, runStudy } from '../../../src/index.js'
import { compile, runTrial, startWorld } from '../../../src/simulate/cluster/index.js'
import { CannotCompare, ComparisonInput, compare, designOf } from '../../../src/simulate/compare/index.js'
import { unsolved } from '../../../src/simulate/compare/runner.js'
import { solveScenario } from '../../../src/solve/result/index.js'

/** The functions under test. The tests of the invariants replace them by faulty ones. */
export const NINES = { solveScenario, runStudy, runTrial, startWorld, withAdvice, compare }

/** Work is counted in events, so that a seed gives the same findings on every machine. */
const EVENTS = {
  /** A scenario with more in its first trial is capped: only invariants that need no simulation are tried. */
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

/** The file with failures that are a hundred times as rare. Those of years stay, because a time has at most 285. */
export const sturdier = file =>
  JSON.parse(JSON.stringify(file).replace(/"mtbf":"\d+(?=[md]")/g, (number: string) => `${number}00`))

/** Computes a value at its first use. An error is thrown again at every use. */
function once(compute) {
  let outcome = null
  return () => {
    try {
      outcome ??= { value: compute() }
    } catch (error) {
      outcome = { error }
    }
    if ('error' in outcome) throw outcome.error
    return outcome.value
  }
}

/** The searches for advice and the side runs of importance sampling take seconds, and further runs double the time, so a subject may go without them. */
export function subjectOf(file, options = {}) {
  const {
    withSearches = true,
    withSideRuns = true,
    withComparison = true,
    withRenamedRun = true,
    withHeldAdvice = true,
    product = NINES,
  } = options
  const loaded = once(() => load(file))

  /** Null if formulas decline the scenario. */
  function solve({ scenario, draft }, request) {
    try {
      return product.solveScenario(scenario, { file: 'scenario.yaml', reproduce: '', draft, ...request })
    } catch (error) {
      if (['NoFormulaError', 'AnalysisLimitError'].includes(error.name)) return null
      throw error
    }
  }

  function scenarioOf(changed, mostEvents: number) {
    const read = load({ ...changed, limits: { ...changed.limits, 'events-per-trial': mostEvents } })
    if (read.scenario === null) throw new Error(`a change of the file is refused: ${errorsOf(read)}`)
    return read.scenario
  }

  /** The events of one trial with all its requests, and what happened to each service and workload. */
  function trialOf(changed, mostEvents = EVENTS.anyTrial) {
    const { traffic: _, ...scenario } = scenarioOf(changed, mostEvents)
    const { events, services, workloads } = product.runTrial(compile(scenario), 'short', 1)
    const ofServices = services.map(({ downtime, outages, longest, replication }, s) => [
      scenario.services[s].id,
      { downtime, outages, longest: longest?.length, lost: replication?.lost },
    ])
    const ofWorkloads = workloads.map(({ requests, failed, latency }, w) => [
      scenario.workloads[w].id,
      { requests, failed, latency },
    ])
    return { events, figures: Object.fromEntries([...ofServices, ...ofWorkloads]) }
  }

  function run(changed, { mayForce = false, ...request }) {
    const stop = { requested: false }
    // A stop after the last trial leaves out the side runs. It would leave out the sample of the traffic too.
    const endsWithTrials = !(mayForce && withSideRuns) && file.traffic === undefined
    return product.runStudy(scenarioOf(changed, EVENTS.anyTrial), {
      workers: 1,
      file: 'scenario.yaml',
      precision: 0,
      stop,
      onProgress: ({ done, asked }) => (stop.requested = endsWithTrials && done === asked),
      ...request,
    })
  }

  const firstTrial = once(() => trialOf(file, EVENTS.firstTrial))

  /** As many trials as the events allow. */
  function trialsFor(events: number, least: number) {
    return Math.max(Math.round(events / (firstTrial().events + EVENTS.startOfTrial)), least)
  }

  const longRun = once(() => {
    const trials = trialsFor(EVENTS.longRun, 3)
    return run(file, { trials, seed: 'long', trialsOnly: true })
  })

  /**
   * A still longer run with another seed, whose confidence intervals are at 99.9%.
   *
   * @param stretch a factor on the horizon
   */
  function confirmingRun(targets: string[], stretch = 1) {
    const horizon = file.horizon.replace(/\d+/, number => `${number * stretch}`)
    const trials = trialsFor(EVENTS.confirmation / stretch, CONFIRMING_TRIALS)
    const changed = { ...file, horizon, expect: targets.map(target => `${target} at 99.9%`) }
    return run(changed, { trials, seed: 'confirming', trialsOnly: true })
  }

  /** The largest factor on the horizon that a confirming run can afford. A horizon may have up to 285 years. */
  function affordableStretch() {
    const stretch = Math.round(EVENTS.confirmation / CONFIRMING_TRIALS / firstTrial().events)
    return Math.min(Math.max(stretch, 3), 200)
  }

  /** A short run as the command makes it; null without side runs. */
  async function advisedRun() {
    if (!withSideRuns) return null
    // It throws for a capped scenario.
    firstTrial()
    const result = await run(file, { trials: 3, seed: 'short', mayForce: true })
    return product.withAdvice(result, loaded())
  }

  /** Two trials, in which rare causes stay unseen and formulas may decide, with their rows for CSV. */
  async function shortRun() {
    // It throws for a capped scenario.
    firstTrial()
    const rows = []
    const result = await run(file, { trials: 2, seed: 'short', onTrialRows: found => rows.push(...found) })
    return { result, rows }
  }

  /** Two balancers if there is one, and otherwise the file against one whose parts fail more rarely. Null if declined. */
  async function comparison() {
    if (!withComparison) return null
    firstTrial()
    const limited = { ...file, variants: undefined, limits: { ...file.limits, 'events-per-trial': EVENTS.anyTrial } }
    const hasBalancer = file.services.shop?.balancer !== undefined
    const files = (hasBalancer ? [limited] : [limited, sturdier(limited)]).map((one, i) => ({
      file: `${i}.yaml`,
      ...load(one),
    }))
    if (files.some(({ scenario }) => scenario === null)) return null
    const request = { trials: 2, ...(hasBalancer && { balancers: 'round-robin,envoy', service: 'shop' }) }
    try {
      const design = designOf(new ComparisonInput(files, request))
      const rows = []
      // As in `run`, a stop after the last trial leaves out the side runs of the targets.
      const stop = { requested: false }
      function onRows(_, found) {
        rows.push(...found)
        const finished = new Set(rows.filter(({ trial }) => trial === request.trials).map(({ variant }) => variant))
        stop.requested = finished.size === unsolved(design).length && file.traffic === undefined
      }
      return { design, rows, result: await product.compare(design, { workers: 1, timelines: true, onRows, stop }) }
    } catch (error) {
      if (error instanceof CannotCompare) return null
      throw error
    }
  }

  return {
    file,
    product,
    /** Another file, examined with the same effort. */
    withFile: other => subjectOf(other, options),
    withRenamedRun,
    withHeldAdvice,
    shortRun: once(shortRun),
    comparison,
    loaded,
    run,
    trialOf,
    firstTrial,
    longRun,
    confirmingRun,
    affordableStretch,
    advisedRun: once(advisedRun),
    solution: once(() => solve(loaded(), { cutSets: { most: 5, maxOrder: null }, searches: withSearches })),
    solveChanged: changed => solve(load(changed), { cutSets: null, searches: false, details: false }),
  }
}
