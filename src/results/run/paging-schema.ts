import { z } from 'zod'

const count = z.number().int().nonnegative()
const amount = z.number().nonnegative()
const paged = { paged: count, meanDelay: amount, longestDelay: amount, meanDowntime: amount }

export const pagingSchema = z.strictObject({
  service: z.string(),
  series: z.array(z.strictObject({ role: z.string(), selector: z.string(), inferred: z.boolean() })),
  rate: amount,
  counters: z.enum(['outside', 'inside']),
  budget: amount.nullable(),
  rules: z.array(z.strictObject({ name: z.string(), pages: count, inVain: count, ...paged })),
  causes: z.array(
    z.strictObject({
      label: z.string(),
      ...paged,
      duringPage: count,
      unpaged: count,
      unpagedDowntime: amount,
      brief: count,
      open: count,
    }),
  ),
  leftOut: z.array(z.strictObject({ name: z.string(), reason: z.string() })),
  tickets: z.array(z.string()),
})
