import type { SystemDomain, SystemPart, SystemService, SystemView } from '../../index.js'

/** What the downtime of a service is caused by. It colours the picture. */
export interface SystemShares {
  readonly service: string
  /** The parts behind the ids of one cause get equal parts of its share, so that chance does not tell them apart. The causes of one row have one label. */
  readonly causes: readonly { readonly label: string; readonly ids: readonly string[]; readonly share: number }[]
  /** The heat of the service's whole downtime, as `drawing/heat.ts` defines it; 1 by default. */
  readonly heat?: number
}

/** What the picture says about a part beside its name. */
export interface Mark {
  /** Its share of the downtime, between 0 and 1. */
  readonly share: number
  readonly isSinglePoint: boolean
  /** Ids of the entries of `faults` that strike it. */
  readonly faults: readonly string[]
}

/** Smaller shares would be written as 0%, and are neither written nor coloured. */
export const LEAST_SHARE = 0.005

/** The name by which causes and timelines know a domain. */
export const domainName = ({ kind, id }: SystemDomain): string => `${kind} ${id}`

/** The same for a reader, who would stumble over `host host`. */
export const domainTitle = (domain: SystemDomain): string =>
  domain.id === domain.kind ? domain.id : domainName(domain)

function serviceOfCause({ services, faults }: SystemView, id: string): string | undefined {
  const fault = faults.find(one => one.id === id)
  return fault?.service ?? fault?.leaderOf ?? services.find(one => id.startsWith(`${one.id}/failover`))?.id
}

/** The providers whose outage alone takes a service down: through hard dependencies, or through too many members. */
function singlePointProvidersOf({ services }: SystemView, subject: string): Set<SystemService> {
  const takesDown = (provider: SystemService): boolean => {
    const down = new Set([provider])
    const isDown = ({ links, spareMembers = 0 }: SystemService): boolean => {
      const lost = links.filter(({ to }) => down.has(services[to])).map(({ kind }) => kind)
      return lost.includes('hard') || lost.filter(kind => kind === 'member').length > spareMembers
    }
    for (let known = 0; known < down.size;) {
      known = down.size
      for (const service of services) if (isDown(service)) down.add(service)
    }
    return provider.id !== subject && [...down].some(({ id }) => id === subject)
  }
  return new Set(services.filter(service => service.isProvider && takesDown(service)))
}

/** The marks of all parts of a system, for one service. */
export class Marks {
  /** Id of that service. */
  readonly subject: string
  /** A share times this is the heat of a part. */
  readonly heat: number
  /** Causes that belong to no part, such as faults of links; the largest first. */
  readonly elsewhere: readonly { readonly label: string; readonly share: number }[]
  /** Whether a part has a share, or is a single point of failure. */
  readonly hasFindings: boolean
  /** The shares of failovers, of providers and of faults that fail requests, by the id of their service. */
  readonly ofService = new Map<string, number>()
  readonly singlePointProviders: ReadonlySet<SystemService>
  readonly #ofPart = new Map<SystemPart, { share: number; isSinglePoint: boolean; faults: string[] }>()

  constructor(system: SystemView, shares?: SystemShares) {
    this.subject = shares?.service ?? system.subject
    this.heat = shares?.heat ?? 1
    this.singlePointProviders = singlePointProvidersOf(system, this.subject)
    const singlePoints = new Set(system.services.find(({ id }) => id === this.subject)?.singlePoints)
    const nodes = new Map<string, SystemPart>(system.nodes.map(node => [node.id, node]))
    const domains = new Map<string, SystemPart>(system.domains.map(domain => [domain.id, domain]))
    const partsOfCause = new Map<string, SystemPart[]>()
    const add = (part: SystemPart, name: string): void => {
      this.#ofPart.set(part, { share: 0, isSinglePoint: singlePoints.has(part.id), faults: [] })
      for (const failure of system.profiles[part.profile]) partsOfCause.set(`${name}/${failure.name}`, [part])
    }
    for (const node of nodes.values()) add(node, node.id)
    for (const domain of system.domains) add(domain, domainName(domain))
    for (const fault of system.faults) {
      const struck = [...fault.nodes.map(id => nodes.get(id)), ...fault.domains.map(id => domains.get(id))]
      const parts = struck.filter(part => part !== undefined)
      for (const part of parts) this.#ofPart.get(part)!.faults.push(fault.id)
      partsOfCause.set(fault.id, parts)
    }
    const elsewhere = new Map<string, number>()
    for (const cause of shares?.causes ?? []) {
      const parts = cause.ids.flatMap(id => partsOfCause.get(id) ?? [])
      for (const part of parts) this.#ofPart.get(part)!.share += cause.share / parts.length
      if (parts.length > 0) continue
      const service = serviceOfCause(system, cause.ids[0])
      if (service !== undefined) this.ofService.set(service, (this.ofService.get(service) ?? 0) + cause.share)
      else elsewhere.set(cause.label, (elsewhere.get(cause.label) ?? 0) + cause.share)
    }
    this.hasFindings = singlePoints.size > 0 || (shares?.causes.length ?? 0) > 0
    this.elsewhere = [...elsewhere]
      .map(([label, share]) => ({ label, share }))
      .filter(({ share }) => share >= LEAST_SHARE)
      .sort((a, b) => b.share - a.share)
  }

  /** The mark of parts that are drawn as one. */
  of(parts: readonly SystemPart[]): Mark {
    const marks = parts.map(part => this.#ofPart.get(part)!)
    return {
      share: Math.min(
        1,
        marks.reduce((sum, { share }) => sum + share, 0),
      ),
      isSinglePoint: marks.some(({ isSinglePoint }) => isSinglePoint),
      faults: [...new Set(marks.flatMap(({ faults }) => faults))],
    }
  }

  /** Equal for parts that may be drawn as one without hiding a mark. */
  keyOf(part: SystemPart): string {
    const { share, isSinglePoint, faults } = this.of([part])
    return [part.profile, share < LEAST_SHARE ? 0 : share.toFixed(6), isSinglePoint, faults.length > 0].join()
  }
}
