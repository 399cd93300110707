import { moreThanHalf } from '../../algorithms/quorum/index.js'
import {
  type Draft,
  isProtocol,
  needsQuorum,
  type ReadDraft,
  type Scenario,
  type Service,
  writtenIndex,
} from '../../scenario/index.js'
import type { Model } from '../model/index.js'
import { homesOf, overAnotherDomain } from './another-domain.js'
import type { Revision } from './design.js'
import { ifWithoutData } from './instructions.js'
import { moreMembers } from './more-members.js'

/** More changes would not be one piece of advice. */
const MOST_CHANGES = 3

/**
 * The changes after which no single domain takes a service or its dependencies down, as one. Each alone may gain
 * nothing, as a second node does until it is in another zone. So a search by single changes would miss them.
 */
export function survivingDomainLoss(draft: Draft, model: Model, s: number): Revision[] {
  const { scenario } = model
  const kind = outermostKind(scenario)
  if (kind === undefined) return []
  const isPlaced = ({ sharding, pods }: Service): boolean => sharding === undefined && pods === undefined
  const weak = model
    .inSeries(s)
    .map(n => writtenIndex(scenario, n))
    .filter(n => isPlaced(scenario.services[n]) && !survives(scenario, n, kind))
  const all: Revision[] = []
  for (const n of weak.length > MOST_CHANGES ? [] : weak) {
    for (let last = all.at(-1) ?? { draft, scenario }; !survives(last.scenario, n, kind); last = all.at(-1)!) {
      const next = nextChange(last, model, n, kind)
      if (next === undefined || all.length === MOST_CHANGES) return []
      all.push(next)
    }
  }
  const words = all.map(({ instruction, withoutData }, i) => {
    const bare = withoutData === undefined ? instruction : instruction.replace(ifWithoutData([withoutData]), '')
    return i === 0 ? bare : bare[0].toLowerCase() + bare.slice(1)
  })
  const changes = words.length > 2 ? `${words.slice(0, -1).join(', ')}, and ${words.at(-1)}` : words.join(' and ')
  const instruction = changes + ifWithoutData(all.flatMap(({ withoutData }) => withoutData ?? []))
  const what = all.map(change => change.what).join('; ')
  return all
    .slice(-1)
    .map(last =>
      all.length === 1
        ? last
        : { ...last, what, instruction, names: all.flatMap(({ names }) => names), repeated: undefined },
    )
}

/** The outermost kind of domains that fail, and of which there are several. */
function outermostKind({ domains }: Scenario): string | undefined {
  const kinds = new Set(domains.filter(({ failures }) => failures.length > 0).map(({ kind }) => kind))
  return [...kinds].find(kind => domains.filter(domain => domain.kind === kind).length > 1)
}

function neededOf(service: Service): number {
  if (!isProtocol(service.redundancy)) return service.redundancy.needs
  return needsQuorum(service) ? moreThanHalf(service.members.length) : 1
}

function survives(scenario: Scenario, s: number, kind: string): boolean {
  const service = scenario.services[s]
  const spare = service.members.length - neededOf(service)
  return [...homesOf(scenario, s, kind).values()].every(home => home.length <= spare)
}

/** Members move while a domain is free, or while a majority has fewer than three. Otherwise members are added. */
function nextChange({ draft, scenario }: ReadDraft, model: Model, s: number, kind: string): Revision | undefined {
  const service = scenario.services[s]
  const { length } = service.members
  const used = homesOf(scenario, s, kind).size
  const isMajority = needsQuorum(service) || draft.needsMajority(service.id)
  const wanted = Math.max(isMajority ? 3 : 2, scenario.domains.filter(domain => domain.kind === kind).length)
  const [moved] = used < wanted ? overAnotherDomain(draft, scenario, s, kind) : []
  if (moved !== undefined) return moved
  // The members outside the fullest of `used` equal domains must be enough.
  const enough = used < 2 ? length + 1 : Math.ceil((neededOf(service) * used) / (used - 1))
  return moreMembers(draft, model, s, Math.max(1, enough - length), scenario)[0]
}
