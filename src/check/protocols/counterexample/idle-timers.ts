import { guarded } from '../host/guard.js'
import { isRuntimeTimer } from '../host/runtime.js'
import type { Step } from '../host/step.js'
import type { Subject } from '../subject.js'
import { type Played, playLoosely } from './loose-play.js'

/** All attempts together take at most so many steps. */
const EFFORT = 20_000

/**
 * The timers of a Node program that are in a timeline only because their time has come, such as the timeout of a request
 * that has its answer. A timer can change a variable that no report shows. So it counts as idle only if all other steps
 * still happen without it, and end in the same way.
 */
export function idleTimers(subject: Subject, { timeline, host, violation }: Played): Set<Step> {
  const idle = new Set<Step>()
  if (host.runtime === undefined) return idle
  const senders = new Set(host.envelopes.map(({ origin }) => origin))
  const candidates = timeline.steps.filter(
    step =>
      step.kind === 'timer' &&
      !host.isInjected(step) &&
      !isRuntimeTimer(subject.protocol, step.text) &&
      !senders.has(step.index),
  )
  const settles = host.steps.length > timeline.steps.length
  let effort = EFFORT
  const tryWithout = (timers: readonly Step[]): boolean => {
    if (effort < 0) return false
    const steps = timeline.steps.filter(step => !idle.has(step) && !timers.includes(step))
    const played = guarded(() => playLoosely(subject, { ...timeline, steps, lateTimers: true }, settles))
    effort -= played.host.steps.length
    const isSame = played.violation?.message === violation?.message && played.timeline.steps.length === steps.length
    if (!isSame || played.skipped.length > 0) return false
    for (const timer of timers) idle.add(timer)
    return true
  }
  // A timer that is left out keeps its name, so that later ones get others. Those of one purpose are best left out together.
  for (const timers of Map.groupBy(candidates, ({ member, text }) => `${member} ${text.replace(/-\d+$/, '')}`).values())
    if (!tryWithout(timers) && timers.length > 1) for (const timer of timers.toReversed()) tryWithout([timer])
  return idle
}
