/** Results before version 2.0 have sentences without kinds beside them. This file finds those kinds. */
import type { CausingFault, Estimate, ServiceLayout } from '../results/index.js'

/** Adds the kinds to all estimates and faults, wherever they stand in a result. */
export function withKindsOfSentences<T>(value: T): T {
  if (Array.isArray(value)) return value.map(withKindsOfSentences) as T
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.fromEntries(Object.entries(value).map(([key, part]) => [key, withKindsOfSentences(part)]))
  if (typeof fields.method === 'string' && 'level' in fields) return { ...fields, ...readMethod(fields.method) } as T
  if (typeof fields.strikes === 'string') return { ...fields, ...readFault(fields as CausingFault) } as T
  return fields as T
}

function readMethod(method: string): Pick<Estimate, 'basis'> {
  if (method === 'exact') return { basis: 'exact' }
  if (method.includes('one write a second')) return { basis: 'assumed-rate' }
  return method.includes('too few for an upper end') ? { basis: 'no-upper-end' } : {}
}

const readFault = ({ name, parts }: CausingFault): Pick<CausingFault, 'isProvider'> =>
  name === `provider ${parts[0]}` ? { isProvider: true } : {}

/** Reads `5 of 6`, `2 of 3, 64 shards`, `raft of 3` or `standby of 2 services`. */
export function readLayout(kind: string): { readonly layout?: ServiceLayout } {
  const [, rule, size, services, shards] = /^(.+) of (\d+)(?:( services?)|, (\d+) shards?)?$/.exec(kind) ?? []
  if (rule === undefined) return {}
  const layout: ServiceLayout = {
    ...(/^\d+$/.test(rule) ? { needs: Number(rule) } : { protocol: rule }),
    count: Number(size),
    ...(services !== undefined && { ofServices: true }),
    ...(shards !== undefined && { shards: Number(shards) }),
  }
  return { layout }
}
