import { formatNines } from '../../../base/units/index.js'
import { inOneUnit } from '../format/duration-text.js'
import { preciseShareText } from '../format/percent-text.js'
import type { Answer } from './answer.js'
import { availabilityFields, calculatedText, withNines } from './numbers.js'

/** The availability with several replicas. */
export interface ReplicaFacts {
  /** The unavailability of one replica. */
  readonly unavailability: number
  readonly beta: number
  readonly needed: number | 'majority'
  readonly rows: readonly { readonly n: number; readonly k: number; readonly unavailability: number }[]
  readonly target: number | null
  /** The smallest number that reaches the target; null if none does. */
  readonly enough: { readonly n: number; readonly k: number; readonly unavailability: number } | null
  /** Microseconds in a year of the calendar. */
  readonly year: number
}

export function replicasAnswer(facts: ReplicaFacts): Answer {
  const { unavailability, beta, rows, target, enough, year } = facts
  const common = beta * unavailability
  const need = facts.needed === 'majority' ? 'a majority is' : facts.needed === 1 ? 'one is' : `${facts.needed} are`
  return {
    facts: [
      { label: 'one replica', value: withNines(unavailability) },
      { label: 'needed', value: facts.needed === 'majority' ? 'a majority' : String(facts.needed) },
      ...(beta === 0
        ? []
        : [{ label: 'common cause', value: `${preciseShareText(beta)} of its downtime takes all of them down` }]),
      ...(beta === 0 ? [] : [{ label: 'never above', value: withNines(common) }]),
      ...(target === null ? [] : [{ label: 'target', value: withNines(target) }]),
      ...(target === null
        ? []
        : [{ label: 'it takes', value: enough === null ? 'impossible with replicas alone' : `${enough.n} replicas` }]),
    ],
    tables: [
      {
        title: `replicas, of which ${need} needed`,
        titles: ['replicas', 'availability', 'nines', 'gained', 'downtime a year'],
        rows: rows.map((row, i) => [
          facts.needed === 1 ? String(row.n) : `${row.k} of ${row.n}`,
          calculatedText(row.unavailability),
          countOfNines(row.unavailability),
          i === 0 ? '' : ninesGained(rows[i - 1].unavailability, row.unavailability),
          inOneUnit(row.unavailability * year),
        ]),
      },
    ],
    notes: [
      beta === 0
        ? 'This assumes independent failures, which are rare in practice. Add --beta for the share of common failures.'
        : 'Beta-factor model: more replicas do not reduce common failures.',
    ],
    document: {
      form: 'replicas',
      replica: availabilityFields(unavailability),
      beta,
      needed: facts.needed,
      limit: availabilityFields(common),
      target: target === null ? null : availabilityFields(target),
      replicasForTarget: enough?.n ?? null,
      rows: rows.map(row => ({ replicas: row.n, needed: row.k, ...availabilityFields(row.unavailability) })),
    },
  }
}

const countOfNines = (unavailability: number): string => (unavailability === 0 ? 'all' : formatNines(unavailability))

/** The number of nines gained. */
function ninesGained(before: number, after: number): string {
  const gained = Number(countOfNines(after)) - Number(countOfNines(before))
  if (!Number.isFinite(gained)) return ''
  return gained < 0.005 && gained > -0.005 ? 'nothing' : `${gained > 0 ? '+' : ''}${gained.toFixed(2)}`
}
