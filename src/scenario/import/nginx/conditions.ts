/** Directives that are harmless only under a condition, by the reference of nginx.org. */
import { read } from '../values.js'
import { duration, isPass } from './passes.js'
import { around, type NginxStatement } from './statements.js'

/** Each connection needs a file descriptor, and a proxied request two. */
const LEAST_FILES = 1024
const DEFAULT_TIMEOUT = 60_000_000

const passesBelow = ({ parent }: NginxStatement, all: readonly NginxStatement[]): NginxStatement[] =>
  all.filter(one => isPass(one.key) && around(one).includes(parent!))

/** Why a directive is not harmless although its name usually is; null if it is. */
export function whyNotHarmless(statement: NginxStatement, all: readonly NginxStatement[]): string | null {
  const { key, text } = statement
  if (key === 'worker_rlimit_nofile' && !(Number(text) >= LEAST_FILES))
    return 'this limit on open files is not modelled'
  if (key.endsWith('_request_buffering') && text === 'off')
    return 'without buffering, nginx does not send a request with a body again, but here it does'
  if (key.endsWith('_cache_lock') && text === 'on')
    return 'requests that wait for the lock of the cache are not modelled'
  if (key === 'ssl_ocsp' && text !== 'off') return 'the responder that `ssl_ocsp` asks is not modelled'
  // Only a host in a variable is looked up while nginx runs.
  if (key === 'resolver' && passesBelow(statement, all).some(pass => /^(\w+:\/\/)?[^/]*\$[a-z{]/.test(pass.text)))
    return 'nginx asks this `resolver` while it runs, and failures of DNS are not modelled'
  if (key.endsWith('_send_timeout')) {
    const visible = around(statement).flatMap(({ inner }) => inner)
    const ofReads = visible.find(one => one.key === key.replace('_send_', '_read_'))
    if (read(statement, duration, Infinity) < read(ofReads, duration, DEFAULT_TIMEOUT))
      return `\`${key}\` can end a request before the timeout for its answer, which is not modelled`
  }
  return null
}
