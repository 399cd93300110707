import { pageWaitsOf } from '../monitoring/paging.js'
import type { BreachFinder } from './rules.js'

export const pagedRepairs: BreachFinder = {
  breaks: 'own-detection',
  find(scenario) {
    // One page ends the waits of all nodes.
    const nodes = scenario.pagers === undefined ? [] : [...scenario.nodes.keys()]
    const pagers = new Set(pageWaitsOf(scenario).map(({ page }) => scenario.pagers![page.pager].id))
    return [...pagers].map(id => ({ reason: `repairs wait for a page of ${id}`, of: id, nodes }))
  },
}

/** A service that is silent while it is down hides other failures for as long. */
export const hiddenFailures: BreachFinder = {
  breaks: 'visible-failures',
  find: scenario =>
    pageWaitsOf(scenario).flatMap(({ id, page }) =>
      scenario.pagers![page.pager].config.counters === 'inside'
        ? [{ reason: `outages can hide ${id} from the counters of its pager`, of: id, nodes: [] }]
        : [],
    ),
}

export const silentFailures: BreachFinder = {
  breaks: 'sure-detection',
  find: scenario =>
    pageWaitsOf(scenario).flatMap(({ id, page }) =>
      page.most === null ? [{ reason: `${id} waits for a page that may never come`, of: id, nodes: [] }] : [],
    ),
}
