import { builtIn } from '../../src/algorithms/protocols/index.js'

const descriptors = new Map(Object.values(builtIn).map(descriptor => [descriptor.protocol, descriptor]))

/** Throws if the state of a built-in protocol breaks one of its invariants. A mutant is another object, and is exempt. */
export function assertInvariants(protocol, config, state) {
  const broken = descriptors.get(protocol)?.brokenInvariant?.(config, state) ?? null
  if (broken !== null) throw new Error(`${protocol.name} breaks an invariant of its state: ${broken}`)
}
