/** Runs a comparison, and gathers its result. */
import type { CompareResult, ExpectationResult } from '../../results/index.js'
import { findLimit } from './curve-limit.js'
import type { ComparisonDesign } from './design.js'
import { noteHiddenDifferences } from './hidden-differences.js'
import { type ComparisonEnd, resultOf } from './result.js'
import { type CompareExecution, ComparisonRunner, type RunnerOfVariant } from './runner.js'
import { withDecidingMetric } from './selection-state.js'
import { withUnmeasuredTargets } from './unmeasured-targets.js'

/**
 * Simulates variants until the question is settled or a limit is reached. The trials are added to the design.
 *
 * @throws KernelLimitError when a trial exceeds the scenario's limit of events
 */
export async function compare(design: ComparisonDesign, execution: CompareExecution): Promise<CompareResult> {
  if (design.range !== null) {
    const found = await findLimit(design, design.range, execution)
    return finish(found.design, found.points, found.ending, execution)
  }
  const runner = new ComparisonRunner(design, execution)
  try {
    const ending = await (design.trials === null ? runner.untilSettled() : runner.fixed(design.trials))
    const variants = design.runs.map((_, v) => ({ runner, v }))
    return await finish(design, variants, ending, execution)
  } finally {
    await runner.batches.close()
  }
}

async function finish(
  design: ComparisonDesign,
  variants: readonly RunnerOfVariant[],
  ending: ComparisonEnd,
  execution: CompareExecution,
): Promise<CompareResult> {
  const runners = [...new Set(variants.map(({ runner }) => runner))]
  const options = { seed: design.seed, workers: execution.workers, stop: execution.stop }
  const measuredTargets: ExpectationResult[][] = []
  for (const runner of runners) {
    try {
      if (ending.stopped !== 'interrupted') await runner.sideRuns.addLast()
      for (const [i, one] of variants.entries())
        if (one.runner === runner) measuredTargets[i] = await runner.targets.finalOf(one.v, options)
    } finally {
      await runner.batches.close()
    }
  }
  const notes = new Map(runners.flatMap(({ sideRuns }) => sideRuns.notes()).map(note => [note.message, note]))
  const finished = { ...withDecidingMetric(design), notes: [...design.notes, ...notes.values()] }
  const targets = await withUnmeasuredTargets(design, measuredTargets, options)
  const studies = variants.map(({ runner, v }) => runner.sideRuns.studyOf(v, design.blamed))
  const tallies = new Map(
    variants.flatMap(({ runner, v }, i) => (runner.tallies.has(v) ? [[i, runner.tallies.get(v)!] as const] : [])),
  )
  const isInterrupted = runners.some(one => one.sideRuns.isInterrupted || one.targets.isInterrupted)
  const stopped = isInterrupted ? 'interrupted' : ending.stopped
  const result = resultOf(finished, { tallies, studies, targets }, { ...ending, stopped }, execution.timelines === true)
  const hidden = await noteHiddenDifferences(finished, result, tallies, execution)
  return { ...result, notes: [...hidden, ...result.notes] }
}
