/** The one scale of colour for downtime. Bars, pictures and lists all read it. */

/** The least heat of each of the three colours. A heat is a downtime as a share of the yardstick. */
export const LEAST_HEATS = [0.005, 0.1, 0.5]

/** From 1 (pale) to 3 (red); 0 for a heat that is too small to be coloured. */
export const heatLevel = (heat: number): number => LEAST_HEATS.filter(least => heat >= least).length

/**
 * The downtime that has a heat of 1: the largest one on the page, or the error budget if that is larger. With the own
 * downtime of each design in its place, a design that is down for a second would be as red as one that is down for a day.
 */
export const yardstickOf = (downtimes: readonly number[], budget = 0): number => Math.max(budget, ...downtimes)
