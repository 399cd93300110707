import { inPercent } from '../../base/units/index.js'
import type { Note } from '../../results/index.js'
import { bootError, FAR_BELOW_TOLERANCE, TOLERANCE } from './assumptions.js'
import { type BoundedEstimate, ofComponents, widened } from './bounds.js'
import { cutsAmongShards, isLeftOut } from './left-out.js'
import type { Model } from './model.js'
import { tiedAbsencesOf } from './ties/ties.js'

/** The mean share of a service's shards that are down. */
export function shardsDownBounds(model: Model, s: number): BoundedEstimate {
  const topEvent = model.ask(model.structure.shardsDown(s, 'mean'))
  const { members } = model.scenario.services[s]
  const { value } = model.structural(topEvent)
  const boots = bootError(model, s)
  const isIncomplete =
    isLeftOut(model, members) || cutsAmongShards(model, s).length > 0 || tiedAbsencesOf(model.scenario, s) !== null
  return widened(value, [
    ...(boots > TOLERANCE * value ? [['boots', boots, boots] as const] : []),
    ['omitted events', 0, isIncomplete ? Infinity : 0],
    ...ofComponents(model, topEvent, 0),
  ])
}

/** Says where the figure of a service with shards is an estimate between bounds. */
export function notesOnShards(model: Model): Note[] {
  const { services } = model.scenario
  if (services.every(({ sharding }) => sharding === undefined)) return []
  return services.flatMap(({ id }, s): Note[] => {
    const topEvent = model.ask(model.structure.serviceDown(s))
    const [less, more] = topEvent.margins(model.probabilities)
    const value = topEvent.probability(model.probabilities)
    if (topEvent.shocks !== null || less + more <= FAR_BELOW_TOLERANCE * value) return []
    const range =
      value === 0
        ? `up to ${inPercent(more, 2)} % of the time`
        : `${inPercent(less / value, 2)} % less or ${inPercent(more / value, 2)} % more`
    const message = `${id}: shards can fail in too many ways to count all; its downtime may be ${range}`
    return [{ code: 'R452', severity: 'note', message }]
  })
}
