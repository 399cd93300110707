/**
 * Rounds a time like `Math.round`. V8 compiles that to a branch on the fraction, which the processor mispredicts for
 * half of all random times. Adding a half gives the same result from 1 to 2^52.
 */
export const wholeTime = (time: number): number =>
  time >= 1 && time < 2 ** 52 ? Math.floor(time + 0.5) : Math.round(time)
