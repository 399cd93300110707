import type { Plain, Status } from '../../../algorithms/protocols/index.js'
import type { Distribution } from '../../../base/distributions/index.js'
import type { Member, Timer } from './member.js'
import type { Envelope, Observation, Step, Violation } from './step.js'

/** Decides when things happen. The host tells it what there is to decide. */
export interface Scheduler {
  draw(distribution: Distribution): number
  sent?(envelope: Envelope): void
  timerSet?(member: number, timer: Timer): void
  persisted?(member: number): void
  observed?(observation: Observation): void
  noted?(what: string, value: Plain): void
  /** `before` is the status of the member before the step. */
  stepped?(step: Step, before: Status | null): void
}

/** Checks properties. */
export interface Judge {
  violation: Violation | null
  observe(observation: Observation): void
  /** Called after every step of member `moved`. */
  checkStep(members: readonly Member[], moved: number, now: number): void
}
