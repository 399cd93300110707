import { type CodePage, errorPage, notePage } from './page.js'

const shop = 'nodes: { web: { count: 3, mtbf: 60d, mttr: 5m } }\nservices: { shop: { on: web, needs: 2 } }'
const fault = (keys: string) => `nodes: { web: { count: 5 } }\nfaults: [{ mtbf: 30d, for: 1h, crash: web, ${keys} }]`

/** R458: shocks in formulas. */
export const shockNotePages: readonly CodePage[] = [
  notePage(
    'R458',
    'doubt',
    'shocks without an exact formula',
    'The number of victims that are down has an exact formula for random shocks with a constant or exponential duration, and for periodic shocks that do not overlap. Own crashes of the same nodes keep it exact if all times are exponential, with one mean for all repairs. Otherwise the figure is an estimate, and targets are checked against the bounds in the note. `nines run` simulates every case.',
    'nodes: { web: { count: 5 } }\nservices: { shop: { on: web, needs: 3 } }\nfaults: [{ mtbf: 1d, for: 1h..3h, crash: web, hits: 30% }]',
    'nodes: { web: { count: 5 } }\nservices: { shop: { on: web, needs: 3 } }\nfaults: [{ mtbf: 1d, for: 2h, crash: web, hits: 30% }]',
  ),
]

/** S255 to S257: errors in `probability` and `hits`. */
export const commonCausePages: readonly CodePage[] = [
  errorPage(
    'S255',
    'a fault that never happens',
    'With a `probability` or `hits` of zero, a fault does nothing. Remove it, so that no reader takes it for a risk that the figures contain.',
    fault('probability: 0%'),
    fault('probability: 2%'),
  ),
  errorPage(
    'S256',
    'hits that cannot be chosen',
    '`hits` chooses among the nodes that the effect of a fault names. A bare number is a number of nodes, and cannot exceed them. A probability has a percent sign. Effects on leaders, domains, links and requests name no nodes to choose from.',
    fault('hits: 30'),
    fault('hits: 30%'),
  ),
  errorPage(
    'S257',
    'a probability of an operation',
    'An operation happens at each of its times. A change that sometimes goes wrong is an operation for the change itself, and a fault with a `probability` for the damage.',
    `${shop}\noperations: [{ at: 1h, service: shop, restart: {}, probability: 2% }]`,
    `${shop}\noperations: [{ at: 1h, service: shop, restart: {} }]\nfaults: [{ at: 1h, for: 20m, crash: web, probability: 2% }]`,
  ),
]
