/** The ids and labels of causes. */

/** The label of a failure mode is `part: mode`. That of a fault under `faults` is its name, and gives null. */
export function readLabel(label: string): { readonly part: string; readonly mode: string } | null {
  const colon = label.indexOf(': ')
  return colon < 0 ? null : { part: label.slice(0, colon), mode: label.slice(colon + 2) }
}

/** `web crash` for `web: crash`. */
export const withoutColon = (label: string): string => label.replace(': ', ' ')

/** The service whose failovers, hand-overs or stalls a cause without a fault stands for; null for other causes. */
export const failingOverIn = (id: string, label?: string): string | null =>
  // An operation may be named `failover`. Its label is its name.
  id === `operations/${label}` ? null : (/^(.+)\/(?:failover|hand-over|stall)(?:\/[\w-]+)?$/.exec(id)?.[1] ?? null)

/** The service of a cause that stands for all of its failovers; null for a failure mode that is named `failover`. */
export const serviceOfFailovers = (id: string, label: string): string | null =>
  id.endsWith('/failover') ? (/^failovers of (.+)$/.exec(label)?.[1] ?? null) : null

/** The cause that stands for a mechanism of a service. `isGone`: a lost member that still counts for the quorum. */
export function readMechanism(
  id: string,
): { readonly kind: 'replacement' | 'autoscaler'; readonly service: string; readonly isGone: boolean } | null {
  const [, kind, service, gone] = /^(replacement|autoscaler)\/(.+?)(\/gone)?$/.exec(id) ?? []
  return kind === 'replacement' || kind === 'autoscaler' ? { kind, service, isGone: gone !== undefined } : null
}

/** The id of a failure, also for the slow boots that follow it. A failure mode may itself be named `boot-2`. */
export const withoutBootStage = (id: string): string => id.replace(/(?<=\/.+)\/boot-\d+$/, '')

/** Whether a cause is the outage of this provider. */
export const isProviderCause = (label: string, provider: string): boolean => label === `provider ${provider}`
