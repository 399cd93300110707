import { type CodePage, errorPage, warningPage } from './page.js'

const web = (keys: string): string => `nodes: { web: { count: 3, ${keys} } }\nservices: { shop: { on: web, needs: 2 } }`

/** Problems with crews and spares. */
export const crewPages: readonly CodePage[] = [
  errorPage(
    'S290',
    'a crew or spares without a repair',
    'A repair waits for its `crew` and its `spares`. Something that never fails has no repair, and neither has a fault without a duration. Only crashes take spares.',
    web('spares: { count: 1, restock: 3d }'),
    web('mtbf: 90d, mttr: 1h, spares: { count: 1, restock: 3d }'),
  ),
  errorPage(
    'S291',
    'a spare without a stock',
    '`spare: true` says that the repair of a failure takes a spare part. `spares` of the node says how many there are, and how long a delivery takes.',
    web('failures: { disk: { mtbf: 2y, mttr: 1h, spare: true } }'),
    web('failures: { disk: { mtbf: 2y, mttr: 1h, spare: true } }, spares: { count: 1, restock: 3d }'),
  ),
  warningPage(
    'S350',
    'doubt',
    'a crew that nothing uses',
    'Defining a crew changes nothing. Only a repair that names it under `crew` waits for it. All others begin at once, however many there are. So targets that depend on a repair without a crew stay open, unless a variant of the file names the crew.',
    `crews: { ops: {} }\n${web('mtbf: 30d, mttr: 1h')}`,
    `crews: { ops: {} }\n${web('mtbf: 30d, mttr: 1h, crew: ops')}`,
  ),
  warningPage(
    'S351',
    'doubt',
    'a crew that cannot keep up',
    'Failures bring more work than the crew can begin within its hours. A backlog grows until so many parts are down that few are left to fail. Trials that start new may end before it has reached its size.',
    `crews: { ops: { hours: Mon 09:00-10:00 } }\n${web('mtbf: 3d, mttr: 2h, crew: ops')}`,
    `crews: { ops: { hours: Mon-Fri 09:00-17:00 } }\n${web('mtbf: 3d, mttr: 2h, crew: ops')}`,
  ),
]
