/** Keywords that are harmless only under a condition. The sections are those of configuration.txt in HAProxy 2.6. */
import type { HaproxyStatement, ImportedSection } from './sections.js'

/** Samples that change with the state of servers or their queues (7.3.2). */
const OF_STATE = /\b(nbsrv|srv_is_up|srv_(conn|queue)|be_conn|fe_conn|connslots|avg_queue|queue)(_free)?\b/

/** A range of source ports limits the connections that can be open at once. */
export const hasPortRange = (address: string): boolean => /:\d+-\d+$/.test(address)

function dependsOnState({ rest }: HaproxyStatement, { statements }: ImportedSection): boolean {
  const start = rest.findIndex(word => word === 'if' || word === 'unless')
  const condition = start < 0 ? [] : rest.slice(start + 1).map(word => word.replace(/^!/, ''))
  const acls = statements.filter(({ key, text }) => key === 'acl' && condition.includes(text))
  const samples = [...condition.filter((_, i) => condition[i - 1] === '{'), ...acls.map(acl => acl.rest[1] ?? '')]
  return samples.some(sample => OF_STATE.test(sample))
}

/** Why a line is not harmless although its keyword usually is; null if it is. */
export function whyNotHarmless(statement: HaproxyStatement, section: ImportedSection): string | null {
  const { key, text, rest } = statement
  if (dependsOnState(statement, section))
    return `this \`${key}\` depends on the state of servers, which is not modelled`
  if (key === 'bind' && rest.some(word => word === 'maxconn' || word === 'backlog'))
    return 'the limit of this `bind` is not modelled'
  if (key === 'mode' && text !== 'http' && text !== 'tcp') return 'this `mode` is not modelled'
  if (key === 'source' && hasPortRange(text))
    return 'this range of source ports limits connections, which is not modelled'
  if (key === 'http-reuse' && (text === 'always' || text === 'aggressive'))
    return `with \`http-reuse ${text}\`, a request fails if its server closes an idle connection at that moment`
  return null
}
