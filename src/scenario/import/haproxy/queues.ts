/** The settings of a backend that concern requests which wait. They follow from several lines. */
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { entry, guess, type OutputEntry } from '../entry.js'
import type { System } from '../system.js'
import { count, isVariable, read, takenIfSet } from '../values.js'
import { type HaproxyStatement, type ImportedSection, isBackend, last } from './sections.js'
import { duration, type ImportedHaproxyServer } from './servers.js'

const hasLimit = (servers: readonly ImportedHaproxyServer[], key: 'maxconn' | 'minconn'): boolean =>
  servers.some(({ options }) => read(options.get(key), count, options.has(key) ? 1 : 0) > 0)

/** Without `timeout queue`, HAProxy limits the wait by `timeout connect`. A timeout of 0 counts as unset. */
export function queueTimeoutOf(backend: ImportedSection, servers: readonly ImportedHaproxyServer[]): OutputEntry[] {
  if (!hasLimit(servers, 'maxconn') && !hasLimit(servers, 'minconn')) return []
  return ['timeout queue', 'timeout connect']
    .flatMap(keyword => takenIfSet('queue-timeout', last(backend, keyword), duration, 5 * SECOND))
    .filter(({ value }) => value !== '0s')
    .slice(0, 1)
}

/** By default it is a tenth of the `maxconn` of all frontends that lead to the backend, rounded up. It matters only with `minconn`. */
export function fullconnOf(
  parts: readonly ImportedSection[],
  backend: ImportedSection,
  servers: readonly ImportedHaproxyServer[],
): OutputEntry[] {
  const stated = takenIfSet('fullconn', last(backend, 'fullconn'), count, 1).filter(({ value }) => value !== '0')
  if (stated.length > 0 || !hasLimit(servers, 'minconn')) return stated
  const limits = parts.filter(part => leadsTo(part, backend)).map(frontend => maxconnOf(parts, frontend))
  const note = 'a tenth of the `maxconn` of its frontends'
  if (limits.length === 0 || limits.includes(0)) return [guess('fullconn', 200, note)]
  return [entry('fullconn', Math.ceil(sum(limits) / 10), undefined, note)]
}

export function leadsTo(part: ImportedSection, backend: ImportedSection): boolean {
  if (part.kind !== 'frontend' && part.kind !== 'listen') return false
  const names = part.statements.filter(({ key }) => key === 'default_backend' || key === 'use_backend')
  return part === backend || names.some(({ text }) => text === backend.name)
}

/** That of the frontend or its `defaults`, or else of the process; 0 if the files do not tell. */
const maxconnOf = (parts: readonly ImportedSection[], frontend: ImportedSection): number =>
  read(last(frontend, 'maxconn'), count, 0) || read(findGlobalMaxconn(parts), count, 0)

const findGlobalMaxconn = (parts: readonly ImportedSection[]): HaproxyStatement | undefined =>
  parts.flatMap(part => (part.kind === 'global' ? (last(part, 'maxconn') ?? []) : [])).at(-1)

/** The limit on all requests of a backend: that of its frontends together, or that of the process if it is lower. */
export function readTotalMaxconn(
  system: System,
  parts: readonly ImportedSection[],
  backend: ImportedSection,
): OutputEntry[] {
  const frontends = parts.filter(part => leadsTo(part, backend))
  const lines = frontends.map(frontend => last(frontend, 'maxconn'))
  const global = findGlobalMaxconn(parts)
  const unknown = [global, ...lines].find(line => line !== undefined && isVariable(line.text))
  if (unknown !== undefined) system.omit(unknown.place, '`maxconn` is in a variable, so it limits nothing here')
  const limitIn = (line: HaproxyStatement | undefined): number => read(line, count, 0) || Infinity
  const ofFrontends = lines.length === 0 ? Infinity : sum(lines.map(limitIn))
  const total = Math.min(ofFrontends, limitIn(global))
  if (total === Infinity) return []
  const isOfProcess = total < ofFrontends
  const { place } = (isOfProcess ? global : lines[0])!
  const sharesIt = (other: ImportedSection): boolean =>
    other !== backend &&
    isBackend(other.kind) &&
    hasServers(other) &&
    (isOfProcess || frontends.some(one => leadsTo(one, other)))
  if (parts.some(sharesIt)) system.omit(place, 'other backends take places of this `maxconn` too')
  return [entry('total-maxconn', total, place)]
}

const hasServers = ({ statements }: ImportedSection): boolean => statements.some(({ key }) => key.startsWith('server'))
