import { asWritten } from './calendar.js'
import type { CutKind } from './cut-kinds.js'
import type { OutageKind } from './outage-kind.js'

type Cut = Pick<CutKind, 'shared' | 'ofNodes' | 'count'>

/** The kind of each part that is down. */
export const partsDownIn = ({ shared, ofNodes, count }: Cut): number[] => [
  ...shared,
  ...ofNodes.flatMap(kind => new Array<number>(Math.max(1, count)).fill(kind)),
]

/** @param names those of the kinds of parts */
export function namesOf(cut: Cut, names: readonly string[]): Pick<OutageKind, 'label' | 'key'> {
  const down = new Map<number, number>()
  for (const kind of partsDownIn(cut)) down.set(kind, (down.get(kind) ?? 0) + 1)
  const counts = [...down].map(([kind, n]) => [asWritten(names[kind]), n] as const)
  const label = counts.map(([name, n]) => (n > 1 ? `${n} of ${name}` : name)).join(' with ')
  return { label, key: JSON.stringify(counts) }
}
