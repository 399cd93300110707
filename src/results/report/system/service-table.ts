import type { SystemView } from '../../index.js'
import { named, table } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { percent } from '../format/percent-text.js'
import { Marks, type SystemShares } from './marks.js'
import { serviceFactsOf } from './service-facts.js'

/** Fewer services are easy to find in the picture. */
const MOST_WITHOUT_TABLE = 30

type Figure = readonly [id: string, unavailability: number, availability: string]

/** All services of a large system. The page's script sorts it by the values of `<data>`, and searches it. */
export function serviceTable(system: SystemView, shares: SystemShares, figures: readonly Figure[]): Content {
  if (system.services.length <= MOST_WITHOUT_TABLE) return null
  // As a number, the value would be rounded to two decimals.
  const data = (value: number, text: string): Content => html`<data value="${`${value}`}">${text}</data>`
  const rows = serviceFactsOf(system, new Marks(system, shares)).map(({ service, share, placement }) => {
    const [, unavailability = 0, text = ''] = figures.find(([id]) => id === service.id) ?? []
    return [named(service.id), data(share, percent(share, 1)), data(1 - unavailability, text), placement]
  })
  const titles = ['service', 'share', 'availability', 'placement']
  return html`<p>A share says how much of the downtime of ${named(shares.service)} a service and its nodes cause.</p><div class="sortable">${table({ titles, rows })}</div>`
}
