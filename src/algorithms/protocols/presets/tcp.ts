import { MILLISECOND } from '../../../base/units/index.js'

/** Requests without an answer are repeated after Linux's minimum retransmission time-out. */
export const RETRANSMISSION = 200 * MILLISECOND
