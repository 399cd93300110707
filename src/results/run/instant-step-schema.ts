import { z } from 'zod'

export const instantSteps = z
  .array(
    z.strictObject({
      target: z.string(),
      step: z.enum(['promotion', 'start', 'boot', 'takeover', 'election']),
      of: z.array(z.string()),
      wholeBudget: z.number(),
      isRough: z.literal(true).optional(),
    }),
  )
  .optional()
