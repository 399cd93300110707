import type { ModeCycle, ModeShare } from './cycles.js'
import type { Mode } from './modes.js'

/** Modes of which at most one is active at a time: those of a part that ages only while it is up, or a single one. */
export interface ModeGroup {
  readonly modes: readonly Mode[]
  /** Shares under the condition that nothing else stops the part from ageing. */
  readonly shares: readonly ModeShare[]
  /** Length of the boot that is part of every repair, if the part does not age during it. */
  readonly boot?: number
}

/** A cause that takes a part down from outside. */
export interface Interruption {
  /** Strikes per microsecond of the time in which it is inactive. */
  readonly rate: number
  /** Share of the time in which it is inactive. */
  readonly inactiveShare: number
  /** Mean number of active strikes if none lasted longer than t. */
  readonly within: (t: number) => number
}

export function interruptionOf(
  { modes, shares }: ModeGroup,
  strikes: (mode: Mode) => boolean = () => true,
): Interruption {
  const own = modes.filter(strikes)
  const finite = own.filter(({ cycle }) => cycle.meanUp !== Infinity)
  return {
    rate: finite.reduce((sum, { cycle }) => sum + 1 / cycle.meanUp, 0),
    inactiveShare: 1 - own.reduce((sum, mode) => sum + shares[modes.indexOf(mode)].down, 0),
    within: t => finite.reduce((sum, { cycle }) => sum + cycle.repairWithin(t) / cycle.meanUp, 0),
  }
}

/** The same with a boot after each strike. Boots take the share `booting` of the time. */
export function withBoot({ rate, inactiveShare, within }: Interruption, boot: number, booting: number): Interruption {
  return {
    rate,
    inactiveShare: inactiveShare * (1 - booting),
    within: t => rate * Math.min(t, boot) + within(Math.max(0, t - boot)),
  }
}

const STEPS = 80
/** Length of the computed steps, in mean repairs. After that the long-run shares are used. */
const SPAN = 8

/**
 * Mean time of a repair in which none of the interruptions is active, if all of them are inactive when it begins.
 * A part that does not age while they are active fails only at such times.
 */
export function undisturbed({ meanRepair, repairWithin }: ModeCycle, interruptions: readonly Interruption[]): number {
  const recurring = interruptions.filter(({ rate }) => rate > 0)
  if (recurring.length === 0 || meanRepair === 0 || meanRepair === Infinity) return meanRepair
  const step = (SPAN * meanRepair) / STEPS
  const inactive = new Float64Array(STEPS + 1).fill(1)
  for (const interruption of recurring)
    for (const [k, share] of inactiveAfter(interruption, step).entries()) inactive[k] *= share
  let sum = 0
  let past = 0
  for (let k = 1; k <= STEPS; k++) {
    const next = repairWithin(k * step)
    sum += ((next - past) * (inactive[k - 1] + inactive[k])) / 2
    past = next
  }
  return (
    sum +
    Math.max(0, meanRepair - past) *
      recurring.reduce((product, interruption) => product * interruption.inactiveShare, 1)
  )
}

/**
 * P(inactive at time k × step) for an interruption that is inactive at time 0 and has exponential lives. It is
 * active if an earlier strike still lasts. This renewal equation is solved step by step.
 */
function inactiveAfter({ within }: Interruption, step: number): Float64Array {
  const inactive = new Float64Array(STEPS + 1).fill(1)
  const active = new Float64Array(STEPS + 1)
  for (let k = 1; k <= STEPS; k++) active[k] = within(k * step) - within((k - 1) * step)
  for (let k = 1; k <= STEPS; k++) {
    let sum = (active[1] * inactive[k - 1]) / 2
    for (let j = 2; j <= k; j++) sum += (active[j] * (inactive[k - j] + inactive[k - j + 1])) / 2
    inactive[k] = (1 - sum) / (1 + active[1] / 2)
  }
  return inactive
}
