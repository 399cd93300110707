import { z } from 'zod'

/**
 * The distribution of the downtime in a calendar month, over the whole months of all trials. Where months differ in
 * length, their downtimes are scaled to the mean month.
 */
export interface MonthlyDowntime {
  /** Number of months. The bins sum to it. */
  readonly months: number
  /** The error budget of a month, which is the `to` of one bin; null without a target. */
  readonly budget: number | null
  /** Ascending and without gaps, with `from` < downtime <= `to`. The first is from 0 to 0: months without downtime. */
  readonly bins: readonly { readonly from: number; readonly to: number; readonly months: number }[]
}

const count = z.int().nonnegative()
const time = z.number().nonnegative()

export const monthlyDowntimeSchema = z.strictObject({
  months: count,
  budget: time.nullable(),
  bins: z.array(z.strictObject({ from: time, to: time, months: count })),
})
