import { z } from 'zod'

const amount = z.number().nonnegative()

/** The field of a service that describes its data. */
export const replicationSchema = <E extends z.ZodType, Q extends z.ZodType>(estimate: E, quantiles: Q) =>
  z.strictObject({
    counted: z.literal(true).optional(),
    acknowledged: amount,
    lost: amount,
    lostWrites: estimate.nullable(),
    guarantee: z.string().optional(),
    rpo: quantiles.nullable(),
    bins: z.array(z.strictObject({ to: amount, failovers: amount })),
    causes: z.array(z.strictObject({ id: z.string(), label: z.string(), writes: amount, window: amount })),
    worst: z
      .strictObject({ trial: amount, at: amount, window: amount, writes: amount, outage: amount.nullable() })
      .nullable(),
    conflicts: estimate.optional(),
    reads: z.array(z.strictObject({ workload: z.string(), answered: amount, stale: amount, share: estimate })),
    meanWait: amount.nullable(),
    quorumsOverlap: z.literal(true).optional(),
    clocksDiffer: z.literal(true).optional(),
    mayFallBack: z.literal(true).optional(),
    fallBacks: amount,
    fallenBack: amount,
    asynchronous: amount,
  })
