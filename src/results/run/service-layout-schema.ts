import { z } from 'zod'

const count = z.int().nonnegative()

export const serviceLayoutSchema = z.strictObject({
  needs: count.optional(),
  protocol: z.string().optional(),
  count,
  ofServices: z.literal(true).optional(),
  shards: count.optional(),
})
