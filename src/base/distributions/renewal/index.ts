/** Parts that start new, fail and are repaired: how often, and for how long, until a given time. */
export { downtimeBy, failuresBy, longRepair, meanRepair, type RenewalCycle } from './renewal.js'
