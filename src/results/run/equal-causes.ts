import { z } from 'zod'

/**
 * Causes that a report shows as one: the same failure of the members of a group of nodes, or of the domains of one
 * kind, whose shares differ only by chance. Every other cause is alone in its entry.
 */
export interface EqualCauses {
  /** Ids of the causes that occurred. */
  readonly ids: readonly string[]
  /** Whether one such fault alone takes the service down until it is repaired. */
  readonly singlePoint: boolean
  /** Absent for causes other than faults, such as operations and false suspicions. */
  readonly fault?: CausingFault
  /** Present for a rollout, a rolling restart or a drain. `of` is the set of pods or the service that it replaces. */
  readonly operation?: { readonly kind: 'rollout' | 'restart' | 'drain-nodes'; readonly of?: string }
}

/** What fails, and how. */
export interface CausingFault {
  /** As the scenario language names it: `crash`, `power`, `partition`. Among the causes of requests also `failover`. */
  readonly effect: string
  /** Name of the failure mode, or of the fault in the file. */
  readonly name: string
  /** `node` and `domain`: any one of `parts`. `nodes`: all of them together. `leader` and `service`: `parts` has the service. */
  readonly strikes: 'node' | 'domain' | 'nodes' | 'leader' | 'service'
  /** Ids of the nodes or domains, also of those that caused nothing in these trials. */
  readonly parts: readonly string[]
  /** The group of the nodes, or the kind of the domains; otherwise empty. */
  readonly kind: string
  /** Number of nodes in that group, or of domains of that kind. */
  readonly ofKind: number
  /** The share of the service's requests that a partial outage fails. */
  readonly share?: number
  /** Present for `bad-release`, and for errors that are named like a release or are partial and follow the calendar by chance. */
  readonly isRelease?: true
  /** Present for the outages of a provider. */
  readonly isProvider?: true
  /** Present if the parts are pods, or a set of pods. */
  readonly isOfPods?: true
  /** For a shock, the number of `parts` that it strikes; null if that varies. */
  readonly victims?: number | null
}

/** Equal components, or the failovers of a service. */
export interface SolvedCause extends EqualCauses {
  /** Readable name of the first of `ids`. */
  readonly label: string
  /** Share of the downtime. Components that must fail together share it equally, so the shares sum to 1. */
  readonly share: number
  /** Outages per year that begin with it. */
  readonly outagesPerYear: number
  /** Present if most of its downtime needs another failure at the same time. */
  readonly byOverlap?: true
  /** Present if it is maintenance. */
  readonly planned?: true
}

export const equalCausesSchema = z.array(
  z.strictObject({
    ids: z.array(z.string()),
    singlePoint: z.boolean(),
    fault: z
      .strictObject({
        effect: z.string(),
        name: z.string(),
        strikes: z.enum(['node', 'domain', 'nodes', 'leader', 'service']),
        parts: z.array(z.string()),
        kind: z.string(),
        ofKind: z.int().nonnegative(),
        share: z.number().optional(),
        isRelease: z.literal(true).optional(),
        isProvider: z.literal(true).optional(),
        isOfPods: z.literal(true).optional(),
        victims: z.int().positive().nullable().optional(),
      })
      .optional(),
    operation: z
      .strictObject({ kind: z.enum(['rollout', 'restart', 'drain-nodes']), of: z.string().optional() })
      .optional(),
  }),
)

export const solvedCausesSchema = z.array(
  equalCausesSchema.element.extend({
    label: z.string(),
    share: z.number().min(0).max(1),
    outagesPerYear: z.number().nonnegative(),
    byOverlap: z.literal(true).optional(),
    planned: z.literal(true).optional(),
  }),
)
