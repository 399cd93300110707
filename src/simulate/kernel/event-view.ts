/**
 * The event being handled. One object serves all events of a simulation, so a handler must not keep it. Positional
 * arguments were equally fast within noise (75 to 80 ns an event against 71 to 97 in the hold model). But a double
 * passed to a function that is not inlined is boxed on V8's heap, while a double field is written in place.
 */
export class EventView {
  /**
   * Time in µs. Like a and b it starts as -0, which V8 stores as a double. It would store 0 as an integer until the
   * first double.
   */
  time = -0
  kind = 0
  target = 0
  a = -0
  b = -0
  /** Plain data that must not change, or null. */
  payload: unknown = null
}

export type EventHandler = (event: EventView) => void
