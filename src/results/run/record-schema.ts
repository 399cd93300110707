import { z } from 'zod'

const recordedFigure = z.strictObject({
  observed: z.number(),
  low: z.number(),
  high: z.number(),
  mean: z.number(),
  cause: z.string().nullable(),
  step: z.number(),
  counts: z.array(z.number()),
})

export const recordSchema = z.strictObject({
  service: z.string(),
  agrees: z.boolean(),
  file: z.string(),
  length: z.number(),
  periods: z.number(),
  shortest: z.number(),
  unplanned: z.literal(true).optional(),
  withinHours: z.literal(true).optional(),
  availability: z.number().optional(),
  meets: z.boolean().nullable().optional(),
  atMiddle: z.literal(true).optional(),
  causes: z.array(z.strictObject({ name: z.string(), share: z.number() })).optional(),
  outages: recordedFigure,
  downtime: recordedFigure,
})
