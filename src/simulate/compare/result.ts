import { sum } from '../../base/numerics/index.js'
import {
  type ComparedVariant,
  type CompareResult,
  type Estimate,
  INFINITE_LATENCY,
  type VariantCost,
  type Verdict,
  version,
  worst,
} from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { metricNamed } from '../../scenario/variants/index.js'
import type { Design } from './design.js'
import { gapBetween } from './evidence.js'
import { boundsOf, failedShareOf } from './failed-requests.js'
import { described, failuresBeside, protocolOptions, TOTAL_COST } from './measures.js'
import { notesOf } from './notes.js'
import { LEVEL } from './ranking.js'
import { priceOf, type Standing, standingOf } from './selection-state.js'
import type { Tally } from './tally.js'
import { unfinishedOf } from './unfinished.js'

export interface Ending {
  readonly stopped: CompareResult['stopped']
  /** The number of trials that a command must name to end at the same point, or null. */
  readonly cutAt: number | null
}

type Estimates = readonly (Estimate | null)[]

export function resultOf(
  design: Design,
  tallies: ReadonlyMap<number, Tally>,
  ending: Ending,
  timelines: boolean,
): CompareResult {
  const { contenders, by, question, seed, availability } = design
  const standing = standingOf(design)
  const of = (measure: Measure | null): Estimates =>
    measure === null ? [] : estimatesOf(design, measure, standing.leader)
  const [estimates, unavailabilities] = [of(by), of(availability)]
  const costs = costsOf(
    design,
    of(contenders[0].cost && TOTAL_COST),
    by.metric === 'cost' ? unavailabilities : estimates,
  )
  const blind = contenders.filter(
    (_, v) => estimates[v] === null || (design.earlier !== null && standing.duels[v] === null),
  )
  const [failures = []] = by.metric === 'latency' ? failuresBeside(by, contenders[0].scenario).map(of) : []
  // Infinite latencies cannot be told apart.
  const undecided =
    (question === 'ranking' && standing.unranked) ||
    (question === 'baseline' && standing.duels.some(duel => duel?.finding === 'unknown'))
  const ranked = question === 'ranking' && standing.unseen === null && blind.length === 0 && !undecided
  const order = orderOf(design, estimates, ranked || (undecided && question === 'ranking') ? standing.leader : null)
  const best = ranked ? standing.leader : order.find(v => standing.meets[v] === 'pass')
  const traced = timelines && question !== 'curve' && ending.stopped !== 'interrupted'
  const variants = order.map((v): ComparedVariant => {
    const [{ name, at, text, evidence }, duel, tally] = [contenders[v], standing.duels[v], tallies.get(v)]
    return {
      ...{ name, at, text, exact: evidence(by).exact !== null, trials: tally?.trials ?? 0 },
      estimate: estimates[v],
      ...(failures[v] && { failed: failures[v] }),
      unavailability: unavailabilities[v] ?? null,
      difference: duel && {
        to: duel.to,
        estimate: duel.estimate,
        finding: question === 'ranking' && duel.unseen !== null ? 'unknown' : duel.finding,
        pairing: duel.gap.pairing,
      },
      meets: standing.meets[v] ?? null,
      cost: costs[v],
      downtimeByMonth: tally?.downtimeByMonth() ?? [],
      ...(traced && tally?.worstOutage(contenders[v], seed)),
    }
  })
  const winners = question === 'baseline' ? contenders : best === undefined ? [] : [contenders[best]]
  const flattered = winners.some(one => unfinishedOf(one, by) > 0)
  const answered = blind.length > 0 || undecided || flattered ? 'unknown' : verdictOnAnswer(design, standing)
  return {
    format: 'nines.compare/1',
    version,
    name: contenders[0].scenario.name,
    seed,
    question,
    by: described(by, contenders[0].scenario),
    verdict: worst([answered, ...standing.expectations.map(({ verdict }) => verdict)]),
    stopped: ending.stopped,
    best: best === undefined ? null : contenders[best].name,
    tied: standing.tied.map(v => contenders[v].name),
    open: standing.open.map(v => contenders[v].name),
    level: LEVEL,
    matters: design.rules.matters,
    target: design.inquiry.request.target ?? null,
    axes: design.axes,
    variants,
    expectations: standing.expectations,
    notes: notesOf(
      design,
      standing,
      best,
      blind.map(({ name }) => name),
    ),
    events: sum([...tallies.values()].map(({ events }) => events)),
    reproduce: commandOf(design, ending),
  }
}

