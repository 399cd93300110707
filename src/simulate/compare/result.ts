import { sum } from '../../base/numerics/index.js'
import {
  type ComparedVariant,
  type CompareResult,
  type Estimate,
  INFINITE_LATENCY,
  isAbout,
  type VariantCost,
  type Verdict,
  version,
  worst,
} from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { metricNamed } from '../../scenario/variants/index.js'
import { dataFiguresOf } from './data-figures.js'
import type { ComparisonDesign } from './design.js'
import { differenceBetween } from './evidence.js'
import { boundsOf, failedShareOf } from './failed-requests.js'
import { described, failuresBeside, isLatency, protocolOptions, TOTAL_COST, textOf } from './measures.js'
import { lagNotesOf, notesOf, probeNotesOf, stormsOf, winnersOf } from './notes.js'
import { LEVEL } from './ranking.js'
import { requestFiguresOf } from './request-figures.js'
import { priceOf, type SelectionState, selectionStateOf } from './selection-state.js'
import type { Tally } from './tally.js'
import { targetsOf } from './targets.js'
import { unfinishedOf } from './variant-run.js'

export interface ComparisonEnd {
  readonly stopped: CompareResult['stopped']
  /** The number of trials that a command must name to end at the same point, or null. */
  readonly cutAt: number | null
}

type Estimates = readonly (Estimate | null)[]

export function resultOf(
  design: ComparisonDesign,
  tallies: ReadonlyMap<number, Tally>,
  ending: ComparisonEnd,
  timelines: boolean,
): CompareResult {
  const { runs, by, question, seed, availability } = design
  const selection = selectionStateOf(design)
  const of = (measure: Measure | null): Estimates =>
    measure === null ? [] : estimatesOf(design, measure, selection.leader)
  const [estimates, unavailabilities] = [of(by), of(availability)]
  const costs = costsOf(
    design,
    of(runs[0].cost && TOTAL_COST),
    isAbout(by.metric, 'cost') ? unavailabilities : estimates,
  )
  const blind = runs.filter((_, v) => estimates[v] === null || (design.earlier !== null && selection.tests[v] === null))
  const [failures = []] = isLatency(by) ? failuresBeside(by, runs[0].scenario).map(of) : []
  // Infinite latencies cannot be told apart.
  const undecided =
    (question === 'ranking' && selection.unranked) ||
    (question === 'baseline' && selection.tests.some(test => test?.finding === 'unknown'))
  const ranked = question === 'ranking' && selection.unseen === null && blind.length === 0 && !undecided
  const order = orderOf(design, estimates, ranked || (undecided && question === 'ranking') ? selection.leader : null)
  const best = ranked ? selection.leader : order.find(v => selection.meets[v] === 'pass')
  const requests = requestFiguresOf(design.requests, runs, of)
  const traced = timelines && question !== 'curve' && ending.stopped !== 'interrupted'
  const variants = order.map((v): ComparedVariant => {
    const [{ name, at, text, evidence }, test, tally] = [runs[v], selection.tests[v], tallies.get(v)]
    return {
      ...{ name, at, text, exact: evidence(by).exact !== null, trials: tally?.trials ?? 0 },
      ...(evidence(by).forced && { sideRuns: evidence(by).forced!.sideRuns }),
      estimate: estimates[v],
      ...(failures[v] && { failed: failures[v] }),
      unavailability: unavailabilities[v] ?? null,
      difference: test && {
        to: test.to,
        estimate: test.estimate,
        finding: question === 'ranking' && test.unseen !== null ? 'unknown' : test.finding,
        pairing: test.difference.pairing,
      },
      meets: selection.meets[v] ?? null,
      ...(runs[v].scenario.expectations.length > 0 && { targets: targetsOf(runs[v], design.rules) }),
      ...(requests[v] && { requests: requests[v] }),
      ...(design.lostWrites &&
        dataFiguresOf(
          runs[v],
          design.lostWrites,
          tally,
          textOf(by) === textOf(design.lostWrites) ? estimates[v] : null,
        )),
      cost: costs[v],
      downtimeByMonth: tally?.downtimeByMonth() ?? [],
      ...tally?.waiting(),
      ...(traced && tally?.worstOutage(runs[v], seed)),
    }
  })
  const flattered =
    winnersOf(design, best).some(one => unfinishedOf(one, by) > 0) ||
    stormsOf(design, best).length > 0 ||
    lagNotesOf(design, selection).length > 0
  const answered = blind.length > 0 || undecided || flattered ? 'unknown' : verdictOnAnswer(design, selection)
  const blindNames = blind.map(({ name }) => name)
  const placeholders = Math.max(...design.input.files.map(({ scenario }) => scenario.placeholders ?? 0))
  return {
    format: 'nines.compare/1',
    version,
    name: runs[0].scenario.name,
    ...(runs[0].scenario.question && { scenarioQuestion: runs[0].scenario.question }),
    ...(placeholders > 0 && { placeholders }),
    seed,
    question,
    by: described(by, runs[0].scenario),
    verdict: worst([answered, ...selection.expectations.map(({ verdict }) => verdict)]),
    stopped: ending.stopped,
    best: best === undefined ? null : runs[best].name,
    tied: selection.tied.map(v => runs[v].name),
    open: selection.open.map(v => runs[v].name),
    level: LEVEL,
    matters: design.rules.matters,
    target: design.input.request.target ?? null,
    ...(design.target !== null && { targetValue: design.target }),
    axes: design.axes,
    variants,
    expectations: selection.expectations,
    notes: [...notesOf(design, selection, best, blindNames), ...probeNotesOf(runs, tallies)],
    events: sum([...tallies.values()].map(({ events }) => events)),
    reproduce: commandOf(design, ending),
  }
}

