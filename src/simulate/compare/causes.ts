/** The causes of each variant: by formula, or as `run` has them. */
import { sum } from '../../base/numerics/index.js'
import {
  type CauseShare,
  type ComparedCause,
  type EqualCauses,
  type ErasureCause,
  isAbout,
  needsRequests,
  type ServiceResult,
} from '../../results/index.js'
import type { Measure, Scenario } from '../../scenario/index.js'
import { causesOf, type Model, solvedDurability } from '../../solve/model/index.js'
import { type StudyTrials, workloadResult } from '../study/index.js'
import { failuresBeside, lostWritesOf } from './measures.js'

/** The measure that is divided among causes: failed requests, losses, or else the downtime of the main service. */
export function blamedMeasure(by: Measure, availability: Measure | null, scenario: Scenario): Measure | null {
  if (isAbout(by.metric, 'durability')) return by
  if (isAbout(by.metric, 'lost-data')) return lostWritesOf(by.subject)
  if (!needsRequests(by)) return availability
  return failuresBeside(by, scenario)[0] ?? (by.metric === 'request-availability' ? by : null)
}

/**
 * The largest first. None is left out, because a report adds up those that one change would fix.
 *
 * @param all with shares in any unit
 */
function asShares(all: readonly ComparedCause[]): ComparedCause[] {
  const whole = sum(all.map(({ share }) => share))
  const ofWhole = <P extends { readonly share: number }>(part: P): P => ({ ...part, share: part.share / whole })
  return all
    .filter(({ share }) => share > 0)
    .sort((a, b) => b.share - a.share)
    .map(cause => ({
      ...ofWhole(cause),
      ...(cause.failovers && { failovers: cause.failovers.map(ofWhole) }),
      ...(cause.crew !== undefined && { crew: cause.crew / whole }),
    }))
}

const ofErasures = (causes: readonly ErasureCause[] = []): ComparedCause[] =>
  causes.map(({ fault, share }) => ({
    ids: [`${fault.kind}/${fault.name}`],
    singlePoint: false,
    fault,
    label: fault.name,
    share,
  }))

export function causesByFormula(model: Model, { metric, subject }: Measure): ComparedCause[] {
  const s = model.scenario.services.findIndex(({ id }) => id === subject)
  if (isAbout(metric, 'durability')) return asShares(ofErasures(solvedDurability(model, s)?.causes))
  const causes = causesOf(model, s, model.ask(model.structure.serviceDown(s)))
  return asShares(causes.map(({ outagesPerYear: _, ...cause }) => cause))
}

/** @param service the result of the measure's subject; null for a workload */
export function causesByTrials(
  study: StudyTrials,
  { metric, subject }: Measure,
  service: ServiceResult | null,
): ComparedCause[] {
  if (service === null) {
    const w = study.plan.scenario.workloads.findIndex(({ id }) => id === subject)
    const { charges = [], equalCauses } = workloadResult(study, w, 0.95)
    return asShares(grouped(charges, equalCauses, ({ requests }) => requests))
  }
  if (isAbout(metric, 'durability')) return asShares(ofErasures(service.durability?.causes))
  // Restores lose writes too, and those have no causes.
  if (isAbout(metric, 'lost-data')) {
    const { causes = [], lost = 0 } = (service.durability?.restores === undefined && service.replication) || {}
    return asShares(grouped(causes, service.equalCauses, ({ writes, window }) => (lost > 0 ? writes : window)))
  }
  const { causes, equalCauses } = service.forcing ?? service
  return asShares(grouped(causes, equalCauses, ({ downtime }) => downtime))
}

function grouped<C extends Pick<CauseShare, 'id' | 'label' | 'planned' | 'failovers' | 'crew'>>(
  causes: readonly C[],
  equal: readonly EqualCauses[] = [],
  weightOf: (cause: C) => number,
): ComparedCause[] {
  const entries = new Map(equal.flatMap(entry => entry.ids.map(id => [id, entry] as const)))
  return [...Map.groupBy(causes, ({ id }) => entries.get(id) ?? id).values()].map(members => {
    const [{ id, label, planned }] = members
    const entry = entries.get(id) ?? { ids: [id], singlePoint: false }
    const own = members.flatMap(cause => cause.failovers ?? [])
    const failovers = [...Map.groupBy(own, ({ service }) => service)].map(([service, parts]) => ({
      service,
      share: sum(parts.map(({ downtime }) => downtime)),
    }))
    const share = sum(members.map(weightOf))
    const crew = sum(members.map(cause => cause.crew ?? 0))
    const parts = { ...(own.length > 0 && { failovers }), ...(crew > 0 && { crew }) }
    return { ...entry, label, ...(planned && { planned }), share, ...parts }
  })
}
