/** A scenario as parts that have at most one failure at a time. */
import { constant } from '../../../base/distributions/index.js'
import { nodesByMember, repairSteps, type Scenario } from '../../../scenario/index.js'
import type { Tuning } from '../components/component.js'
import { cycleOf } from '../components/cycles.js'
import { cycleOfFault, domainModes, factors, nodeModes } from '../components/modes.js'
import type { Layout } from '../structure/layout.js'
import type { Part, PartMode } from './group-data.js'

export const NO_TIME = constant(0)

export function partsOf(scenario: Scenario, layout: Layout, tuning: Tuning): Part[] {
  const members = dormantMembersOf(scenario)
  const ofDomains = scenario.domains.flatMap((_, index) => {
    const { agesWhileUp, always } = domainModes(scenario, layout, index, tuning)
    return [agesWhileUp, ...apart(always)].map(
      modes => ({ of: { kind: 'domain', index }, modes, boot: NO_TIME }) as const,
    )
  })

  // A slow node is never down, but its repair takes a crew or a spare from the others.
  const ofNodes = scenario.nodes.flatMap(({ id, group, failures, boot }, index): Part[] => {
    const { crashes, pauses } = nodeModes(scenario, index, tuning)
    const slow = failures
      .filter(({ effect, crew, spares }) => effect === 'slow' && (crew ?? spares) !== undefined)
      .map(({ name, lifetime, repair, crew, spares }): PartMode => {
        const family = `${group}: ${name}`
        const cycle = cycleOf(lifetime, repairSteps({ duration: NO_TIME, repair }), factors(tuning, family))
        return { id: `${id}/${name}`, family, cycle, crew, spares }
      })
    const ageing = [crashes.agesWhileUp, ...apart(pauses.agesWhileUp)].filter(modes => modes.length > 0)
    return [...ageing, ...apart([...crashes.always, ...pauses.always, ...slow])].map(modes => ({
      of: { kind: 'node', index },
      modes,
      boot: modes === crashes.agesWhileUp ? boot : NO_TIME,
      member: modes === ageing[0] ? members.get(index) : undefined,
    }))
  })

  const ofFaults = scenario.faults.flatMap((fault, index): Part[] => {
    const { id, when, hits, crew } = fault
    if (when.kind !== 'law' || hits !== undefined) return []
    const cycle = cycleOfFault(fault, when.law, tuning)
    return [{ of: { kind: 'fault', index }, modes: [{ id, family: id, cycle, crew }], boot: NO_TIME }]
  })
  return [...ofDomains, ...ofNodes, ...ofFaults].filter(({ modes }) => modes.length > 0)
}

const apart = (modes: readonly PartMode[]): PartMode[][] => modes.map(mode => [mode])

/** The standbys with dormancy that a chain can follow: each member is one node, and is in no other such standby. */
export function followedStandbys({ services }: Scenario): number[] {
  const dormant = [...services.keys()].filter(s => services[s].dormancy !== undefined)
  const all = dormant.flatMap(s => nodesByMember(services, s).flat())
  return dormant.filter(s =>
    nodesByMember(services, s).every(own => own.length === 1 && all.indexOf(own[0]) === all.lastIndexOf(own[0])),
  )
}

function dormantMembersOf(scenario: Scenario): Map<number, Part['member']> {
  return new Map(
    followedStandbys(scenario).flatMap(standby =>
      nodesByMember(scenario.services, standby).map(([n], place) => [n, { standby, place }] as const),
    ),
  )
}
