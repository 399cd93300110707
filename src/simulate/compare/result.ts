import { sum } from '../../base/numerics/index.js'
import {
  type ComparedVariant,
  type CompareResult,
  confirm,
  type Estimate,
  type ExpectationResult,
  getsShare,
  INFINITE_LATENCY,
  type Verdict,
  version,
  withShare,
  worst,
} from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { differingKeys } from '../../scenario/variants/index.js'
import type { StudyTrials } from '../study/index.js'
import { breakEvenOf, costsOf } from './costs.js'
import { decidingNotesOf } from './deciding-notes.js'
import type { ComparisonDesign } from './design.js'
import { differenceBetween } from './evidence.js'
import { boundsOf, failedShareOf } from './failed-requests.js'
import { described, failuresBeside, isLatency, protocolOptions, textOf } from './measures.js'
import { notesOf, probeNotesOf } from './notes.js'
import { LEVEL } from './ranking.js'
import { requestFiguresOf } from './request-figures.js'
import { priceOf, type SelectionState, selectionStateOf } from './selection-state.js'
import type { Tally } from './tally.js'
import { figuresOf } from './variant-figures.js'
import { isMeasured } from './variant-run.js'

export interface ComparisonEnd {
  readonly stopped: CompareResult['stopped']
  /** The number of trials that a command must name to end at the same point, or null. */
  readonly cutAt: number | null
}

/** What was simulated, by variant. */
interface Simulated {
  readonly tallies: ReadonlyMap<number, Tally>
  /** With the side runs for the causes; null without trials. */
  readonly studies: readonly (StudyTrials | null)[]
  readonly targets: readonly (readonly ExpectationResult[])[]
}

type Estimates = readonly (Estimate | null)[]

