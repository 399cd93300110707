import type { SolvedCause, SolvedService, SolvedUnplanned } from '../../results/index.js'
import type { Draft } from '../../scenario/index.js'
import { adviceByFormula, improvements } from '../advice/index.js'
import { causesOf, figuresOfGroups, reportWideBounds, type UnplannedModel } from '../model/index.js'
import type { Effort } from './efforts.js'

/** The figures of a service without maintenance. `causes` are those of all its downtime, whose share is `whole`. */
export function solvedUnplanned(
  model: UnplannedModel,
  s: number,
  { causes = [], total: whole, waiting }: Pick<SolvedService, 'causes' | 'total' | 'waiting'>,
  draft: Draft | null,
  { isListed, searchAdvice, searchChanges }: Effort,
): SolvedUnplanned {
  const { scenario, structure, planned, tuning } = model
  const topEvent = model.ask(structure.serviceDown(s))
  const ofPlanned = planned.ask(planned.structure.serviceDown(s))
  const total = model.total(s, topEvent)
  const all = model.structural(topEvent).value
  const excluded = planned.structural(ofPlanned).value
  const solved = { design: { scenario, draft, tuning }, model, topEvent, unavailability: total }
  const advice = adviceByFormula(solved, s, searchAdvice)
  const waitsOfPlanned = (figuresOfGroups(planned, s, ofPlanned).waiting ?? 0) * model.excluded(s).value
  const waits = Math.max(0, (waiting ?? 0) * whole - waitsOfPlanned) / (1 - model.excluded(s).value)
  return {
    unavailability: all === whole || total === 0 ? total : Math.max(0, (all - excluded) / (1 - excluded)),
    total,
    ...(isListed && reportWideBounds(model, s, topEvent)),
    ...(waiting !== undefined && { waiting: total === 0 ? 0 : Math.min(1, waits / total) }),
    causes:
      total === 0 || !isListed ? [] : without(causes, causesOf(planned, s, ofPlanned), model.excluded(s).value / whole),
    ...improvements(solved, s, searchChanges()),
    ...(advice && { advice }),
  }
}

/** The causes without those of maintenance, which have the share `part` of the downtime. */
function without(causes: readonly SolvedCause[], planned: readonly SolvedCause[], part: number): SolvedCause[] {
  const left = causes.map(cause => {
    const same = planned.find(({ ids }) => ids[0] === cause.ids[0])
    if (same === undefined) return cause
    const outagesPerYear = Math.max(0, cause.outagesPerYear - same.outagesPerYear)
    return { ...cause, share: cause.share - part * same.share, outagesPerYear }
  })
  const kept = left.filter(({ share }) => share > 1e-12)
  const sum = kept.reduce((all, { share }) => all + share, 0)
  return kept.map(cause => ({ ...cause, share: cause.share / sum })).sort((a, b) => b.share - a.share)
}
