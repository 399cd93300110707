/** What each method assumes, and which keys of a scenario break it. */
export { type Breach, touches } from './assumptions.js'
export { breaches } from './keys.js'
