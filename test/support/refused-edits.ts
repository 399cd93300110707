import { messageOf } from '../../src/base/diagnostics/index.js'
import { watchRefusedEdits } from '../../src/scenario/refused-edits.js'

/** The errors by which a right edit may be refused, because the system has no room for the change. */
const LIMITS = {
  S177: 'a further node would hold no rows, because the store has no shards',
  S207: 'the service has the most members that its protocol allows',
  S231: 'the nodes are in too few zones to spread the replicas',
  S237: 'nothing would be left that can take the service down',
  S251: 'the further pod finds no room',
}

const found: string[] = []

watchRefusedEdits((edits, errors) => {
  const wrong = errors.find(({ code }) => !(code in LIMITS))
  const written = edits.map(({ path, value }) => `${path.join('.')}: ${value}`).join(', ')
  if (wrong !== undefined)
    found.push(`advice wrote { ${written} }, which is refused: ${wrong.code} ${messageOf(wrong)}`)
})

/** The edits of advice since the last call that made an invalid file. */
export const invalidEdits = (): string[] => [...new Set(found.splice(0))]
