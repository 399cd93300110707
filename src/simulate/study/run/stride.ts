/**
 * Number of events between two turns of the event loop. They take a few milliseconds, the maximum delay for an
 * interrupt or another thread.
 */
export const stride = 20_000
