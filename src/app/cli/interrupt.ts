import { setImmediate } from 'node:timers/promises'
import type { Stop } from '../../simulate/study/index.js'
import type { Environment } from './environment.js'
import { EXIT } from './io.js'

export type Interrupt = Required<Stop> & { requested: boolean }

/**
 * While trials run, the first Ctrl-C ends them, and the second ends the process. At other times nothing listens, so
 * Ctrl-C ends the process at once: formulas and advice never let the event loop turn, and a listener would not be called.
 */
export function stopAtInterrupt(environment: Environment, clear: () => void): Interrupt {
  let depth = 0
  let release = (): void => {}
  const onInterrupt = (): void => {
    clear()
    if (stop.requested) return environment.abort(EXIT.interrupted)
    stop.requested = true
    environment.stderr.write('stopping, with a report of what is finished; press Ctrl-C again to stop at once\n')
  }
  const stop: Interrupt = {
    requested: false,
    dropsTrials: true,
    async during(work) {
      if (depth++ === 0) release = environment.onInterrupt(onInterrupt)
      try {
        return await work()
      } finally {
        // A signal that is still waiting for the event loop would be lost with its listener.
        await setImmediate()
        if (--depth === 0) release()
      }
    },
  }
  return stop
}
