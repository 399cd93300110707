import { z } from 'zod'

const share = z.number().min(0).max(1)

const change = z.strictObject({
  instruction: z.string(),
  names: z.array(z.string()).optional(),
  unavailability: share,
  meets: z.boolean(),
  isEstimate: z.literal(true).optional(),
  edits: z.array(z.strictObject({ path: z.array(z.string()), value: z.string().nullable() })).optional(),
})

export const adviceSchema = z.strictObject({
  target: z.number(),
  before: share.nullable(),
  steps: z.array(change),
  alternatives: z.array(change),
  truncated: z.boolean(),
  why: z.string(),
})
