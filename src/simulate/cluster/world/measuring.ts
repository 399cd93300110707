import { END, MEASURE } from './events.js'
import type { Part } from './part.js'

/** Begins measuring at the end of the warm-up and ends the run at the horizon. */
export const measuring: Part = {
  name: 'measuring',
  events: {
    [MEASURE](world) {
      world.state.stage = 'measuring'
      world.hooks.measure?.(world)
      world.hooks.release?.(world)
    },
    // This event does nothing. It keeps a run going in which only heartbeats are pending.
    [END]() {},
  },
}
