import type { Gate } from './fault-tree.js'
import type { TreeSection } from './section.js'
import type { SimplifiedTree } from './structure.js'

/** An estimate of 0 would hide a gate at every cutoff. */
const LEAST_INFLUENCE = 1e-200

/**
 * For each gate, a rough estimate of the probability that it decides its section. The arguments of a gate are treated
 * as independent. The estimate only directs effort.
 */
export function gateInfluence(
  { events, gates }: SimplifiedTree,
  section: TreeSection,
  leaves: readonly number[],
  probabilities: Float64Array,
): Map<number, number> {
  const chance = new Map(leaves.map((leaf, i) => [leaf, probabilities[i]]))
  const estimates = section.gates.map(node => {
    const gate = gates[node - events]!
    const found = estimate(
      gate,
      gate.args.map(arg => (arg > 0 ? chance.get(arg - 1)! : 1 - chance.get(-arg - 1)!)),
    )
    chance.set(node, found.chance)
    return found
  })
  const influence = new Map([[section.module, 1]])
  for (let i = section.gates.length - 1; i >= 0; i--) {
    const node = section.gates[i]
    gates[node - events]!.args.forEach((arg, j) => {
      const child = Math.abs(arg) - 1
      const sum = (influence.get(child) ?? 0) + influence.get(node)! * estimates[i].deciding[j]
      influence.set(child, Math.max(LEAST_INFLUENCE, Math.min(1, sum)))
    })
  }
  return influence
}

/** The probability of a gate, and for each argument the probability that it decides the gate. */
function estimate({ op, k }: Gate, args: readonly number[]): { chance: number; deciding: number[] } {
  switch (op) {
    case 'true':
    case 'and': {
      const all = args.reduce((product, p) => product * p, 1)
      return { chance: all, deciding: args.map(p => (p > 0 ? all / p : 1)) }
    }
    case 'or': {
      const any = args.reduce((sum, p) => sum + (1 - sum) * p, 0)
      return { chance: any, deciding: args.map(p => (p < 1 ? (1 - any) / (1 - p) : 1)) }
    }
    case 'xor':
      return { chance: args.reduce((odd, p) => odd * (1 - p) + (1 - odd) * p, 0), deciding: args.map(() => 1) }
    case 'atleast': {
      const reached = new Float64Array(k + 1)
      reached[0] = 1
      for (const p of args) for (let j = k; j >= 1; j--) reached[j] = p * reached[j - 1] + (1 - p) * reached[j]
      return { chance: reached[k], deciding: args.map(() => reached[k - 1]) }
    }
  }
}
