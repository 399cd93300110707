import { exp, log } from '../../base/numerics/index.js'
import { parseRatio } from '../../base/units/index.js'
import { DISTRIBUTION_NAMES } from '../shape/distribution.js'
import { withPlaceholdersFilled } from '../text/placeholders.js'
import { along, rangeOf, roundedPercent, type ValueRange } from '../text/range.js'
import { scaled, withUpTime } from '../text/scaling.js'
import { type MapEntry, type MapTree, mapTree, type Path, type Tree, withText } from '../text/tree.js'
import { uncertainIn } from '../text/uncertain.js'
import { usesIn, VALUES, withoutUnusedValues } from '../text/values.js'

/** A value of a scenario that is not known exactly. */
export interface UncertainInput {
  /** Its path, or the name of a value. */
  readonly name: string
  /** Its range, for reports. */
  readonly range: string
  /** Present if its range is from 1 / factor to factor times its value. */
  readonly factor?: number
  /** The changes that set it to a quantile of its range. */
  at(share: number): MapEntry[]
}

/** The values written as `{ uncertain: … }`, each uniform over its range. */
export function uncertainInputs(tree: MapTree): UncertainInput[] {
  return inputsWhere(tree, part => {
    const written = uncertainIn(part)
    if (written === null) return null
    const range = rangeOf(written.text) as ValueRange
    return { range: written.text, valueAt: share => withText(written, range.low.write(along(range, share))) }
  })
}

/** Sections that describe the system. The others describe the study. */
export const SYSTEM = [
  'regions',
  'zones',
  'racks',
  'domains',
  'network',
  'crews',
  'nodes',
  'services',
  'detectors',
  'workload',
  'faults',
]

/**
 * Every other duration, rate, distribution of time, and share or probability of a fault, from `1 / factor` to `factor` times its value, uniform on
 * a logarithmic scale. A distribution is scaled as a whole, so that it keeps its shape. Of an availability, the up time is scaled.
 * Where `values` has such figures, they are the only inputs.
 */
export function scaledInputs(tree: MapTree, factor: number): UncertainInput[] {
  const named = namedInputs(tree, factor)
  if (named.length > 0) return named
  return inputsWhere(tree, (part, path) => (SYSTEM.includes(path[0]) ? scaledAt(part, path, factor) : null))
}

/** The first use of a value in the system tells what it is, such as an availability. */
function namedInputs(tree: MapTree, factor: number): UncertainInput[] {
  const uses = usesIn(tree)
  const isOfSystem = ([section]: Path): boolean => [...SYSTEM, 'kubernetes', 'operations'].includes(section)
  return inputsWhere(tree, (part, [section, name, ...inner]) => {
    const use = section === VALUES ? uses.get(name)?.find(isOfSystem) : undefined
    return use === undefined ? null : scaledAt(part, [...use, ...inner], factor)
  })
}

function scaledAt(part: Tree, path: Path, factor: number): Found | null {
  if (path.includes('at') || path.includes('uncertain')) return null
  // Settings of Prometheus are known exactly.
  if (path[0] === 'detectors' && ['prometheus', 'min-outage'].includes(path[2])) return null
  if (path.at(-2) === 'errors' && path.at(-1) === 'share') return scaledShare(part, factor)
  if (path.at(-2) === 'warning' && path.at(-1) === 'share') return scaledShare(part, factor)
  if (path.at(-2) === 'standby' && ['fails', 'dormancy'].includes(path.at(-1)!)) return scaledShare(part, factor)
  if (path[0] === 'faults' && path.length === 3 && ['probability', 'hits'].includes(path[2]))
    return scaledShare(part, factor)
  const isDistribution =
    part.kind === 'map' && part.entries.length === 1 && DISTRIBUTION_NAMES.includes(part.entries[0].key)
  const scale = path.at(-1) === 'availability' ? withUpTime : scaled
  if (!(part.kind === 'scalar' || isDistribution) || scale(part, 1) === null) return null
  const valueAt = (share: number): Tree => scale(part, exp((2 * share - 1) * log(factor))) ?? part
  return { range: `1/${factor}..${factor} times`, factor, valueAt }
}

/** A share, up to 100%. One that is 100% stays so, and so does a number of nodes. */
function scaledShare(written: Tree, factor: number): Found | null {
  const parsed = written.kind === 'scalar' ? parseRatio(written.text) : null
  if (written.kind !== 'scalar' || !parsed?.ok || parsed.value.value === 0 || parsed.value.complement === 0) return null
  const at = (share: number): number => Math.min(1, parsed.value.value * exp((2 * share - 1) * log(factor)))
  return {
    range: `1/${factor}..${factor} times`,
    factor,
    valueAt: share => withText(written, `${roundedPercent(100 * at(share))}%`),
  }
}

type Found = Pick<UncertainInput, 'range' | 'factor'> & { valueAt(share: number): Tree }

/** Aliases of one YAML anchor are one input. */
function inputsWhere(tree: MapTree, find: (part: Tree, path: Path) => Found | null): UncertainInput[] {
  const all = new Map<Tree, Found & { readonly keys: string[] }>()
  mapTree(withPlaceholdersFilled(withoutUnusedValues(tree)), (part, path) => {
    if (path[0] === 'variants') return part
    const found = find(part, path)
    if (found === null) return null
    all.set(part, { ...found, keys: [...(all.get(part)?.keys ?? []), path.join('.')] })
    return part
  })
  return [...all].map(([{ place }, { keys, range, factor, valueAt }]) => ({
    name: keys[0].replace(/^values\./, '') + (keys.length === 1 ? '' : ` and ${keys.length - 1} more`),
    range,
    ...(factor !== undefined && { factor }),
    at: share => keys.map(key => ({ key, keyPlace: place, value: valueAt(share) })),
  }))
}
