import type { Envelope } from '../../host/step.js'

/** The scheduler of one kind of walk. */
export interface Walker {
  /** Gets each message from one member to another. */
  sent(envelope: Envelope): void
  /** Whether the walker completes the syncs itself. Otherwise they complete at once. */
  readonly delaysSyncs: boolean
  /** Takes the steps up to the end of the faults. */
  walk(): void
}
