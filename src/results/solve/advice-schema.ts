import { z } from 'zod'

const share = z.number().min(0).max(1)

const edits = z.array(z.strictObject({ path: z.array(z.string()), value: z.string().nullable() }))

const change = z.strictObject({
  instruction: z.string(),
  names: z.array(z.string()).optional(),
  unavailability: share,
  latency: z.strictObject({ value: z.number(), margin: z.number(), high: z.number() }).optional(),
  meets: z.boolean(),
  isEstimate: z.literal(true).optional(),
  margin: z.number().nonnegative().optional(),
  high: share.optional(),
  wideBounds: z.strictObject({ low: share, high: share }).optional(),
  assumes: z.string().optional(),
  isBound: z.literal(true).optional(),
  edits: edits.optional(),
})

export const adviceSchema = z.strictObject({
  metric: z.string().optional(),
  latency: z.strictObject({ target: z.number(), before: z.number() }).optional(),
  target: z.number(),
  before: share.nullable(),
  steps: z.array(change),
  alternatives: z.array(change),
  truncated: z.boolean(),
  why: z.string(),
  trials: z.int().positive().optional(),
  providers: share.optional(),
  promise: share.optional(),
  unchecked: z.array(z.string()).optional(),
  notLargest: z.string().optional(),
  forecastFactor: z.number().optional(),
  savedAs: z.string().optional(),
})

export const lossAdviceSchema = z.strictObject({
  before: share.nullable(),
  changes: z.array(
    z.strictObject({
      instruction: z.string(),
      remaining: z.number().nullable(),
      meets: z.boolean(),
      unavailability: share.nullable(),
      isBound: z.literal(true).optional(),
      isTooLow: z.literal(true).optional(),
      edits,
    }),
  ),
  trials: z.int().positive().optional(),
})
