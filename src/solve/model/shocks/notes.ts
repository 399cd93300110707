import { inPercent } from '../../../base/units/index.js'
import type { Note } from '../../../results/index.js'
import { FAR_BELOW_TOLERANCE } from '../assumptions.js'
import type { Model } from '../model.js'

/** Says where the figure of a service with shocks is an estimate between bounds. */
export function notesOnShocks(model: Model): Note[] {
  if (model.components.every(({ shock }) => shock === undefined)) return []
  return model.scenario.services.flatMap(({ id }, s): Note[] => {
    const topEvent = model.ask(model.structure.serviceDown(s))
    if (topEvent.shocks === null) return []
    const [less, more] = topEvent.margins(model.probabilities)
    const value = topEvent.probability(model.probabilities)
    if (less + more <= FAR_BELOW_TOLERANCE * value || more === Infinity) return []

    const range =
      more >= value
        ? `up to ${inPercent(Math.min(1, value + more), 2)} % of the time`
        : `${inPercent(less / value, 2)} % less or ${inPercent(more / value, 2)} % more`
    const names = topEvent.shocks.shocks.map(c => model.components[c].label).join(', ')
    return [
      {
        code: 'R458',
        severity: 'note',
        message: `${id}: no exact formula covers ${names}; the downtime may be ${range}`,
      },
    ]
  })
}
