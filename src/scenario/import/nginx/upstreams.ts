import { methodOf } from '../../../algorithms/balancers/config-files/index.js'
import { type SourceText, words } from '../../../base/diagnostics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { hostAndPort, isLocal } from '../addresses.js'
import { atMost, entry, guess, type OutputEntry, quoted } from '../entry.js'
import { Rejection } from '../place.js'
import { type FindFiles, type ImportedPool, type ImportedServer, type System, vocabulary } from '../system.js'
import { attempt, count, taken, takenIfSet } from '../values.js'
import { checkOf } from './checks.js'
import { whyNotHarmless } from './conditions.js'
import { findFailover, withFailovers } from './error-pages.js'
import { addressesOf, duration, isPass, rulesAt } from './passes.js'
import { around, inStream, type NginxStatement, parametersOf, statementsOf } from './statements.js'

const isMethod = (key: string): boolean => /^(ip_hash|least_conn|least_time|random|hash|fair)$/.test(key)
const used =
  /^(http|stream|server|upstream|location|include|set|map|zone|sticky|worker_processes|proxy_timeout|(health_)?check)$|_(next_upstream\w*|(connect|read)_timeout)$/
const known = vocabulary(
  `health_check_timeout queue slow_start resolve service route state limit_req limit_conn limit_rate mirror auth_request
  *_by_lua* js_* split_clients ntlm`,
  `user worker_* *_log log_* pid events use multi_accept accept_mutex daemon load_module env default_type types* sendfile*
  tcp_* keepalive* listen server_* client_* large_client_* ssl* gzip* brotli* root
  alias index try_files return rewrite if break add_* more_* expires etag charset* error_page allow deny auth_basic*
  resolver* *real_ip* ignore_invalid_headers underscores_in_headers chunked_transfer_encoding http2* http3* internal
  autoindex* stub_status status_zone send_timeout open_file_cache* limit_*_* limit_except geo* sub_filter* *_hash_*
  *_redirect match reset_timedout_connection check_* lua_* pcre_jit
  *_header *_headers *_body *_buffer* *_http_version *_cookie_* *_ssl* *_param *_index *_split_path_info *_intercept_errors
  *_ignore_client_abort *_temp_* *_cache *_cache_* *_send_timeout *_socket_keepalive *_keep_conn *_protocol *_method`,
)

/** nginx's default. A higher limit only improves on a file without the directive. */
const DEFAULT_CONNECTIONS = 512

/** Adds a pool for each `upstream`, and for each other address that requests are passed to. */
export async function readNginx(system: System, sources: readonly SourceText[], find: FindFiles): Promise<void> {
  const all = await statementsOf(system, sources, find)
  const upstreams = upstreamsOf(system, all)
  const concernedBy = upstreamsByBlock(upstreams)
  const failovers = [...upstreams.values()].flat().flatMap(pass => findFailover(pass) ?? [])
  for (const statement of all) {
    const { key, text, place } = statement
    if (used.test(key) || isPass(key) || isMethod(key)) continue
    const block = around(statement).find(({ key }) => /^(location|server|upstream)$/.test(key))
    system.concerning(block === undefined ? [...upstreams.keys()] : (concernedBy.get(block) ?? []), () => {
      const isLow = key === 'worker_connections' && !(Number(text) >= DEFAULT_CONNECTIONS)
      const why = isLow ? '`worker_connections` is not modelled' : whyNotHarmless(statement, all)
      if (why !== null) system.omit(place, why)
      else if (!failovers.some(({ line }) => line === statement)) system.skip(place, key, known)
    })
  }
  const http = all.filter(({ key }) => key === 'http').slice(0, 1)
  const pools = new Map<NginxStatement, ImportedPool | undefined>()
  for (const [upstream, passes] of upstreams) {
    pools.set(
      upstream,
      system.concerning([upstream], () => poolOf(system, upstream, passes, { all, http })),
    )
  }
  system.pools.push(...withFailovers(system, upstreams, pools))
}

/** For each block, the upstreams that it is or that it passes requests to. */
function upstreamsByBlock(
  upstreams: ReadonlyMap<NginxStatement, readonly NginxStatement[]>,
): Map<NginxStatement, NginxStatement[]> {
  const byBlock = new Map<NginxStatement, NginxStatement[]>()
  for (const [upstream, passes] of upstreams) {
    for (const block of new Set([upstream, ...passes.flatMap(around)])) {
      if (!byBlock.has(block)) byBlock.set(block, [])
      byBlock.get(block)!.push(upstream)
    }
  }
  return byBlock
}

function poolOf(
  system: System,
  upstream: NginxStatement,
  passes: readonly NginxStatement[],
  { all, http }: Record<'all' | 'http', readonly NginxStatement[]>,
): ImportedPool | undefined {
  const { text: name, place } = upstream
  rejectUnended(upstream)
  const method = methodIn(system, upstream)
  const lines = upstream.inner.filter(({ key }) => key === 'server')
  const servers = lines.flatMap(one => serverOf(system, one, method))
  if (servers.length === 0) return void system.note(place, `upstream \`${name}\` has no servers`)
  const main = passes.find(({ parent }) => parent?.text === '/') ?? passes[0] ?? upstream
  const signature = (pass: NginxStatement): string =>
    Object.values(rulesAt(pass, http, servers.length))
      .flat()
      .map(({ key, value }) => `${key} ${value}`)
      .join()
  for (const pass of passes.filter(one => signature(one) !== signature(main))) {
    system.omit(pass.place, `this location has other retries or timeouts for \`${name}\``)
  }
  const rules = rulesAt(main, http, servers.length)
  const sticky = upstream.inner.filter(({ key }) => key === 'sticky').map(line => entry('sticky', true, line.place))
  const balancer = [
    ...instancesOf(upstream, servers, all),
    ...sticky.slice(-1),
    ...rules.balancer,
    ...checkOf(upstream, passes, http),
  ]
  const unusedServer = servers.length === 1 ? lines.find(line => line.place !== servers[0].place)?.place : undefined
  return { product: 'nginx', name, place, servers, unusedServer, ...rules, balancer, policy: [method, ...rules.policy] }
}

