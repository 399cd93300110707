/** The settings of a backend that concern requests which wait for a server. Both have defaults that follow from other lines. */
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { entry, guess, type OutputEntry } from '../entry.js'
import { count, read, takenIfSet } from '../values.js'
import { type ImportedSection, last } from './sections.js'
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

function leadsTo(part: ImportedSection, backend: ImportedSection): boolean {
  if (part.kind !== 'frontend' && part.kind !== 'listen') return false
  const names = part.statements.filter(({ key }) => key === 'default_backend' || key === 'use_backend')
  return part === backend || names.some(({ text }) => text === backend.name)
}

/** That of the frontend, of its `defaults`, or of the process; 0 if the files do not tell. */
function maxconnOf(parts: readonly ImportedSection[], frontend: ImportedSection): number {
  const defaults = parts.slice(0, parts.indexOf(frontend)).findLast(({ kind }) => kind === 'defaults')
  const sections = [
    frontend,
    ...(defaults === undefined ? [] : [defaults]),
    ...parts.filter(({ kind }) => kind === 'global'),
  ]
  const line = sections.flatMap(section => last(section, 'maxconn') ?? []).at(0)
  return read(line, count, 0)
}
