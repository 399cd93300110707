import { byText } from '../../base/numerics/index.js'
import type { Draft, Scenario, Service } from '../../scenario/index.js'
import type { Model } from '../model/index.js'
import { overAnotherDomain } from './another-domain.js'
import type { CandidateChange, Revision, TunedScenario } from './design.js'
import { moreMembers } from './more-members.js'

/**
 * Possible improvements of a service: faster repair, fewer failures, faster failover, one more replica, one more
 * domain.
 */
export function candidatesFor(
  model: Model,
  design: TunedScenario,
  s: number,
  components: readonly number[],
): CandidateChange[] {
  const families = [...new Set(components.map(c => model.components[c].family))].sort(byText)
  const services = model.needed(s)
  const { draft, scenario } = design
  const revisions = draft === null ? [] : services.flatMap(n => revisionsFor(draft, scenario, n))
  return [
    ...families.flatMap(family => tunings(design, family)),
    ...services.filter(n => estimated(model, n)).map(n => fasterFailover(design, scenario.services[n])),
    ...revisions.map(({ what, draft, scenario }) => ({ what, design: { ...design, draft, scenario } })),
  ]
}

const revisionsFor = (draft: Draft, scenario: Scenario, s: number): Revision[] => [
  ...moreMembers(draft, scenario, s),
  ...overAnotherDomain(draft, scenario, s),
]

const estimated = (model: Model, s: number): boolean => {
  const failover = model.failover(s)
  return failover !== null && 'estimate' in failover && failover.estimate.rate > 0
}

function tunings(design: TunedScenario, family: string): CandidateChange[] {
  const { families } = design.tuning
  const before = Object.hasOwn(families, family) ? families[family] : { up: 1, down: 1 }
  const scaled = (up: number, down: number): TunedScenario => {
    const after = { up: before.up * up, down: before.down * down }
    return { ...design, tuning: { ...design.tuning, families: { ...families, [family]: after } } }
  }
  const failure = family.replace(': ', ' ')
  return [
    { what: `${failure} repaired in half the time`, design: scaled(1, 0.5) },
    { what: `${failure} half as often`, design: scaled(2, 1) },
  ]
}

function fasterFailover(design: TunedScenario, { id }: Service): CandidateChange {
  const { failover } = design.tuning
  const before = Object.hasOwn(failover, id) ? failover[id] : 1
  const tuning = { ...design.tuning, failover: { ...failover, [id]: before / 2 } }
  return { what: `${id}: failover in half the time`, design: { ...design, tuning } }
}
