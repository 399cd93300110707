/**
 * Global sensitivity analysis (`--what-matters`): the share of the variance of a metric that each uncertain input
 * causes, as first-order and total Sobol indices.
 *
 * The sample has the pick-and-freeze design. For k inputs, a row has k + 2 scenarios: two independent random points a
 * and b, and for each input the point a with only that input taken from b. Each simulated scenario is evaluated twice,
 * with separate halves of its trials, so that `sobolIndices` can tell the noise of trials from the effect of inputs.
 */
import type { Problem } from '../../base/diagnostics/index.js'
import { SeedTree } from '../../base/random/index.js'
import { type SobolIndices, sobolIndices, type TrialObservation } from '../../base/statistics/decisions/index.js'
import {
  INFINITE_LATENCY,
  type InfluenceResult,
  isAbout,
  type Note,
  scenarioWarnings,
  traitsOf,
  version,
} from '../../results/index.js'
import { type Measure, moduleOptions, type Scenario } from '../../scenario/index.js'
import {
  isNeededFor,
  readVariant,
  scaledInputs,
  type UncertainInput,
  uncertainInputs,
} from '../../scenario/variants/index.js'
import { formulaFor, Model, outagePrices } from '../../solve/model/index.js'
import type { Plan } from '../cluster/index.js'
import { BatchRunner, boundUnseenFaults, chooseLargestCause, eventsOfPiece, isRare, turn } from '../study/index.js'
import { readVaried, within } from './axes.js'
import { decidingMeasure } from './default-metric.js'
import { capped } from './latencies.js'
import { availabilityOf, described, requireMeasure, textOf, toSimulate } from './measures.js'
import { estimatorOf, observerOf } from './observing.js'
import { LEVEL } from './ranking.js'
import { CannotCompare, type ComparisonInput, type Execution } from './request.js'
import { swingsOf } from './swings.js'

const MOST_INPUTS = 50
const MOST_NAMED = 3
const FACTOR = 2
const POINTS = { solved: 300, simulated: 100 }
const FEWEST_POINTS = 20
/**
 * Of many inputs most are negligible, and a few points show that. The bound is a heuristic: a tenth of the least share
 * that a report prints. With few inputs the screening would cost more than it saves.
 */
const SCREENING_POINTS = 30
const NEGLIGIBLE = 0.001
const FEW_INPUTS = 8
/** The ends of the ranges are simulated once for this many points, which adds about a fifth to the work. */
const POINTS_FOR_REPEAT = 10
/** All simulated scenarios are in memory at once. */
const MOST_SIMULATED = 20_000
/** By default the trials of one evaluation have about this many events. */
const EVENTS_OF_EVALUATION = 50_000

/** Two independent values of the metric for each point. */
interface Evaluated {
  readonly values: readonly (readonly [number, number])[]
  readonly trials: number
  readonly notes: readonly Note[]
}

interface Sample {
  readonly by: Measure
  readonly seed: string
  readonly count: number
  /** Number of successive points that form a row. */
  readonly width: number
  scenarioAt(point: number): Scenario
}

/**
 * Sobol indices of the inputs of the first file. Null if it was stopped.
 *
 * @param factor range of the inputs that have none
 * @throws CannotCompare
 */
export async function whatMatters(
  input: ComparisonInput,
  factor: number | undefined,
  execution: Execution,
): Promise<InfluenceResult | null> {
  const [{ scenario, original }] = input.files
  const all = inputsOf(input, factor)
  refuseMany(input, all)
  const ends = all.flatMap(({ name, at }) =>
    [0, 1].flatMap(share => readVariant(original, { name, changes: at(share) }, [])?.scenario ?? []),
  )
  const { by, otherwise, notes } = decidingMeasure(input, [scenario, ...ends], 'nothing-else')
  const needed = all.filter(one => otherwise !== null || isNeededFor(by, original, one))
  // If none is needed, the report shows that by indices of zero.
  const inputs = needed.length > 0 ? needed : all
  if (inputs.length === 0 || inputs.length > MOST_INPUTS) throw wrongNumber(`${inputs.length}`)
  // Failed requests come first. Where none fails, the latency is left.
  const failed = otherwise && (await influenceOn(otherwise, input, inputs, factor, execution))
  const found =
    otherwise !== null && failed?.mean !== 0 ? failed : await influenceOn(by, input, inputs, factor, execution)
  const leftOut = all.filter(one => !inputs.includes(one))
  const warnings = scenarioWarnings(input.files[0].problems)
  return found && { ...found, notes: [...warnings, ...found.notes, ...notes, ...notesOnLeftOut(leftOut, by)] }
}

