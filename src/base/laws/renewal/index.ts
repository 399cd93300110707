/** Parts that start new, fail and are repaired: how often, and for how long, until a given time. */
export { type Cycle, downtimeBy, failuresBy, longRepair, meanRepair } from './renewal.js'
