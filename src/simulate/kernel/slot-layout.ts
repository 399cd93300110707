/**
 * The 48 bytes of a pending event. A file copies the numbers that it needs into its own constants, because V8 folds
 * those and not imported ones.
 */
export const LAYOUT = {
  /** Slots fit in these bits. Masking tells V8 that an index cannot overflow. */
  SLOT_MASK: 2 ** 24 - 1,

  /** The size of a slot in doubles, and the offsets of its doubles. */
  DOUBLES: 6,
  TIME: 0,
  /** Priority and sequence in one number. */
  ORDER: 2,
  A: 3,
  B: 4,

  /** The size of a slot in 32-bit words, and the offsets of its words. */
  WORDS: 12,
  /** The next slot of the same list or -1. In the heap it is -2 minus the position. */
  NEXT: 2,
  /** The generation, above three bits of flags. */
  STATE: 3,
  KIND: 10,
  TARGET: 11,

  /** The flags of the state. */
  BACKGROUND: 1,
  USED: 2,
  /** Without this flag a and b are 0 and not stored, and there is no payload. */
  WITH_DATA: 4,
  FLAGS: 7,
} as const
