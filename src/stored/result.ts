import type { Change, CompareResult, RunResult, SolvedCause, SolvedService, SolveResult } from '../results/index.js'
import { readLayout, withKindsOfSentences } from './sentences.js'

/** A result of any format, as the reports of today need it. It keeps all its fields. */
export function upgradeResult<T extends { readonly format: string; readonly version?: string }>(stored: T): T {
  if (!/^[01]\./.test(stored.version ?? '')) return stored
  const result = withKindsOfSentences(stored)
  return (UPGRADES[result.format]?.(result as never) ?? result) as T
}

const UPGRADES: Readonly<Record<string, (result: never) => unknown>> = {
  'nines.run/1': upgradeRun,
  'nines.solve/1': upgradeSolution,
  'nines.compare/1': upgradeComparison,
}

function upgradeRun(result: RunResult): RunResult {
  return { ...result, services: result.services.map(service => ({ ...service, ...readLayout(service.kind) })) }
}

function upgradeSolution(result: SolveResult): SolveResult {
  const withInstruction = <C extends Change>(change: C): C => ({ instruction: change.what, ...change })
  const services = result.services.map(service => ({
    ...service,
    ...readLayout(service.kind),
    causes: service.causes ?? causesOfFamilies(service.families),
    changes: service.changes.map(withInstruction),
    nextNine: { ...service.nextNine, steps: service.nextNine.steps.map(withInstruction) },
  }))
  return { ...result, services }
}

function causesOfFamilies(families: SolvedService['families']): SolvedCause[] {
  const whole = families.reduce((sum, { fussellVesely }) => sum + fussellVesely, 0)
  return families
    .filter(({ fussellVesely }) => fussellVesely > 0)
    .map(({ id, components, fussellVesely, outagesPerYear }) => ({
      ids: [id],
      singlePoint: false,
      label: components === 1 ? id : `${id} × ${components}`,
      share: fussellVesely / whole,
      outagesPerYear,
    }))
}

/** The break-even was stored as `matters`, with a mark. */
function upgradeComparison(result: CompareResult & { readonly mattersByPrices?: true }): CompareResult {
  const by = { ...result.by, ...(result.by.text.endsWith(', unplanned)') && { unplanned: true as const }) }
  return result.mattersByPrices ? { ...result, by, matters: null, breakEven: result.matters! } : { ...result, by }
}
