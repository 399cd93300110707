/** The times, in microseconds, to which the guide rounds: 0, and two in each octave from 1 to 2^53. */
export const GRID: readonly number[] = Array.from({ length: 108 }).reduce<number[]>((times, _, g) => {
  times.push(g === 0 ? 0 : g === 1 ? 1 : times[g - 1] * Math.SQRT2)
  return times
}, [])

const TO_NEAREST = Math.sqrt(Math.SQRT2)

/** The index of the nearest time of the grid. Only a time of 0 has the index 0. */
export function onGrid(time: number): number {
  if (time <= 0) return 0
  let low = 1
  let high = GRID.length - 1
  while (low < high) {
    const middle = (low + high) >> 1
    if (GRID[middle] * TO_NEAREST < time) low = middle + 1
    else high = middle
  }
  return low
}
