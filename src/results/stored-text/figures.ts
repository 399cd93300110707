/** The texts beside figures: methods of estimates, reasons, metrics and the kinds of services. */

interface WithMethod {
  readonly method: string
}

export const isExactEstimate = ({ method }: WithMethod): boolean => method === 'exact'

/** Whether a count of writes stands for a time, because the file has no rate of writes. */
export const assumesRateOfWrites = ({ method }: WithMethod): boolean => method.includes('one write a second')

/** Whether the upper end of a quantile of lost data is merely the horizon. */
export const hasNoUpperEnd = (estimate: WithMethod | null): boolean =>
  estimate?.method.includes('too few for an upper end') === true

/** Whether the metric of a comparison leaves maintenance out. */
export const isOfUnplannedTime = (metric: { readonly text: string }): boolean => metric.text.endsWith(', unplanned)')

/** What is left to say of a target that is marked as not solved. */
export const remedyForUnsolved = (why: string): string => why.replace('there is no formula; ', '')

export type ServiceKind =
  | { readonly shape: 'nodes' | 'services'; readonly needs: number; readonly count: number }
  | { readonly shape: 'shards'; readonly needs: number; readonly count: number; readonly shards: number }
  /** A protocol or a standby, on nodes or between services. */
  | { readonly shape: 'members' | 'member-services'; readonly rule: string; readonly count: number }

/** Reads `5 of 6`, `2 of 3, 64 shards`, `raft of 3` or `standby of 2 services`; null for another kind. */
export function readServiceKind(kind: string): ServiceKind | null {
  const [, rule, size, services, shards] = /^(.+) of (\d+)(?:( services?)|, (\d+) shards?)?$/.exec(kind) ?? []
  if (rule === undefined) return null
  const count = Number(size)
  if (!/^\d+$/.test(rule)) return shards ? null : { shape: services ? 'member-services' : 'members', rule, count }
  const needs = Number(rule)
  if (shards !== undefined) return { shape: 'shards', needs, count, shards: Number(shards) }
  return { shape: services ? 'services' : 'nodes', needs, count }
}
