import { z } from 'zod'
import { instantSteps } from './instant-step-schema.js'

const amount = z.number().nonnegative()
const lengths = z.strictObject({ mean: amount, p5: amount, p50: amount, p95: amount })

const halving = z.strictObject({
  gain: amount,
  falseFailovers: z.strictObject({ now: amount, halved: amount }).optional(),
})

const owner = z.strictObject({
  setting: z.string(),
  value: amount,
  unit: z.enum(['duration', 'count']),
  isDefault: z.boolean().optional(),
  halving: halving.nullable(),
  lowering: halving.extend({ value: amount, along: z.record(z.string(), amount) }).optional(),
  isLeast: z.boolean().optional(),
})

const step = z.strictObject({
  step: z.enum(['detect', 'agree', 'promote', 'attach', 'learn']),
  lengths,
  owner: owner.nullable(),
})

const preset = z.strictObject({
  name: z.string(),
  product: z.string(),
  version: z.string().nullable(),
  unrecorded: z.array(z.string()).optional(),
  notModelled: z.array(z.string()).optional(),
})

/** The fields of a service that describe how it reacts to failures and load. */
export const failoverFields = {
  preset: preset.optional(),
  failoverSteps: z.strictObject({ whole: lengths, steps: z.array(step) }).optional(),
  warnings: z.strictObject({ announced: amount, falseAlarms: amount, handOvers: amount, drains: amount }).optional(),
  failoverData: z
    .strictObject({ staleWrites: amount, fencedWrites: amount, stalePromotions: amount, lost: amount })
    .optional(),
  ejections: amount.optional(),
  panics: amount.optional(),
  scaling: z.strictObject({ up: amount, down: amount, fewest: amount, most: amount }).optional(),
  survives: z.array(z.strictObject({ kind: z.string(), count: z.number() })).optional(),
  survivesAfter: z.array(z.string()).optional(),
  instantSteps,
  forecastFactor: z.number().optional(),
}
