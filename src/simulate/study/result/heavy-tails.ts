import { type Law, mean, variance } from '../../../base/laws/index.js'
import { sum } from '../../../base/numerics/index.js'
import { diagnoseTail } from '../../../base/statistics/index.js'
import type { Note } from '../../../results/index.js'
import type { Plan } from '../../cluster/index.js'
import type { ServiceSummary } from '../../tallies/index.js'
import { summariesOf } from '../run/packed-trials.js'
import { joined, type StudyTrials } from '../run/study-trials.js'

/** Squared coefficient of variation above which intervals covered less than their level in measurements. */
const heavySpread = 3
/** A cause with a smaller share of the downtime hardly affects its interval. */
const material = 0.02

/**
 * One warning for each cause of outages whose lengths have a heavy tail, with the services that it takes down. Repairs
 * are judged by their laws: a sample may miss a tail, and short and long exponential repairs together look like one.
 */
export function heavyTails(study: StudyTrials): Note[] {
  const { plan, trials } = study
  const found = new Map<string, string[]>()
  for (const [s, { id }] of plan.scenario.services.entries()) {
    const summaries = summariesOf(trials, s)
    const what = heavyRepairs(plan, summaries) ?? heavyFailovers(summaries)
    if (what !== null) found.set(what, [...(found.get(what) ?? []), id])
  }
  return [...found].map(([what, ids]) => ({
    code: 'R401',
    severity: 'warning',
    message: `${ids.join(', ')}: ${what} have a heavy tail; intervals are too narrow`,
  }))
}

function isHeavy(steps: readonly Law[]): boolean {
  const length = sum(steps.map(mean))
  return !Number.isFinite(length) || sum(steps.map(variance)) > heavySpread * length * length
}

function heavyRepairs({ sources, scenario }: Plan, summaries: readonly ServiceSummary[]): string | null {
  const downtimes = new Map<number, number>()
  for (const { causes } of summaries)
    for (const { cause, downtime } of causes) downtimes.set(cause, (downtimes.get(cause) ?? 0) + downtime)
  const byLabel = new Map<string, number>()
  for (const [cause, downtime] of downtimes) {
    const source = sources[cause]
    if (source === undefined) continue
    const { repair, node, domain, label } = source
    if (!isHeavy([...repair.map(({ law }) => law), ...(node >= 0 ? [scenario.nodes[node].boot] : [])])) continue
    const owner = node >= 0 ? scenario.nodes[node].group : scenario.domains[domain]?.kind
    const family = owner === undefined ? label : owner + label.slice(label.lastIndexOf(': '))
    byLabel.set(family, (byLabel.get(family) ?? 0) + downtime)
  }
  const [largest] = [...byLabel].sort(([, a], [, b]) => b - a)
  // A failover is charged to the fault before it, and does not wait for its repair.
  const all = sum([...downtimes.values()])
  const inRepair = all - sum(joined(summaries, t => t.failovers))
  const isMaterial = Math.min(inRepair, sum([...byLabel.values()])) > material * all
  return isMaterial ? `repairs of ${largest[0]}` : null
}

/** The scenario has no law of failovers, so their lengths are judged as they were seen. */
function heavyFailovers(summaries: readonly ServiceSummary[]): string | null {
  const lengths = joined(summaries, t => t.failovers)
  if (sum(lengths) < sum(summaries.map(({ downtime }) => downtime)) / 2) return null
  return (diagnoseTail(lengths)?.cv2 ?? 0) > heavySpread ? 'the lengths of failovers' : null
}
