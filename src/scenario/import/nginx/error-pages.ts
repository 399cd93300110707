/** A failover by `error_page`, as in `error_page 502 504 = @spare`. */
import { entry, type OutputEntry } from '../entry.js'
import type { ImportedPool, ImportedServer, System } from '../system.js'
import { isPass } from './passes.js'
import { around, type NginxStatement } from './statements.js'

interface ErrorFailover {
  readonly line: NginxStatement
  /** The directive that passes the failed requests on. */
  readonly pass: NginxStatement
  /** The failures that lead there, as `next-on` names them. */
  readonly reasons: readonly string[]
}

const REASONS = { error: '502', timeout: '504' }

/** Null unless failed requests of this directive are passed on, and their clients get the status of that answer. */
export function findFailover(pass: NginxStatement): ErrorFailover | null {
  const blocks = around(pass)
  // A block inherits these directives only if it has none of its own.
  const lines = blocks.map(({ inner }) => inner.filter(({ key }) => key === 'error_page')).find(own => own.length > 0)
  const locations = blocks.flatMap(({ inner }) => inner.filter(({ key }) => key === 'location'))
  // Without `=` the client still gets the error, and any other target than a named location turns a POST into a GET.
  const passing = (lines ?? []).filter(
    ({ rest }) => /^=(200)?$/.test(rest.at(-2) ?? '') && rest.at(-1)!.startsWith('@'),
  )
  const line = passing.find(({ rest }) => Object.values(REASONS).some(status => rest.includes(status)))
  const target = line && locations.find(({ text }) => text === line.rest.at(-1))?.inner.find(({ key }) => isPass(key))
  if (line === undefined || target === undefined || target === pass) return null
  const statuses = passing.flatMap(({ rest }) => (rest.at(-1) === line.rest.at(-1) ? rest : []))
  const reasons = Object.entries(REASONS).flatMap(([reason, status]) => (statuses.includes(status) ? [reason] : []))
  return { line, pass: target, reasons }
}

/** Null if backups would take requests that nginx does not pass on, or if the method allows none. */
function withBackups(pool: ImportedPool, spare: ImportedPool, { line, reasons }: ErrorFailover): ImportedPool | null {
  const [method, ...rules] = pool.policy
  const isSingle = pool.servers.length === 1 && pool.unusedServer === undefined
  const coversRetries = reasons.length === 2 && !rules.some(({ key }) => key === 'next-on' || key === 'next-tries')
  if (!/^(round-robin|least-conn)$/.test(`${method.value}`) || pool.unusedServer || !(isSingle || coversRetries))
    return null
  // nginx never bans the only server of an upstream.
  const serversOf = ({ servers }: ImportedPool, ...added: OutputEntry[]): ImportedServer[] =>
    servers.map(server => {
      const own = [...(servers.length === 1 ? [entry('max-fails', 0)] : []), ...added]
      return {
        ...server,
        settings: [...server.settings.filter(({ key }) => !own.some(one => one.key === key)), ...own],
      }
    })
  const policy = isSingle
    ? [method, entry('next-on', `[${reasons.join(', ')}]`, line.place, '`error_page`')]
    : pool.policy
  return { ...pool, policy, servers: [...serversOf(pool), ...serversOf(spare, entry('backup', true, line.place))] }
}

/** An upstream to which `error_page` passes failed requests becomes the backups of the one at which they failed. */
export function withFailovers(
  system: System,
  upstreams: ReadonlyMap<NginxStatement, readonly NginxStatement[]>,
  pools: ReadonlyMap<NginxStatement, ImportedPool | undefined>,
): ImportedPool[] {
  const joined = new Set<NginxStatement>()
  const all = [...pools].map(([upstream, pool]) => {
    const failovers = upstreams.get(upstream)!.map(findFailover)
    const failover = failovers.find(one => one !== null)
    const spares = failover ? [...upstreams].filter(([, passes]) => passes.includes(failover.pass)) : []
    const spare = spares.length === 1 && spares[0][0] !== upstream ? pools.get(spares[0][0]) : undefined
    if (pool === undefined || !failover) return [upstream, pool] as const
    const isAlike = failovers.every(one => one?.pass === failover.pass && `${one.reasons}` === `${failover.reasons}`)
    const withSpare = spare && isAlike ? withBackups(pool, spare, failover) : null
    if (withSpare === null) system.note(failover.line.place, 'the failover by this `error_page` is left out')
    else joined.add(failover.pass)
    return [upstream, withSpare ?? pool] as const
  })
  const isOnlySpare = (upstream: NginxStatement): boolean =>
    upstreams.get(upstream)!.length > 0 && upstreams.get(upstream)!.every(pass => joined.has(pass))
  // What a spare lacks now concerns the pools that it has joined.
  for (const [upstream, pool] of all.filter(([one]) => isOnlySpare(one))) {
    for (const [i, one] of system.omissions.entries()) {
      if (pool !== undefined && one.concerns?.includes(upstream.place))
        system.omissions[i] = { ...one, concerns: undefined }
    }
  }
  return all.flatMap(([upstream, pool]) => (pool === undefined || isOnlySpare(upstream) ? [] : [pool]))
}
