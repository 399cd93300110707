/** Markov chains in continuous time, as plain data. No routine subtracts, so tiny results keep their digits. */
export { absorptionOverTime, meanTimeToAbsorption } from './absorption.js'
export { type Chain, chainFrom, type LabelledChain, type Move } from './chain.js'
export { longRunShares } from './elimination.js'