const MOST_INSTANCES = 1000

/** Without a `zone`, each worker counts open requests and failures by itself. That changes nothing for one server without a limit. */
function instancesOf(
  upstream: NginxStatement,
  servers: readonly ImportedServer[],
  all: readonly NginxStatement[],
): OutputEntry[] {
  const workers = all.findLast(({ key }) => key === 'worker_processes')
  const matters = servers.length > 1 || servers[0].settings.some(({ key }) => key === 'max-conns')
  if (workers === undefined || !matters || upstream.inner.some(({ key }) => key === 'zone')) return []
  if (workers.text === 'auto') return [guess('instances', 4, 'one worker for each core', workers.place)]
  const written = atMost(MOST_INSTANCES, taken('instances', workers, count, 1))
  return written.guessed || Number(written.value) > 1 ? [written] : []
}

/** Each upstream with the directives that pass to it. A plain address counts as an upstream with one server. */
function upstreamsOf(system: System, all: readonly NginxStatement[]): Map<NginxStatement, NginxStatement[]> {
  const declared = all.filter(({ key }) => key === 'upstream')
  const tables = all.filter(({ key }) => /^(map|geo|split_clients)$/.test(key))
  const passes = new Map<NginxStatement, NginxStatement[]>(declared.map(upstream => [upstream, []]))
  const plain = new Map<string, NginxStatement>()
  for (const pass of all.filter(({ key }) => isPass(key))) {
    for (const address of addressesOf(pass, tables)) {
      const { host, port } = hostAndPort(address)
      // Variables in capitals are replaced before nginx starts, so they name one host.
      if (address === '' || (host.includes('$') && !/\$\{?[A-Z]/.test(address))) {
        system.omit(pass.place, `the address of \`${pass.key}\` depends on the request`)
        continue
      }
      const named = declared.filter(({ text }) => text.toLowerCase() === host)
      let upstream: NginxStatement | undefined =
        named.find(one => inStream(one) === inStream(pass)) ?? named.at(0) ?? plain.get(`${host}:${port}`)
      if (upstream === undefined) {
        const server = { ...pass, key: 'server', text: address, rest: [address] }
        upstream = { ...pass, text: isLocal(host) ? `local-${port}` : host, inner: [server] }
        plain.set(`${host}:${port}`, upstream)
      }
      passes.set(upstream, [...(passes.get(upstream) ?? []), pass])
    }
  }
  return passes
}

/** A missing `;` makes the next server an argument, and that server would be lost. */
function rejectUnended({ inner }: NginxStatement): void {
  for (const { key, rest, place } of inner) {
    if (!rest.slice(key === 'server' || key === 'zone' ? 1 : 0).includes('server')) continue
    throw new Rejection('S271', place, words('this directive does not end'), 'add `;` before the next `server`')
  }
}

function methodIn(system: System, { inner }: NginxStatement): OutputEntry {
  const line = inner.findLast(({ key }) => isMethod(key))
  if (line === undefined) return entry('method', 'round-robin', undefined, 'default')
  const method = attempt(() => methodOf([line.key, ...line.rest]))
  if (method !== null) return entry('method', method, line.place)
  system.omit(line.place, `this method (\`${line.key}\`) is not modelled`)
  return guess('method', line.key === 'random' ? 'random-two' : 'least-conn', 'a substitute', line.place)
}

function serverOf(system: System, line: NginxStatement, method: OutputEntry): ImportedServer[] {
  const { text: address, place } = line
  if (address === '') throw new Rejection('S271', place, words('`server` needs an address'), 'write `server web1:80;`')
  const { host, port } = hostAndPort(address)
  const whole = port === '' ? host : `${host}:${port}`
  const options = parametersOf(line, 1)
  for (const key of options.keys()) {
    if (!/^(weight|max_fails|fail_timeout|max_conns|backup|down|drain)$/.test(key)) system.skip(place, key, known)
  }
  if (options.has('down') || options.has('drain')) {
    system.note(place, `server \`${whole}\` is marked \`${options.has('down') ? 'down' : 'drain'}\``)
    return []
  }
  const settings = [
    taken('weight', options.get('weight'), count, 1),
    taken('max-fails', options.get('max_fails'), count, 1),
    taken('fail-timeout', options.get('fail_timeout'), duration, 10 * SECOND),
    ...takenIfSet('max-conns', options.get('max_conns'), count, 0),
    ...(options.has('backup') ? [entry('backup', true)] : []),
    ...(method.value === 'hash-consistent' ? [entry('address', quoted(whole))] : []),
  ]
  return [{ name: host, host, port, place, settings }]
}