/**
 * A variant that was dropped early shares the luck of its few trials with the leader. Its value is therefore that of the
 * leader plus their difference, so that a table adds up.
 */
function estimatesOf({ contenders, question }: Design, measure: Measure, leader: number): Estimates {
  const lead = contenders[leader].evidence(measure)
  const base = question === 'ranking' ? boundsOf(lead, LEVEL) : null
  const { unit } = metricNamed(measure.metric)
  const within = (x: number): number => Math.max(0, unit === 'unavailability' || unit === 'share' ? Math.min(1, x) : x)
  return contenders.map(({ evidence }) => {
    const own = boundsOf(evidence(measure), LEVEL)
    if (own === null || evidence(measure).exact !== null) return own
    if (own.high === INFINITE_LATENCY || base?.high === INFINITE_LATENCY) return own
    const gap =
      evidence(measure).trials === lead.trials && lead.exact === null ? null : gapBetween(evidence(measure), lead)
    const value = within(base === null || gap === null ? own.value : base.value + gap.value)
    return { ...own, value, low: Math.min(own.low, value), high: within(Math.max(own.high, value)) }
  })
}

/** @param leader null if there is no ranking */
function orderOf(design: Design, estimates: Estimates, leader: number | null): number[] {
  const { contenders, question, rules } = design
  const failed = (v: number): number => failedShareOf(contenders[v].evidence(design.by))
  const worse = (a: number, b: number): number =>
    rules.sign * ((estimates[a]?.value ?? 0) - (estimates[b]?.value ?? 0)) || failed(a) - failed(b)
  const all = [...contenders.keys()]
  if (leader !== null) return [leader, ...all.filter(v => v !== leader).sort(worse)]
  if (question !== 'target') return all
  // Without prices, the variant that does less is taken to be cheaper.
  return all.sort((a, b) => priceOf(design, a) - priceOf(design, b) || (contenders[a].cost ? worse(a, b) : worse(b, a)))
}

function costsOf(design: Design, totals: Estimates, metric: Estimates): (VariantCost | null)[] {
  const beats = (a: number, b: number): boolean => {
    const dearer = priceOf(design, a) - priceOf(design, b)
    const worse = design.rules.sign * ((metric[a]?.value ?? Number.NaN) - (metric[b]?.value ?? Number.NaN))
    return dearer <= 0 && worse <= 0 && dearer + worse < 0
  }
  return design.contenders.map(
    ({ cost }, v, all) =>
      cost && { ...cost, total: totals[v]?.value ?? null, unbeaten: !all.some((_, other) => beats(other, v)) },
  )
}

/** Without a smallest difference that matters, `no difference found` is an answer. */
function verdictOnAnswer({ question, rules }: Design, { open, meets, unseen }: Standing): Verdict {
  if (unseen !== null || (open.length > 0 && (question === 'target' || rules.matters !== null))) return 'unknown'
  return question === 'target' && !meets.includes('pass') ? 'fail' : 'pass'
}

function commandOf({ inquiry, seed, simulate, contenders, stored }: Design, { cutAt }: Ending): string {
  const limit = cutAt === null ? {} : inquiry.request.trials === undefined ? { maxTrials: cutAt } : { trials: cutAt }
  return inquiry.command({ seed, simulate, ...limit }, [
    ...(stored.against === undefined ? [] : ['--baseline', stored.against.file]),
    ...(stored.save === undefined ? [] : ['--save-baseline', stored.save]),
    ...protocolOptions(contenders.map(({ scenario }) => scenario)),
  ])
}
