import { moreThanHalf } from '../../algorithms/quorum/index.js'
import { nearly } from '../../base/numerics/index.js'
import { type Draft, isProtocol, needsQuorum, type Scenario, type Service, writtenIndex } from '../../scenario/index.js'
import type { Model } from '../model/index.js'
import { homesOf, overAnotherDomain } from './another-domain.js'
import { type LazyChanges, type Revision, revised, type SolvedDesign } from './design.js'
import { moreMembers } from './more-members.js'

/** Maximum number of changes for one service. */
const MOST_EACH = 4

/**
 * The changes after which no single domain takes a service or its dependencies down, as one candidate. Each alone may
 * gain nothing, as a second node does until it is in another zone. So a search by single changes would miss them.
 */
export function survivingDomainLoss(
  { design, model, unavailability }: SolvedDesign,
  s: number,
  most: number,
): LazyChanges[] {
  const { draft, scenario } = design
  const kind = outermostKind(scenario)
  if (draft === null || kind === undefined) return []
  const weak = model
    .inSeries(s)
    .map(n => writtenIndex(model.scenario, n))
    .filter(n => scenario.services[n].sharding === undefined && !survives(scenario, n, kind))
  if (weak.length === 0 || weak.length > most) return []
  const changes = () => {
    const all: Revision[] = []
    const down = new Map(weak.map(n => [n, model.ask(model.structure.ownDown(n)).probability(model.probabilities)]))
    for (const n of weak.toSorted((a, b) => nearly(down.get(b)!) - nearly(down.get(a)!))) {
      for (let i = 0; i < MOST_EACH; i++) {
        const last = all.at(-1) ?? { draft, scenario }
        if (survives(last.scenario, n, kind)) break
        const next = nextChange(last.draft, model.changed(last.scenario), n, kind)
        if (next === undefined || all.length === most) return []
        all.push(next)
      }
    }
    const steps = all.map(one => revised(design, one))
    return steps.slice(-1).map(last => ({ ...last, after: steps.slice(0, -1) }))
  }
  return [{ kind: 'members', key: weak.join(), mostGain: unavailability, reads: 6 * weak.length, changes }]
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
function nextChange(draft: Draft, model: Model, s: number, kind: string): Revision | undefined {
  const { scenario } = model
  const service = scenario.services[s]
  const { length } = service.members
  const used = homesOf(scenario, s, kind).size
  const isMajority = needsQuorum(service) || draft.needsMajority(service.id)
  const wanted = Math.max(isMajority ? 3 : 2, scenario.domains.filter(domain => domain.kind === kind).length)
  const [moved] = used < wanted ? overAnotherDomain(draft, scenario, s, kind) : []
  if (moved !== undefined) return moved
  // The members outside the fullest of `used` equal domains must be enough.
  const enough = used < 2 ? length + 1 : Math.ceil((neededOf(service) * used) / (used - 1))
  return moreMembers(draft, model, s, Math.max(1, enough - length))[0]
}
