import { ownProtocol, protocolFor, traitsFor } from '../../algorithms/protocols/index.js'
import { generalMutants, type Mutant, mutantsOf } from '../../algorithms/protocols/mutants/index.js'
import { suggest } from '../../base/diagnostics/index.js'
import type { Scenario } from '../../scenario/index.js'
import { CheckError } from './check-error.js'
import { modelOf } from './replicated.js'

interface ServiceIn {
  readonly scenario: Scenario
  readonly service: number
}

/** The mutants of the protocol of a service. A user's protocol has those of its module, and some that fit every protocol. */
export function mutantsFor(
  { scenario, service }: ServiceIn,
  traits = traitsFor(scenario.services[service].redundancy),
): readonly Mutant[] {
  const { redundancy } = scenario.services[service]
  if (redundancy.kind !== 'own') return modelOf(scenario, service)?.mutants ?? mutantsOf(redundancy.kind)
  const own = Object.entries(ownProtocol(redundancy.name)?.mutants ?? {})
  return [
    ...own.map(([id, protocol]): Mutant => ({ id, rule: id, breaks: 'safety', protocol })),
    ...generalMutants(protocolFor(redundancy)!, traits),
  ]
}

/** Whether the settings of a service use the rule that the mutant breaks. */
export function matters({ needs }: Mutant, { scenario, service }: ServiceIn): boolean {
  const checked = modelOf(scenario, service) ?? scenario.services[service].redundancy
  return needs === undefined || ('config' in checked && needs.met(checked.config))
}

function hintForMutant(of: ServiceIn, typed: string): string {
  const ids = mutantsFor(of).map(({ id }) => id)
  const misspelt = suggest(typed, ids)
  const near = ids.filter(id => id === misspelt || id.includes(typed.toLowerCase()))
  if (ids.length === 0) return 'it has none; leave out --mutant'
  if (near.length === 0) return `its mutants are ${ids.map(id => `\`${id}\``).join(', ')}`
  return `did you mean ${near.map(id => `\`${id}\``).join(' or ')}?`
}

export function mutantNamed(of: ServiceIn, id: string): Mutant {
  const service = of.scenario.services[of.service]
  const mutant = mutantsFor(of).find(one => one.id === id)
  if (mutant === undefined)
    throw new CheckError(`the protocol of \`${service.id}\` has no mutant \`${id}\``, hintForMutant(of, id))
  if (!matters(mutant, of))
    throw new CheckError(`\`${id}\` has no effect on \`${service.id}\``, `it needs ${mutant.needs!.text}`)
  return mutant
}
