/** Repairs that wait for a page. Formulas take the delay of each failure alone, and bounds allow for any other. */
import { constant, mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { formatRounded } from '../../../base/units/index.js'
import type { Note } from '../../../results/index.js'
import { type PageWait, pageWaitsOf, withPageDelays } from '../../../scenario/index.js'
import type { BoundedEstimate } from '../bounded-estimate.js'
import type { Model } from '../model.js'

/**
 * At most the chance that another failure is in the windows of the rules, or in Alertmanager, while one waits. It counts
 * every failure of the scenario, also those that the pager cannot see.
 */
function chanceOfOverlap({ scenario, components, periodic }: Model, { pager, isOutage }: PageWait): number {
  const { nodes, domains, faults, pagers = [] } = scenario
  const isPoisson =
    [...nodes, ...domains].every(({ failures }) => failures.every(({ lifetime }) => lifetime.kind === 'exponential')) &&
    faults.every(({ when }) => when.kind === 'law' && when.law.kind === 'exponential')
  // A failure that fails no request by itself counts only when it overlaps with another.
  if (!isOutage || !isPoisson || periodic.size > 0) return 1
  const reach = 2 * pagers[pager].memory
  return Math.min(1, sum(components.map(({ unavailability, rate }) => unavailability + rate * reach)))
}

const extremes = new WeakMap<Model, readonly Model[]>()

/** The same model with the shortest and the longest mean delays; empty if no repair waits for a page. */
function extremesOf(model: Model): readonly Model[] {
  const { scenario } = model
  if (pageWaitsOf(scenario).length === 0) return []
  const delayed = (delayOf: (wait: PageWait, overlap: number) => number): Model =>
    model.changed(
      withPageDelays(scenario, wait => constant(delayOf(wait, chanceOfOverlap(model, wait)))),
      model.tuning,
    )
  if (!extremes.has(model)) {
    extremes.set(model, [
      delayed(({ least }, overlap) => (1 - overlap) * least),
      delayed(({ most, pager }, overlap) => most! + overlap * scenario.pagers![pager].config.groupInterval),
    ])
  }
  return extremes.get(model)!
}

/** Widens the bounds of a figure that grows or falls with the times of repairs. A text says why there is none. */
export function overPageDelays<T extends BoundedEstimate | string>(
  model: Model,
  own: T,
  of: (other: Model) => T,
): T | BoundedEstimate {
  const others = typeof own === 'string' ? [] : extremesOf(model).map(of)
  if (typeof own === 'string' || others.length === 0) return own
  const unknown = others.find(one => typeof one === 'string')
  if (unknown !== undefined) return unknown
  const all = [own, ...others] as BoundedEstimate[]
  const low = Math.min(...all.map(one => one.low))
  const high = Math.max(...all.map(one => one.high ?? Infinity))
  const isMostly = own.high !== null && high - low > 2 * (own.high - own.low)
  const because = isMostly ? 'the times of pages' : own.because
  return { observed: own.observed, low, high: high < Infinity ? high : null, because }
}

export function notesOnPages({ scenario }: Model): Note[] {
  const delays = new Set(
    pageWaitsOf(scenario).map(({ family, delay, page: { pager, most } }) => {
      const { id, config } = scenario.pagers![pager]
      const longest = formatRounded(most! + config.groupInterval)
      return `${id} pages for ${family} after about ${formatRounded(mean(delay))}, and at most ${longest} after another page`
    }),
  )
  const inferred = (scenario.pagers ?? []).flatMap(({ mapping }) => mapping.filter(({ isInferred }) => isInferred))
  const series = inferred.map(({ role, selector }) => `${role} is taken to be ${selector}`)
  return delays.size === 0 ? [] : [{ code: 'R481', severity: 'note', message: [...delays, ...series].join('; ') }]
}
