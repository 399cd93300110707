import { z } from 'zod'

/** The hours that the SLO of a service counts. Its downtime, measured time, budget and lengths of outages are within them. */
export interface ServiceHoursCounted {
  /** As they are written in the file. */
  readonly text: string
  /** Their share of all time. A month or a year has so much of its length. */
  readonly share: number
  /** Their time in one trial. */
  readonly inTrial: number
}

export const serviceHours = z.strictObject({ text: z.string(), share: z.number(), inTrial: z.number() })
