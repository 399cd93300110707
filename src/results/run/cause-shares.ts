/** The fields of a result that divide causes further. */
import { z } from 'zod'

// biome-ignore format: one list
const KINDS = [
  'failovers', 'providers', 'releases', 'incidents', 'restores', 'zones', 'nodes', 'network', 'people', 'maintenance', 'other',
  'rollouts',
] as const

/** `zones` has all failure domains, `rollouts` also rolling restarts, `people` the waits for a crew, and `incidents` other faults with `errors`. */
export type CauseKind = (typeof KINDS)[number]

export interface FailoverShare {
  /** Id of the service that failed over. */
  readonly service: string
  /** Summed over all trials. */
  readonly downtime: number
}

export interface KindShare {
  /** What a team would change. */
  readonly kind: CauseKind
  /** Share of the downtime. The shares sum to 1. */
  readonly share: number
}

export const kindsSchema = z.array(z.strictObject({ kind: z.enum(KINDS), share: z.number().nonnegative() }))

const time = z.number().nonnegative()

export const causeShareSchema = z.strictObject({
  id: z.string(),
  label: z.string(),
  downtime: time,
  outages: z.int().nonnegative(),
  planned: z.literal(true).optional(),
  failovers: z.array(z.strictObject({ service: z.string(), downtime: time })).optional(),
  crew: time.optional(),
})