export function resultOf(
  design: ComparisonDesign,
  { tallies, studies, targets }: Simulated,
  ending: ComparisonEnd,
  timelines: boolean,
): CompareResult {
  // A comparison knows no share of the ranges, so with `certainty` it cannot decide a --target.
  const certainty =
    design.question === 'target' && getsShare(design.by)
      ? design.runs.find(({ scenario }) => scenario.certainty !== undefined)?.scenario.certainty
      : undefined
  const { runs, by, question, seed, availability } = design
  const selection = selectionStateOf(design)
  const known = new Map<string, Estimates>()
  const of = (measure: Measure | null): Estimates => {
    if (measure === null) return []
    const key = textOf(measure)
    return known.get(key) ?? known.set(key, estimatesOf(design, measure, selection.leader)).get(key)!
  }
  const [estimates, unavailabilities] = [of(by), of(availability)]
  const costs = costsOf(design, of, question === 'ranking' ? (design.reference ?? selection.leader) : null)
  const blind = runs.filter((_, v) => estimates[v] === null || (design.earlier !== null && selection.tests[v] === null))
  const [failures = []] = isLatency(by) ? failuresBeside(by, runs[0].scenario).map(of) : []
  // Infinite latencies cannot be told apart, and neither can figures with a limit of the model.
  const undecided =
    (question === 'ranking' && selection.unranked) ||
    (question === 'baseline' && selection.tests.some(test => test?.finding === 'unknown'))
  const ranked = question === 'ranking' && selection.unseen === null && blind.length === 0 && !undecided
  const order = orderOf(design, estimates, ranked || (undecided && question === 'ranking') ? selection.leader : null)
  const meets = selection.meets.map(verdict => verdict && confirm(verdict, { certainty }))
  const best = ranked ? selection.leader : order.find(v => meets[v] === 'pass')
  const requests = requestFiguresOf(design.requests, runs, studies, of)
  const traced = timelines && question !== 'curve' && ending.stopped !== 'interrupted'
  const settings = question === 'ranking' || question === 'target' ? differingKeys(runs.map(({ tree }) => tree)) : []
  const variants = order.map((v): ComparedVariant => {
    const [{ name, at, text, evidence }, test, tally] = [runs[v], selection.tests[v], tallies.get(v)]
    return {
      ...{ name, at, text, exact: evidence(by).exact !== null, trials: tally?.trials ?? 0 },
      ...(evidence(by).forced && { sideRuns: evidence(by).forced!.sideRuns }),
      ...(settings[v] && { settings: settings[v] }),
      estimate: estimates[v],
      ...(failures[v] && { failed: failures[v] }),
      unavailability: unavailabilities[v] ?? null,
      difference: test && {
        to: test.to,
        estimate: test.estimate,
        finding: question === 'ranking' && test.unseen !== null ? 'unknown' : test.finding,
        pairing: test.difference.pairing,
      },
      meets: meets[v] ?? null,
      ...(targets[v].length > 0 && { targets: targets[v].map(one => withShare(one, runs[v].scenario.certainty)) }),
      ...(requests[v] && { requests: requests[v] }),
      cost: costs[v],
      ...figuresOf(design, runs[v], studies[v], measure => of(measure)[v], traced),
    }
  })
  const answered =
    blind.length > 0 || undecided ? 'unknown' : confirm(verdictOnAnswer(design, selection), { certainty })
  const breakEven = design.rules.matters === null ? breakEvenOf(design) : null
  const blindNames = blind.map(({ name }) => name)
  const placeholders = Math.max(...design.input.files.map(({ scenario }) => scenario.placeholders ?? 0))
  const { hours } = availability ? described(availability, runs[0].scenario) : {}
  return {
    format: 'nines.compare/1',
    version,
    name: runs[0].scenario.name,
    ...(runs[0].scenario.question && { scenarioQuestion: runs[0].scenario.question }),
    ...(placeholders > 0 && { placeholders }),
    seed,
    question,
    by: described(by, runs[0].scenario),
    ...(availability && { service: availability.subject }),
    ...(hours && { serviceHours: hours }),
    ...(design.blamed && { causesOf: described(design.blamed, runs[0].scenario) }),
    verdict: worst([answered, ...selection.expectations.map(({ verdict }) => verdict)]),
    stopped: ending.stopped,
    best: best === undefined ? null : runs[best].name,
    tied: selection.tied.map(v => runs[v].name),
    open: (certainty === undefined ? selection.open : order).map(v => runs[v].name),
    level: LEVEL,
    matters: design.rules.matters ?? breakEven,
    ...(breakEven !== null && { mattersByPrices: true }),
    target: design.input.request.target ?? null,
    ...(design.target !== null && { targetValue: design.target }),
    axes: design.axes,
    variants,
    expectations: selection.expectations,
    notes: [
      ...notesOf(design, selection, best, blindNames),
      ...probeNotesOf(runs, tallies),
      ...decidingNotesOf(design, tallies),
    ],
    events: sum([...tallies.values()].map(({ events }) => events)),
    reproduce: commandOf(design, ending),
  }
}

/** A value may move by this share of the way to an end of its interval. */
const MOST_MOVED = 0.8

/**
 * A variant that was dropped early shares the luck of its few trials with the leader. Its value is therefore that of the
 * leader plus their difference, so that a table adds up. It stays inside the interval that gave the variant its verdicts.
 */
function estimatesOf({ runs, question }: ComparisonDesign, measure: Measure, leader: number): Estimates {
  const all = runs.map(run => (isMeasured(run, measure) ? run.evidence(measure) : null))
  const lead = all[leader]
  const base = question === 'ranking' && lead !== null ? boundsOf(lead, LEVEL) : null
  return all.map(evidence => {
    const own = evidence && boundsOf(evidence, LEVEL)
    if (
      own === null ||
      base === null ||
      !evidence!.needsTrials ||
      (evidence!.trials === lead!.trials && lead!.needsTrials)
    )
      return own
    const difference = Math.max(own.high, base.high) < INFINITE_LATENCY ? differenceBetween(evidence!, lead!) : null
    if (difference === null) return own
    const moved = base.value + difference.value - own.value
    return {
      ...own,
      value:
        own.value + Math.min(MOST_MOVED * (own.high - own.value), Math.max(MOST_MOVED * (own.low - own.value), moved)),
    }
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
