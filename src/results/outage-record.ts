/** Reads the JSON of `calc history`, which any version may have written. */
import { z } from 'zod'
import { sum } from '../base/numerics/index.js'
import { DAY, dayNumber, HOUR, MINUTE, SECOND, YEAR } from '../base/units/index.js'
import type { OutageRecord } from './incident-history.js'

const amount = z.int().nonnegative()

/** The JSON of earlier versions lacks the optional fields. */
const historySchema = z
  .object({
    known: amount.positive().max(100 * YEAR),
    outages: amount,
    downtime: amount,
    shortestOutage: amount.nullish(),
    from: z.union([z.string(), z.number()]).optional(),
    to: z.union([z.string(), z.number()]).optional(),
    serviceTime: z
      .object({ hours: z.array(z.string()), withinHours: amount, planned: amount, plannedRows: amount })
      .partial()
      .optional(),
    budget: z.object({ target: z.number().min(0).max(1) }).nullish(),
    forecast: z.object({ low: amount, high: amount }).nullish(),
    groupedBy: z.string().nullish(),
    groups: z
      .array(
        z.object({
          name: z.string(),
          incidents: amount,
          downtime: amount,
          outages: amount.optional(),
          apportioned: amount.optional(),
        }),
      )
      .optional(),
    notes: z.array(z.string()).optional(),
  })
  .refine(({ known, downtime }) => downtime <= known, { path: ['downtime'] })

/** NaN for a time that the document lacks. */
function microseconds(time: string | number | undefined): number {
  if (typeof time !== 'string') return Number(time)
  const [year, month, day, hours = 0, minutes = 0, seconds = 0] = time.split(/\D/, 6).map(Number)
  return dayNumber({ year, month, day }) * DAY + hours * HOUR + minutes * MINUTE + seconds * SECOND
}

/** The record, or the path of the first field that is missing or wrong. */
export function parseOutageRecord(document: object, file: string): OutageRecord | string {
  const parsed = historySchema.safeParse(document)
  if (!parsed.success) return parsed.error.issues[0].path.join('.')
  const { known, outages, downtime, from, to, serviceTime, budget, groups = [], notes = [], ...rest } = parsed.data
  // Without `apportioned`, an overlap counts for each of its groups, so all are scaled down alike.
  const parts = groups.map(group => group.apportioned ?? group.downtime)
  const whole = sum(parts)
  const causes = groups.map(({ name, incidents, outages: own = incidents }, i) => ({
    name,
    outages: own,
    downtime: whole === 0 ? 0 : downtime * (parts[i] / whole),
  }))
  const counted = (serviceTime?.withinHours ?? microseconds(to) - microseconds(from)) - (serviceTime?.planned ?? 0)
  return {
    file,
    known,
    outages,
    downtime,
    notes,
    shortestOutage: rest.shortestOutage ?? null,
    period: typeof from === 'string' && typeof to === 'string' ? `${from.slice(0, 10)} to ${to.slice(0, 10)}` : null,
    unknown: counted > known ? counted - known : 0,
    unplanned: serviceTime?.plannedRows !== undefined,
    hours: serviceTime?.hours ?? [],
    groupedBy: rest.groupedBy ?? null,
    causes: causes.sort((a, b) => b.downtime - a.downtime),
    allowed: budget ? 1 - budget.target : null,
    forecast: rest.forecast ?? null,
  }
}