function notesOnLeftOut(inputs: readonly UncertainInput[], by: Measure): Note[] {
  if (inputs.length === 0) return []
  const names = inputs.slice(0, MOST_NAMED).map(({ name }) => name)
  const others = inputs.length > MOST_NAMED ? ` and ${inputs.length - MOST_NAMED} more inputs` : ''
  const message = `${textOf(by)} does not depend on ${names.join(', ')}${others}, so the analysis leaves that out`
  return [{ code: 'R562', severity: 'note', message }]
}

async function influenceOn(
  by: Measure,
  input: ComparisonInput,
  inputs: readonly UncertainInput[],
  factor: number | undefined,
  execution: Execution,
  simulate = input.request.simulate,
): Promise<InfluenceResult | null> {
  const { request } = input
  const [{ file, scenario, original }] = input.files
  requireMeasure(file, scenario, by)
  const solvable = !simulate && request.trials === undefined && formulaFor(new Model(scenario), by) !== null
  const { seed = scenario.seed, points = solvable ? POINTS.solved : POINTS.simulated } = request
  if (points < FEWEST_POINTS) throw new CannotCompare(`--what-matters needs at least ${FEWEST_POINTS} --points`)
  const analyse = async (varied: readonly UncertainInput[], rows: number) => {
    const sample = sampleOf(input, inputs, varied, { by, seed }, rows)
    const found = await (solvable ? solveAll(sample, execution) : simulateAll(sample, input, execution))
    return found === null || found === 'no-formula' ? found : { ...found, ...indicesOf(found, sample) }
  }
  const isScreened = solvable && inputs.length > FEW_INPUTS && points > SCREENING_POINTS
  const rough = await analyse(inputs, isScreened ? SCREENING_POINTS : points)
  if (rough === null) return null
  const kept = rough === 'no-formula' ? [] : inputs.filter((_, i) => rough.inputs[i].total.high > NEGLIGIBLE)
  const found = isScreened && rough !== 'no-formula' ? await analyse(kept, points) : rough
  if (rough === 'no-formula' || found === 'no-formula') return influenceOn(by, input, inputs, factor, execution, true)
  if (found === null) return null
  const { mean, variance, noise } = found
  const indices = inputs.map((one, i) => (isScreened && found.inputs[kept.indexOf(one)]) || rough.inputs[i])
  const repeats = solvable ? 1 : Math.ceil(points / POINTS_FOR_REPEAT)
  const swings = await swingsOf(original, inputs, repeats, (scenarios, width) => {
    const ends = { by, seed, width, count: scenarios.length, scenarioAt: (point: number) => scenarios[point] }
    return valuesOf(solvable ? solveAll(ends, execution) : simulateAll(ends, input, execution))
  })
  if (execution.stop?.requested) return null
  const target = scenario.expectations.find(one => textOf(one) === textOf(by))
  const options = ['--what-matters', ...(factor === undefined ? [] : ['--factor', `${factor}`])]
  return {
    format: 'nines.influence/1',
    version,
    name: scenario.name,
    seed,
    by: described(by, scenario),
    points,
    trials: found.trials,
    mean,
    ...(scenario.placeholders && { placeholders: scenario.placeholders }),
    fromInputs: Math.sqrt(variance),
    // `noise` is the variance of an evaluation with `found.trials / 2` trials. A variance is inversely proportional to
    // the trials, so this is the standard error of a run with the trials of the file.
    fromTrials: Math.sqrt((noise * found.trials) / 2 / scenario.trials),
    studyTrials: scenario.trials,
    ...(swings && { centre: swings.centre }),
    ...(target && { target: { text: target.text, op: target.op, threshold: target.threshold } }),
    inputs: inputs
      .map(({ name, range }, i) => ({ name, range, ...indices[i], ...(swings && { ends: swings.ends[i] }) }))
      .sort((a, b) => b.total.value - a.total.value),
    notes: found.notes,
    text: original.text,
    reproduce: input.command({ seed }, [...options, ...moduleOptions([scenario])]),
  }
}

