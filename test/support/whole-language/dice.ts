import { SeedTree } from '../seed-tree.js'

/** The random choices of one scenario. */
export function diceOf(seed: string, number: number) {
  const stream = new SeedTree(seed).stream(`${number}`)
  const chance = (probability: number) => stream.unit() < probability
  const pick = (...options) => options[stream.below(options.length)]
  return {
    chance,
    pick,
    /** These keys with a probability, and otherwise none. */
    maybe: (probability: number, keys) => (chance(probability) ? keys : {}),
    /** Calls one of the functions. Unlike `pick`, it leaves the others without effect. */
    oneOf: (...makers) => pick(...makers)(),
  }
}
