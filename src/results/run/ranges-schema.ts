import { z } from 'zod'

export const rangeShareSchema = z.strictObject({
  meeting: z.number(),
  low: z.number(),
  high: z.number(),
  first: z.string().optional(),
  draws: z.number(),
  skipped: z.number(),
  trials: z.number(),
})