/** Null where the ends of the ranges give no value. The indices do not need them. */
async function valuesOf(evaluation: Promise<Evaluated | 'no-formula' | null>): Promise<number[] | null> {
  try {
    const found = await evaluation
    return found === null || found === 'no-formula' ? null : found.values.map(([x, y]) => (x + y) / 2)
  } catch (error) {
    if (error instanceof CannotCompare) return null
    throw error
  }
}

/**
 * The ranges of `--vary` and of the file. With a factor, or without any range, failure rates and times are scaled too. A
 * range of `--vary` replaces every other whose path contains its key as whole steps, as `nodes.db.mttr` does `db.mttr`.
 */
function inputsOf(input: ComparisonInput, factor: number | undefined): UncertainInput[] {
  const { tree } = input.files[0].original
  const typed = readVaried(input).map((together): UncertainInput => {
    const [{ key, values, range }] = together
    if (range === null)
      throw new CannotCompare(`--what-matters needs a range for \`${key}\``, 'write one such as 5m..2h')
    const at = within(together, input)
    return { name: key, range: values[0].text, at: share => at(share).changes }
  })
  const written = uncertainInputs(tree)
  const scaled = factor !== undefined || typed.length + written.length === 0 ? scaledInputs(tree, factor ?? FACTOR) : []
  const isTyped = ({ name }: UncertainInput): boolean =>
    typed.some(input => `.values.${name}.`.includes(`.${input.name}.`))
  return [...[...scaled, ...written].filter(input => !isTyped(input)), ...typed]
}

/**
 * Each input costs several readings of the file, so this stops at the first one too many. A metric of requests, which
 * may be chosen later, needs all inputs, and so no fewer than the usual metric.
 */
function refuseMany(input: ComparisonInput, all: readonly UncertainInput[]): void {
  if (all.length <= MOST_INPUTS) return
  const [{ scenario, original }] = input.files
  const { by } = decidingMeasure(input, [scenario], 'never')
  let needed = 0
  if (all.some(one => isNeededFor(by, original, one) && ++needed > MOST_INPUTS)) throw wrongNumber('more')
}

const wrongNumber = (count: string): CannotCompare =>
  new CannotCompare(
    `--what-matters supports 1 to ${MOST_INPUTS} inputs, and here are ${count}`,
    'name the inputs under `values`, or mark them as in `mtbf: { uncertain: 40d..90d }`',
  )

function indicesOf({ values }: Evaluated, { count, width }: Sample): SobolIndices {
  const rows = Array.from({ length: count / width }, (_, row) => {
    const [a, b, ...mixed] = values.slice(row * width, (row + 1) * width)
    return { a, b, mixed }
  })
  return sobolIndices(rows, LEVEL)
}

/** @param varied the inputs that get an index. The others are drawn too. */
function sampleOf(
  input: ComparisonInput,
  inputs: readonly UncertainInput[],
  varied: readonly UncertainInput[],
  study: Pick<Sample, 'by' | 'seed'>,
  rows: number,
): Sample {
  const seeds = new SeedTree(study.seed).branch('inputs')
  const width = varied.length + 2
  const scenarioAt = (point: number): Scenario => {
    const row = Math.floor(point / width)
    const column = point % width
    const changes = inputs.flatMap(one => {
      // Column 0 is the point a, column 1 is b, and column i + 2 is a with input i from b.
      const side = column === 1 || one === varied[column - 2] ? 'b' : 'a'
      return one.at(seeds.stream(one.name, `${row}`, side).unit())
    })
    const problems: Problem[] = []
    const read = readVariant(input.files[0].original, { name: `point ${row + 1}`, changes }, problems)
    if (read !== null) return read.scenario
    input.problems.push(...problems.filter(({ severity }) => severity === 'error'))
    throw new CannotCompare(
      'the ranges of the inputs contain a scenario with errors',
      'use narrower ranges or a smaller --factor',
    )
  }
  return { ...study, count: rows * width, width, scenarioAt }
}

