import { z } from 'zod'
import { adviceSchema } from '../solve/advice-schema.js'
import { equalCausesSchema } from './equal-causes.js'
import { estimate } from './estimate-schema.js'

const share = z.number().min(0).max(1)
const count = z.int().nonnegative()

const common = {
  shards: count,
  copies: count,
  rebuildFrom: count,
  hasUnreadableSectors: z.literal(true).optional(),
  causes: z.array(z.strictObject({ fault: equalCausesSchema.element.shape.fault.unwrap(), share })),
}

export const solvedDurabilitySchema = z.strictObject({
  ...common,
  loss: z.strictObject({ value: share, low: share, high: share }),
  because: z.string(),
  meanTimeToLoss: z.number().nonnegative().optional(),
  shardsLost: share,
  advice: adviceSchema.optional(),
})

export const durabilitySchema = z.strictObject({
  ...common,
  loss: estimate.extend({ value: share, low: share, high: share, level: share }).nullable(),
  years: count,
  yearsWithLoss: count,
  censored: count,
  losses: count,
  sideRuns: count.optional(),
  shardsPerLoss: share,
  solved: solvedDurabilitySchema.optional(),
})
