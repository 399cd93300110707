/** Where pods go. The reader of scenarios places the first ones by this rule, and the simulator all later ones. */
export { type PodCounts, spreadPod } from './pod-spread.js'
