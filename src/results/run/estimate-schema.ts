import { z } from 'zod'

export const estimate = z.strictObject({
  value: z.number(),
  low: z.number(),
  high: z.number(),
  level: z.number(),
  method: z.string(),
  basis: z.enum(['exact', 'assumed-rate', 'no-upper-end']).optional(),
})
