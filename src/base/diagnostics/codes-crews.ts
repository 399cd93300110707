import { type CodePage, errorPage } from './page.js'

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
]
