import { z } from 'zod'

const count = z.number().int().nonnegative()
const amount = z.number().nonnegative()

const queue = {
  id: z.string(),
  count,
  jobs: count,
  delayed: count,
  meanWait: amount,
  longestWait: amount,
  longestQueue: count,
}

export const crewSchema = z.strictObject({ ...queue, hours: z.string().optional(), load: amount })
export const sparesSchema = z.strictObject({ ...queue, empty: amount })
