/** `nines/random`: seeded, named random streams. */

export { SeedTree, Stream, type StreamState, sample, sampleEquilibrium } from '../../base/random/index.js'
