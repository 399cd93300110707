import { isLoadGenerator, isTool } from '../products/roles.js'
import type { ImportedUnit } from '../system.js'
import { type JoinedService, reachedFrom, unitsOf } from './service.js'

const MOST_TARGETS = 3

/** A worker has no callers either, so only its name tells it from an entry. The names decide the order, and no figure. */
const BACKGROUND = /worker|consumer|scheduler|cron|sidekiq|celery|beat\b|\bjobs?\b|processor|migrat|cleanup/i
const FRONT = /front|\bweb\b|\bui\b|\bwww\b|gateway|ingress|proxy|nginx/i

const hasOnly = (service: JoinedService, test: (unit: ImportedUnit) => boolean): boolean =>
  unitsOf(service).length > 0 && unitsOf(service).every(test)

const isAgent = ({ isDaemon = false, isExposed }: ImportedUnit): boolean => isDaemon && !isExposed

/** The first of these lists that is not empty. */
const firstOf = (...lists: JoinedService[][]): JoinedService[] => lists.find(list => list.length > 0) ?? []

/** A diagram is about the outermost service, so the dependencies of tools on entries become comments. */
export function detachTools(services: readonly JoinedService[], entries: readonly JoinedService[]): void {
  for (const { dependencies } of services.filter(one => hasOnly(one, isTool) && !entries.includes(one))) {
    for (const [other, { key, value, place }] of dependencies)
      if (entries.includes(other)) dependencies.set(other, { key, value, place, note: 'serves no users', off: true })
  }
}

/** The services that users call, the one with the most behind it first. */
export function entriesOf(services: readonly JoinedService[]): JoinedService[] {
  const generators = services.filter(service => hasOnly(service, isLoadGenerator))
  const others = services.filter(service => !generators.includes(service))
  const serving = firstOf(
    others.filter(service => !hasOnly(service, isTool) && !hasOnly(service, isAgent)),
    others,
  )
  // Files for development publish the ports of their databases too.
  const exposed = serving.filter(
    service =>
      (service.product === undefined && unitsOf(service).some(({ isExposed }) => isExposed)) ||
      generators.some(({ dependencies }) => dependencies.has(service)),
  )
  const candidates = firstOf(exposed, serving)
  const reached = new Map(candidates.map(service => [service, reachedFrom(service)]))
  const outermost = candidates.filter(
    service => !candidates.some(other => other !== service && reached.get(other)!.has(service)),
  )
  const isNamed = (pattern: RegExp, { name }: JoinedService): number => Number(pattern.test(name))
  const inOrder = (a: JoinedService, b: JoinedService): number =>
    isNamed(BACKGROUND, a) - isNamed(BACKGROUND, b) ||
    reached.get(b)!.size - reached.get(a)!.size ||
    isNamed(FRONT, b) - isNamed(FRONT, a)
  return outermost.sort(inOrder).slice(0, MOST_TARGETS)
}