/**
 * A variant that was dropped early shares the luck of its few trials with the leader. Its value is therefore that of the
 * leader plus their difference, so that a table adds up.
 */
function estimatesOf({ runs, question }: ComparisonDesign, measure: Measure, leader: number): Estimates {
  const lead = runs[leader].evidence(measure)
  const base = question === 'ranking' ? boundsOf(lead, LEVEL) : null
  const { unit } = metricNamed(measure.metric)
  const within = (x: number): number => Math.max(0, unit === 'unavailability' || unit === 'share' ? Math.min(1, x) : x)
  return runs.map(({ evidence }) => {
    const own = boundsOf(evidence(measure), LEVEL)
    if (own === null || !evidence(measure).needsTrials) return own
    if (own.high === INFINITE_LATENCY || base?.high === INFINITE_LATENCY) return own
    const difference =
      evidence(measure).trials === lead.trials && lead.needsTrials ? null : differenceBetween(evidence(measure), lead)
    const value = within(base === null || difference === null ? own.value : base.value + difference.value)
    return { ...own, value, low: Math.min(own.low, value), high: within(Math.max(own.high, value)) }
  })
}

/** @param leader null if there is no ranking */
function orderOf(design: ComparisonDesign, estimates: Estimates, leader: number | null): number[] {
  const { runs, question, rules } = design
  const failed = (v: number): number => failedShareOf(runs[v].evidence(design.by))
  const worse = (a: number, b: number): number =>
    rules.sign * ((estimates[a]?.value ?? 0) - (estimates[b]?.value ?? 0)) || failed(a) - failed(b)
  const all = [...runs.keys()]
  if (leader !== null) return [leader, ...all.filter(v => v !== leader).sort(worse)]
  if (question !== 'target') return all
  // Without prices, the variant that does less is taken to be cheaper.
  return all.sort((a, b) => priceOf(design, a) - priceOf(design, b) || (runs[a].cost ? worse(a, b) : worse(b, a)))
}

function costsOf(design: ComparisonDesign, totals: Estimates, metric: Estimates): (VariantCost | null)[] {
  const beats = (a: number, b: number): boolean => {
    const dearer = priceOf(design, a) - priceOf(design, b)
    const worse = design.rules.sign * ((metric[a]?.value ?? Number.NaN) - (metric[b]?.value ?? Number.NaN))
    return dearer <= 0 && worse <= 0 && dearer + worse < 0
  }
  return design.runs.map(
    ({ cost }, v, all) =>
      cost && { ...cost, total: totals[v]?.value ?? null, unbeaten: !all.some((_, other) => beats(other, v)) },
  )
}

/** Without a smallest difference that matters, `no difference found` is an answer. */
function verdictOnAnswer({ question, rules }: ComparisonDesign, { open, meets, unseen }: SelectionState): Verdict {
  if (unseen !== null || (open.length > 0 && (question === 'target' || rules.matters !== null))) return 'unknown'
  return question === 'target' && !meets.includes('pass') ? 'fail' : 'pass'
}

function commandOf({ input, seed, simulate, runs, stored }: ComparisonDesign, { cutAt }: ComparisonEnd): string {
  const limit = cutAt === null ? {} : input.request.trials === undefined ? { maxTrials: cutAt } : { trials: cutAt }
  return input.command({ seed, simulate, ...limit }, [
    ...(stored.against === undefined ? [] : ['--baseline', stored.against.file]),
    ...(stored.save === undefined ? [] : ['--save-baseline', stored.save]),
    ...protocolOptions(runs.map(({ scenario }) => scenario)),
  ])
}
