import { asWritten } from './calendar.js'
import type { CutKind } from './cut-kinds.js'
import type { OutageKind } from './outage-kind.js'

/** @param names those of the kinds of parts */
export function namesOf(
  { shared, ofNodes, count }: Pick<CutKind, 'shared' | 'ofNodes' | 'count'>,
  names: readonly string[],
): Pick<OutageKind, 'label' | 'key'> {
  const down = new Map<number, number>()
  for (const kind of shared) down.set(kind, (down.get(kind) ?? 0) + 1)
  for (const kind of ofNodes) down.set(kind, (down.get(kind) ?? 0) + Math.max(1, count))
  const counts = [...down].map(([kind, n]) => [asWritten(names[kind]), n] as const)
  const label = counts.map(([name, n]) => (n > 1 ? `${n} of ${name}` : name)).join(' with ')
  return { label, key: JSON.stringify(counts) }
}
