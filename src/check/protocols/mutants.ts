import { ownProtocol, protocolFor, traitsFor } from '../../algorithms/protocols/index.js'
import { generalMutants, type Mutant, mutantsOf } from '../../algorithms/protocols/mutants/index.js'
import type { Service } from '../../scenario/index.js'
import { CheckError } from './check-error.js'

/** The mutants of the protocol of a service. A user's protocol has those of its module, and some that fit every protocol. */
export function mutantsFor({ redundancy }: Service, traits = traitsFor(redundancy)): readonly Mutant[] {
  if (redundancy.kind !== 'own') return mutantsOf(redundancy.kind)
  const own = Object.entries(ownProtocol(redundancy.name)?.mutants ?? {})
  return [
    ...own.map(([id, protocol]): Mutant => ({ id, rule: id, breaks: 'safety', protocol })),
    ...generalMutants(protocolFor(redundancy)!, traits),
  ]
}

/** Whether the settings of a service use the rule that the mutant breaks. */
export const matters = ({ needs }: Mutant, { redundancy }: Service): boolean =>
  needs === undefined || ('config' in redundancy && needs.met(redundancy.config))

export function mutantNamed(service: Service, id: string): Mutant {
  const mutant = mutantsFor(service).find(one => one.id === id)
  if (mutant === undefined)
    throw new CheckError(`the protocol of \`${service.id}\` has no mutant \`${id}\``, '--mutants lists them')
  if (!matters(mutant, service))
    throw new CheckError(`\`${id}\` has no effect on \`${service.id}\``, `it needs ${mutant.needs!.text}`)
  return mutant
}
