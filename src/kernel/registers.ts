/**
 * The doubles that the parts of a queue pass to each other. As arguments or results V8 would box them on its heap for
 * each event, while it writes a double field in place. A field also needs no bounds check, unlike a typed array.
 */
export class Registers {
  // Fields start as -0, which V8 stores as a double. It would store 0 as an integer until the first double.
  now = -0
  /** Time, order, a and b of the event to insert. */
  time = -0
  order = -0
  a = -0
  b = -0
  /** The next sequence number. */
  sequence = -0
  /** The handle of the last inserted event. */
  handle = -0
  /** The time of the entry that `top()` returned. */
  next = -0

  constructor() {
    this.now = 0
    this.sequence = 0
  }
}
