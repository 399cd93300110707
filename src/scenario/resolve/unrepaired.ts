import { say, words } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { NEVER } from '../shape/distribution.js'
import { type Reading, report } from '../shape/reading.js'

/** In the long run, every part without repair has failed. */
export function checkStart({ start }: Root, { nodes, domains, spares = [] }: Scenario, reading: Reading): void {
  if (start.value !== 'steady') return
  const part =
    [...domains, ...nodes].find(({ failures }) => failures.some(({ repair }) => repair.repair === NEVER)) ??
    spares.find(({ restock }) => restock === NEVER)
  if (part === undefined) return
  report(reading, 'S239', start.place, say`${part.id} is never repaired, so the system has no steady state`, {
    help: [words('remove `start: steady`, and ask for `reliability` or `first-outage`')],
  })
}
