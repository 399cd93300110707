import { type CodePage, errorPage } from './page.js'

const probe = 'nodes: { probe: { mtbf: 4y, mttr: never } }\nservices: { mission: { on: probe } }'

/** Problems of providers, and of parts without repair. */
export const providerPages: readonly CodePage[] = [
  errorPage(
    'S238',
    'a provider with members',
    '`availability` on a service describes something that you rent, whose machines you do not know. The availability of your own service follows from its nodes, and what you want it to be is a target under `expect`.',
    'nodes: { web: { count: 2, mtbf: 30d, mttr: 1h } }\nservices: { shop: { on: web, availability: 99.9% } }',
    "nodes: { web: { count: 2, mtbf: 30d, mttr: 1h } }\nservices: { shop: { on: web } }\nexpect: ['availability(shop) >= 99.9%']",
  ),
  errorPage(
    'S239',
    'a steady start without repair',
    '`start: steady` begins each trial in the state of the long run. With `mttr: never` or `restock: never`, every such part has failed by then.',
    `start: steady\n${probe}`,
    probe,
  ),
]
