import { type CodePage, notePage } from './page.js'

const pair = (repair: string): string =>
  `crews: { ops: { count: 1 } }\nnodes: { db: { count: 2, mtbf: 30d, ${repair}, crew: ops } }\nservices: { db: { on: db, needs: 1 } }`

const tiers = (crew: string): string =>
  [
    'crews: { ops: { count: 1 } }',
    'nodes:',
    `  web: { count: 20, mtbf: 1y, mttr: 1h, crew: ${crew} }`,
    '  db: { count: 20, mtbf: 1y, mttr: 2h, crew: ops }',
    'services: { shop: { on: web, needs: 8 } }',
  ].join('\n')

/** R475 and R476: crews, spares and dormancy in formulas. */
export const markovPages: readonly CodePage[] = [
  notePage(
    'R475',
    'doubt',
    'waits or dormancy without an exact formula',
    "Parts that share a crew, spares or a standby with dormancy are solved as a Markov chain. That is exact for exponential times, for Erlang repairs, and where a theorem says that only means matter. Other distributions and a crew's `hours` change how often parts are down together. The figure is then an estimate, and targets are checked against its bounds. These are wider than those in the note if failovers or other causes are estimated too. `nines run` simulates every case.",
    pair('repair: { repair: 8h }'),
    pair('mttr: 8h'),
  ),
  notePage(
    'R476',
    'doubt',
    'a Markov chain that is cut short',
    'A queue with unequal repairs has a state for each order of its jobs. Where there are too many, the chain ignores failures beyond a number of open repairs. The bounds in the note allow for them, and targets are checked against these.',
    tiers('ops'),
    tiers('none'),
  ),
]
