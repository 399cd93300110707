import { type Distribution, survival, survivalQuantile } from '../../../../base/distributions/index.js'
import { type Stream, sample, sampleEquilibrium } from '../../../../base/random/index.js'
import type { BootTimes, DownInterval, GroupMember, InitialState } from './initial-state.js'

/**
 * Draws the equilibrium of a group that ages without interruption from outside. Its members age only while none of them
 * is active. So a member is active with probability r / (1 + sum of all r), where r is its mean down time divided by
 * its mean lifetime. The probability of a repair step is proportional to its mean. The remaining time of a step or
 * lifetime follows the residual distribution (Cox, Renewal Theory, ch. 7).
 */
export function drawUninterrupted(members: readonly GroupMember[], boot: Distribution | null): InitialState {
  const initial: InitialState = { active: -1, step: 0, rest: 0, boot: 0, after: -1, left: [] }
  let found = false
  for (let m = 0; m < members.length; m++) {
    const { source, lifetime, steps, meanLife, meanDown, means, stream } = members[m]
    let later = 0
    for (let i = m + 1; i < members.length; i++) later += members[i].meanDown / members[i].meanLife
    const up = meanLife * (1 + later)
    let place = stream.unit() * (up + meanDown) - up
    if (found || place < 0 || meanDown === 0) {
      initial.left.push(sampleEquilibrium(lifetime, stream))
      continue
    }
    found = true
    let step = 0
    while (place >= means[step] && step < means.length - 1) place -= means[step++]
    if (step < steps.length) {
      Object.assign(initial, { active: m, step, rest: sampleEquilibrium(steps[step], stream) })
      // The next lifetime is drawn when the repair ends.
      initial.left.push(0)
    } else if (boot !== null) {
      Object.assign(initial, { after: source, boot: sampleEquilibrium(boot, stream) })
      initial.left.push(sample(lifetime, stream))
    }
  }
  return initial
}

/** Returns the intervals in which members were down, from the moment of `initial` back to `since`, latest first. */
export function drawUninterruptedPast(
  members: readonly GroupMember[],
  boot: BootTimes | null,
  initial: InitialState,
  since: number,
): DownInterval[] {
  const intervals: DownInterval[] = []
  const { active, step, rest, left } = initial
  const last = active >= 0 ? active : initial.boot > 0 ? members.findIndex(m => m.source === initial.after) : -1
  const ages = members.map(({ lifetime, stream }, m) =>
    m === last ? sample(lifetime, stream) : age(lifetime, left[m], stream),
  )
  let at = 0
  if (last >= 0) {
    const member = members[last]
    if (active >= 0) at -= age(member.steps[step], rest, member.stream) + lengthOf(member, step)
    else if (boot !== null) at -= age(boot.law, initial.boot, boot.stream) + lengthOf(member, member.steps.length)
    intervals.push({ source: member.source, from: at, to: Infinity })
  }
  while (at > since && members.length > 0) {
    const passed = Math.min(...ages)
    const m = ages.indexOf(passed)
    for (let i = 0; i < ages.length; i++) ages[i] -= passed
    const to = at - passed
    const { source, steps, lifetime, probability, stream } = members[m]
    at = to
    if (probability === 1 || stream.unit() < probability) {
      at = to - lengthOf(members[m], steps.length) - (boot === null ? 0 : sample(boot.law, boot.stream))
      intervals.push({ source, from: at, to })
    }
    ages[m] = sample(lifetime, stream)
  }
  return intervals
}

/** Draws the time of the repair steps before `until`. */
function lengthOf({ steps, stream }: GroupMember, until: number): number {
  let sum = 0
  for (let step = 0; step < until; step++) sum += sample(steps[step], stream)
  return sum
}

/**
 * Draws the age of a step or lifetime in equilibrium when `rest` remains. Its total length follows the distribution, conditioned
 * on being longer than `rest`.
 */
function age(distribution: Distribution, rest: number, stream: Stream): number {
  return Math.max(0, survivalQuantile(distribution, stream.openUnit() * survival(distribution, rest)) - rest)
}
