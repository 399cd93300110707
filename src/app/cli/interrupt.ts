import type { Environment } from './environment.js'
import { EXIT } from './io.js'

/**
 * The first Ctrl-C ends the study after the running trials, the second ends the process. Call `release` when the study
 * is over.
 */
export interface InterruptListener {
  readonly stop: { requested: boolean }
  release(): void
}

export function listenForInterrupt(environment: Environment, clear: () => void): InterruptListener {
  const stop = { requested: false }
  const release = environment.onInterrupt(() => {
    clear()
    if (stop.requested) return environment.abort(EXIT.interrupted)
    stop.requested = true
    environment.stderr.write('stopping after the running trials; press Ctrl-C again to stop at once\n')
  })
  return { stop, release }
}
