import { milliseconds } from '../../../algorithms/balancers/config-files/index.js'
import { MINUTE } from '../../../base/units/index.js'
import { entry, guess, type OutputEntry } from '../entry.js'
import type { ImportedPool } from '../system.js'
import { count, taken, takenIfSet, time } from '../values.js'
import { around, inStream, type NginxStatement } from './statements.js'

export const duration = time(text => milliseconds(text) * 1000)

export const isPass = (key: string): boolean => /^(proxy|fastcgi|uwsgi|scgi|grpc|memcached)_pass$/.test(key)

const MOST_ADDRESSES = 100
const DEEPEST_VARIABLE = 6

/** The addresses that a `proxy_pass` may stand for, with the values that `set` and `map` give its variables. */
export function addressesOf(pass: NginxStatement, tables: readonly NginxStatement[]): string[] {
  const valuesOf = (name: string): string[] => {
    for (const { inner } of around(pass)) {
      const sets = inner
        .flatMap(one => (one.key === 'if' ? one.inner : [one]))
        .filter(({ key, text }) => key === 'set' && text === name)
      if (sets.length > 0) return sets.map(({ rest }) => rest[1] ?? '')
    }
    const rows = tables.find(({ rest }) => rest.at(-1) === name)?.inner ?? []
    return rows.filter(({ key, text }) => key !== 'include' && text !== '').map(({ text }) => text)
  }
  const expanded = (address: string): string[] => {
    for (const [whole, name] of address.matchAll(/\$\{?(\w+)\}?/g)) {
      const values = valuesOf(`$${name}`)
      if (values.length > 0) return values.map(value => address.replace(whole, () => value))
    }
    return [address]
  }
  let addresses = [pass.text]
  for (let i = 0; i < DEEPEST_VARIABLE; i++)
    addresses = [...new Set(addresses.flatMap(expanded))].slice(0, MOST_ADDRESSES)
  return addresses.map(address => address.replace(/\$\{?(request_uri|uri|is_args|\d)\b.*/, ''))
}

/** Retries and time-outs that apply at a directive that passes to this many servers. A file without an `http` block inherits from `http`. */
export function rulesAt(
  statement: NginxStatement,
  http: readonly NginxStatement[],
  servers = 1,
): Pick<ImportedPool, 'policy' | 'balancer' | 'timeout'> {
  const protocol = isPass(statement.key) ? statement.key.replace('_pass', '') : 'proxy'
  const blocks = around(statement)
  const isStream = inStream(statement)
  if (!isStream && !blocks.some(({ key }) => key === 'http')) blocks.push(...http)
  const visible = blocks.flatMap(({ inner }) => inner)
  const setting = (name: string): NginxStatement | undefined => visible.find(({ key }) => key === `${protocol}_${name}`)
  const next = setting('next_upstream')
  const retries = retriesOf(next, setting('next_upstream_tries'))
  const hasRetries = !retries.some(({ key, value }) => key === 'next-tries' && value === '1')
  const canRepeat = !isStream && hasRetries && servers > 1
  return {
    policy: [
      ...retries,
      ...takenIfSet('next-timeout', setting('next_upstream_timeout'), duration, 0),
      ...(isStream ? [entry('stream', true, statement.place)] : []),
      ...(canRepeat ? idempotenceOf(protocol, next) : []),
    ],
    balancer: [taken('connect-timeout', setting('connect_timeout'), duration, MINUTE)].filter(
      ({ value }) => value !== '0s',
    ),
    timeout: taken('timeout', setting('read_timeout') ?? setting('timeout'), duration, isStream ? 10 * MINUTE : MINUTE),
  }
}

/** nginx passes the body of a gRPC call on as it arrives, so it cannot send it again even with `non_idempotent`. */
function idempotenceOf(protocol: string, next: NginxStatement | undefined): OutputEntry[] {
  if (protocol === 'grpc') return [entry('idempotent', false, undefined, 'nginx does not send a call of gRPC again')]
  if (next?.rest.includes('non_idempotent')) return []
  return [guess('idempotent', 'true', 'false for POST and PATCH, which nginx does not send again')]
}

function retriesOf(next: NginxStatement | undefined, tries: NginxStatement | undefined): OutputEntry[] {
  const limit = takenIfSet('next-tries', tries, count, 0)
  if (next === undefined || next.text === 'on') return limit
  const reasons = new Set(next.rest.flatMap(word => /^(?:http_)?(error|timeout|\d{3})$/.exec(word)?.[1] ?? []))
  if (reasons.size === 0 || next.rest.includes('off')) return [entry('next-tries', 1, next.place, 'no retries')]
  return [entry('next-on', `[${[...reasons].join(', ')}]`, next.place), ...limit]
}
