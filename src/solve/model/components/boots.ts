import { type Distribution, mean, representatives } from '../../../base/distributions/index.js'
import { expm1, log1p } from '../../../base/numerics/index.js'
import type { ModeCycle } from './cycles.js'

/** The boots of one node, after its own repairs and after everything else that stops it. */
export interface NodeBoots {
  /** While no interruption is active, the share of time in which the node has booted since the last one. */
  readonly booted: number
  /**
   * For every repair of the node itself, the time in the following boots, as a share of what `booted` leaves. Boots
   * that an interruption cuts short are included.
   */
  readonly own: number
  /** One entry for each group of interruptions that exclude each other. */
  readonly after: readonly BootsAfter[]
}

export interface BootsAfter {
  /** While none of them is active, the share of time in which the node boots after one of them. */
  readonly share: number
  /** For each, the share of its strikes that find the node booted since the last strike of the group. */
  readonly met: readonly number[]
}

/** Interruptions that exclude each other, and those among them that cause a boot. */
export interface ExclusiveGroup {
  readonly cycles: readonly ModeCycle[]
  readonly stops: readonly boolean[]
}

/** Number of values that represent a boot of random length. */
const VALUES = 64

/**
 * A node runs if the last interruption ended longer ago than the boot takes. This time has the equilibrium distribution of each
 * interruption's life, independent of the others (Cox, Renewal Theory, 1962, section 5.2). The boot time is the
 * same for all.
 */
export function bootsOf(boot: Distribution, groups: readonly ExclusiveGroup[]): NodeBoots {
  if (boot.kind === 'constant' && boot.value === 0) return noBoots(groups)
  const values = representatives(boot, VALUES)
  const overValues = (of: (boot: number, place: number) => number): number =>
    values.reduce((sum, value, place) => sum + of(value, place), 0) / values.length
  const stopping = groups.flatMap(stopsOf)
  const all = overValues(since(stopping))
  const each = groups.map(({ cycles }) => overValues(since(cycles)))
  // A boot that is long after one interruption is also long after all others, so the product of their shares would
  // be too large.
  const together = groups.reduce((sum, group) => sum + log1p(-overValues(since(stopsOf(group)))), 0)
  const power = boot.kind === 'constant' || all === 1 || together === 0 ? 1 : Math.min(1, log1p(-all) / together)
  const shared = (share: number): number => (power === 1 ? share : -expm1(power * log1p(-share)))
  const rate = rateOf(stopping)
  return {
    booted: 1 - all,
    own: rate === 0 || all === 0 ? mean(boot) : all / rate,
    after: groups.map((group, g) => {
      const { cycles } = group
      const often = rateOf(cycles)
      const stopped = often === 0 ? 0 : rateOf(stopsOf(group)) / often
      return {
        share: stopped * shared(each[g]),
        met: cycles.map(striking => {
          const others = since(cycles.filter(cycle => cycle !== striking))
          return 1 - stopped * shared(1 - overValues((t, i) => outliving(striking, values, i) * (1 - others(t))))
        }),
      }
    }),
  }
}

/** Share of lives that are longer than boots near the i-th value. Lives of constant length are between two values. */
function outliving({ meanUp, outlives, within }: ModeCycle, values: readonly number[], i: number): number {
  const value = values[i]
  const low = i === 0 ? value : (values[i - 1] + value) / 2
  const high = i === values.length - 1 ? value : (value + values[i + 1]) / 2
  if (!(high > low && high < Infinity && meanUp < Infinity)) return outlives(value)
  return (meanUp * (within(high) - within(low))) / (high - low)
}

const stopsOf = ({ cycles, stops }: ExclusiveGroup): ModeCycle[] => cycles.filter((_, i) => stops[i])

/** While none of them is active, the probability that one was active within t. */
const since =
  (cycles: readonly ModeCycle[]) =>
  (t: number): number =>
    -expm1(cycles.reduce((sum, { within }) => sum + log1p(-within(t)), 0))

const rateOf = (cycles: readonly ModeCycle[]): number =>
  cycles.reduce((sum, { meanUp }) => sum + (meanUp === Infinity ? 0 : 1 / meanUp), 0)

const noBoots = (groups: readonly ExclusiveGroup[]): NodeBoots => ({
  booted: 1,
  own: 0,
  after: groups.map(({ cycles }) => ({ share: 0, met: cycles.map(() => 1) })),
})
