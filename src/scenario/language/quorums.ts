import { say, words } from '../../base/diagnostics/index.js'
import { mapOf, oneOrMany } from '../shape/collection.js'
import { maybe, object, type Refusals } from '../shape/object.js'
import { reference } from '../shape/reference.js'
import { atMostOne, needs } from '../shape/rule.js'
import { count, scalar } from '../shape/scalar.js'
import { located } from '../shape/shape.js'

const most = 31

/** `2x3`: two rows of three columns. */
const gridSize = scalar<readonly [rows: number, columns: number]>({
  name: 'grid',
  expected: 'rows by columns such as `2x3`',
  parse: text => {
    const size = /^\s*(\d{1,2})\s*x\s*(\d{1,2})\s*$/.exec(text)
    if (size === null) {
      const meant = /^\s*(\d{1,2})\s*(?:X|×|\*|by)\s*(\d{1,2})\s*$/.exec(text)
      const suggestion = meant === null ? undefined : `${meant[1]}x${meant[2]}`
      return { ok: false, reason: 'a grid must be rows by columns', ...(suggestion && { suggestion }) }
    }
    return { ok: true, value: [Number(size[1]), Number(size[2])] }
  },
  fallback: [1, 1],
  schema: { type: 'string', pattern: '^\\s*[0-9]{1,2}\\s*x\\s*[0-9]{1,2}\\s*$', examples: ['2x3'] },
})

const votes = mapOf('member', count(0, 1000))

/** Quorums other than a majority in both phases. */
export const quorums = object(
  {
    elect: maybe(count(1, most), 'number of members that elect a leader (phase 1)'),
    commit: maybe(count(1, most), 'number of members that commit (phase 2)'),
    grid: maybe(
      gridSize,
      'members in rows and columns, `2x3` for two rows of three: a row elects a leader, a column commits',
    ),
    witnesses: maybe(
      oneOrMany(reference('a node or a group of nodes')),
      'members that vote but hold no data: a majority of all elects a leader, and as many of the others commit',
    ),
    weights: maybe(votes, 'votes of members by name, 1 by default; more than half of all votes are a quorum'),
  },
  [atMostOne(['elect', 'grid', 'witnesses', 'weights']), needs('elect', ['commit']), needs('commit', ['elect'])],
)

export const placedQuorums = located(quorums)
export const weights = located(votes)
export const someMembers = oneOrMany(reference('a node or a group of nodes'))
export type QuorumBody = ReturnType<typeof quorums.read>

/** Refuses witnesses for a protocol that does not support them, for the reason `why`. */
export function noWitnesses(why: string): Refusals {
  const help = words('`multi-paxos` and `single-paxos` support them: `quorums: { witnesses: m-3 }`')
  return { witnesses: { code: 'S220', why: say`${'witnesses'} are not supported: ${words(why)}`, help } }
}
