/** The settings of a backend that keep a user with a server: cookies and stick tables. */
import { entry, type OutputEntry } from '../entry.js'
import type { System } from '../system.js'
import { type HaproxyStatement, type ImportedSection, isHttp, last } from './sections.js'
import type { ImportedHaproxyServer } from './servers.js'

/** The samples that differ from user to user. Others, such as `dst`, keep all users on one server. */
const OF_USER = /^(src|(req\.)?(cook|f?hdr|payload|rdp_cookie)(ie|_ip|_lv)?|url_param|urlp|ssl_fc_session_id)\b(?!_)/

function findCookie(
  system: System,
  backend: ImportedSection,
  servers: readonly ImportedHaproxyServer[],
): HaproxyStatement | undefined {
  const cookie = last(backend, 'cookie')
  if (cookie !== undefined && !isHttp(backend))
    return void system.note(cookie.place, 'outside `mode http`, `cookie` keeps no user')
  if (cookie === undefined || cookie.rest.includes('dynamic')) return cookie
  const lacking = servers.filter(({ options }) => !options.has('cookie'))
  if (lacking.length === servers.length) {
    system.note(cookie.place, '`cookie` keeps no user, because no server has a value for it')
    return undefined
  }
  for (const { name, place } of lacking)
    system.omit(place, `server \`${name}\` has no \`cookie\`, but keeps its users here`)
  return cookie
}

function findStickRule(
  system: System,
  { statements }: ImportedSection,
  servers: readonly ImportedHaproxyServer[],
): HaproxyStatement | undefined {
  const rules = statements.filter(({ key, text }) => key === 'stick' && (text === 'on' || text === 'match'))
  const holdsForAll = ({ rest }: HaproxyStatement): boolean =>
    OF_USER.test(rest[1] ?? '') && !rest.includes('if') && !rest.includes('unless')
  for (const { place } of rules.filter(rule => !holdsForAll(rule)))
    system.omit(place, 'this rule of `stick` is not modelled')
  const rule = rules.find(holdsForAll)
  if (rule === undefined) return undefined
  if (!statements.some(({ key, text }) => key === 'stick' && text !== 'match'))
    return void system.note(rule.place, 'without a rule that stores, `stick match` keeps no user')
  const unstored = servers.filter(({ options }) => options.has('non-stick'))
  if (unstored.length === servers.length)
    return void system.note(rule.place, 'all servers are `non-stick`, so this rule keeps no user')
  for (const { name, place } of unstored)
    system.omit(place, `server \`${name}\` is \`non-stick\`, but keeps its users here`)
  return rule
}

/** The key `sticky`, or nothing if the backend picks a server for each request. */
export function readPersistence(
  system: System,
  backend: ImportedSection,
  servers: readonly ImportedHaproxyServer[],
): OutputEntry[] {
  const rule = findStickRule(system, backend, servers)
  const line = findCookie(system, backend, servers) ?? rule ?? last(backend, 'appsession')
  return line === undefined ? [] : [entry('sticky', true, line.place)]
}
