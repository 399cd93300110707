/**
 * What each method assumes, and which keys of a scenario break it.
 *
 * Each key lists the assumptions that it can break, and each method those that it needs. A method asks for its
 * breaches, and then refuses or says what it leaves out. A new key does not compile without an entry, because a
 * forgotten one would give a wrong figure as exact. The entry `simulatedOnly` is always safe.
 */
export { type Breach, touches } from './assumptions.js'
export { breaches } from './keys.js'
