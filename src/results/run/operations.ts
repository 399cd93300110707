import { z } from 'zod'

/** A rollout or a drain, over all trials. */
export interface OperationResult {
  /** Its name under `operations`. */
  readonly id: string
  /** The key that it has there. */
  readonly kind: 'rollout' | 'drain-nodes'
  /** How often it began. */
  readonly begun: number
  /** How often it ended before its next time and the end of the trial. */
  readonly ended: number
  /** Of those that ended; absent if none did. */
  readonly length?: { readonly mean: number; readonly longest: number }
  /** The Deployment or StatefulSet with the lowest share of ready pods while it was under way. */
  readonly fewestReady?: { readonly of: string; readonly ready: number; readonly replicas: number }
  /** Present if that set has no probe, so that a new pod counts as ready before it listens. */
  readonly isUnprobed?: true
}

const amount = z.number().nonnegative()

export const operationSchema = z.strictObject({
  id: z.string(),
  kind: z.enum(['rollout', 'drain-nodes']),
  begun: amount,
  ended: amount,
  length: z.strictObject({ mean: amount, longest: amount }).optional(),
  fewestReady: z.strictObject({ of: z.string(), ready: amount, replicas: amount }).optional(),
  isUnprobed: z.literal(true).optional(),
})
