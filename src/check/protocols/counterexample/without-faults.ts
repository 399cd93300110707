import { ARM_KILL, DISARM_KILL, isTimerStep, KILL, RESET } from '../host/runtime.js'
import type { Step } from '../host/step.js'
import { type FaultKind, faultKinds, losesMessages, type Subject } from '../subject.js'
import type { RunTimeline } from './player.js'

/** Kinds of faults that a timeline cannot tell apart stand together. All kinds come first, because that saves most. */
export const FAULT_GROUPS: readonly (readonly FaultKind[])[] = [
  faultKinds,
  ['crash'],
  ['pause'],
  ['reset'],
  ['clock-step'],
  ['clock-drift'],
  ['duplicate'],
  ['loss', 'partition', 'delay', 'reorder'],
  ['reorder'],
  ['slow-disk', 'disk-stall'],
]

/** The fault that a step injects; null for other steps. Faults of the network and the disk have no steps. */
function faultOf(step: Step): FaultKind | null {
  const { kind } = step
  if (kind === 'crash' || kind === 'restart' || isTimerStep(step, KILL, ARM_KILL, DISARM_KILL)) return 'crash'
  if (kind === 'pause' || kind === 'resume') return 'pause'
  if (kind === 'clock-step') return kind
  return isTimerStep(step, RESET) ? 'reset' : null
}

/** A timeline of a Node program without some kinds of faults. With its subject, the player delivers what these held up. */
export function withoutFaults(
  given: Subject,
  timeline: RunTimeline,
  kinds: readonly FaultKind[],
): { readonly subject: Subject; readonly timeline: RunTimeline } {
  const subject = { ...given, faults: new Set([...given.faults].filter(kind => !kinds.includes(kind))) }
  return {
    subject,
    timeline: {
      ...timeline,
      drift: kinds.includes('clock-drift') ? timeline.drift.map(() => 0) : timeline.drift,
      lateTimers: timeline.lateTimers && !kinds.includes('pause'),
      loses: timeline.loses && losesMessages(subject),
      steps: timeline.steps.filter(step => !kinds.some(kind => kind === faultOf(step))),
    },
  }
}