/** Ends with `no-formula` at the first point that has none. */
async function solveAll(
  { by, count, scenarioAt }: Sample,
  { stop, onProgress }: Execution,
): Promise<Evaluated | 'no-formula' | null> {
  const values: [number, number][] = []
  let exact = true
  while (values.length < count) {
    if (stop?.requested) return null
    const found = formulaFor(new Model(scenarioAt(values.length)), by)
    if (found === null) return 'no-formula'
    exact &&= found.exact
    values.push([found.value, found.value])
    onProgress?.(() => `${values.length} of ${count} scenarios solved`)
    await turn()
  }
  const message =
    'the formulas give long-run values, with failovers to first order and no false suspicions; --simulate includes the rest'
  return { values, trials: 0, notes: exact ? [] : [{ code: 'R425', severity: 'note', message }] }
}

/** The points of a row share their trials, and different rows have different ones. */
async function simulateAll(
  sample: Sample,
  { request }: ComparisonInput,
  execution: Execution,
): Promise<Evaluated | null> {
  const { by, seed, count, width } = sample
  if (count > MOST_SIMULATED) {
    throw new CannotCompare(
      `this would simulate ${count} scenarios; the maximum is ${MOST_SIMULATED}`,
      'use fewer --points',
    )
  }
  const scenarios = Array.from({ length: count }, (_, point) => toSimulate(sample.scenarioAt(point), [by], request))
  if (scenarios[0].traffic !== undefined) {
    throw new CannotCompare(
      '--what-matters does not support sampled traffic',
      'use --traffic full with a short horizon',
    )
  }
  const batches = new BatchRunner(scenarios, { ...execution, seed, needsEveryRequest: true })
  try {
    const trialsPerHalf = Math.ceil(
      (request.trials ?? EVENTS_OF_EVALUATION / (batches.eventsPerTrial(0) + eventsOfPiece)) / 2,
    )
    function* ranges() {
      for (let variant = 0; variant < count && !execution.stop?.requested; variant++)
        yield { variant, first: Math.floor(variant / width) * 2 * trialsPerHalf + 1, count: 2 * trialsPerHalf }
    }
    const values: [number, number][] = []
    const estimator = estimatorOf(by)
    let infinite = false
    // An infinite latency has no variance.
    const finite = (trials: readonly TrialObservation[]) => {
      const found = estimator(trials)
      if (!traitsOf(by.metric).infiniteFor || found?.value !== INFINITE_LATENCY) return found
      infinite = true
      return estimator(capped(trials, by.quantile))
    }
    await batches.run(ranges(), count * 2 * trialsPerHalf, (point, trials) => {
      const observations = trials.map(observerOf(batches.plans.of(point).plan, by))
      const [x, y] = [observations.slice(0, trialsPerHalf), observations.slice(trialsPerHalf)].map(finite)
      if (x === null || y === null) {
        throw new CannotCompare(
          `${2 * trialsPerHalf} trials show too little for \`${textOf(by)}\``,
          'raise --trials or the horizon',
        )
      }
      values[point] = [x.value, y.value]
      execution.onProgress?.(() => `${values.length} of ${count} scenarios simulated`)
    })
    // A dropped range leaves a hole.
    if (values.filter(Boolean).length < count) return null
    // Only a warning depends on this, so the first point stands for all.
    const main = largestCauseOf(batches.plans.of(0).plan, by)
    const rare = main !== null && (main.cutOff || isRare(main, (count / width) * 2 * trialsPerHalf))
    const message = `outages by "${main?.label}" are too rare for these trials; use a longer horizon or more trials; --trials sets their number`
    const notes: Note[] = rare ? [{ code: 'R432', severity: 'warning', message }] : []
    if (infinite) {
      const message = `so many requests fail at some points that ${textOf(by)} is infinite, and the slowest answer stands for it; --by can name request-availability`
      notes.push({ code: 'R438', severity: 'warning', message })
    }
    return { values, trials: 2 * trialsPerHalf, notes }
  } finally {
    await batches.close()
  }
}

/** Null for a quantile or a latency, which single outages hardly move. The dearest outages stand for a cost. */
function largestCauseOf(plan: Plan, by: Measure) {
  const [priced] = isAbout(by.metric, 'cost') ? outagePrices(plan.scenario).sort((a, b) => b.price - a.price) : []
  const measure = priced === undefined ? by : availabilityOf(plan.scenario.services[priced.s].id)
  if (isAbout(measure.metric, 'cost', 'latency') || (measure.quantile > 0 && measure.quantile < 1)) return null
  const unseen = boundUnseenFaults(plan, measure)
  return unseen.missed.length === 0 ? null : chooseLargestCause(unseen, unseen.missed)
}
