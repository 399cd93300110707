import { z } from 'zod'

/** Fields of `scenario` that the results of `run` and `solve` share. */
export const headingFields = {
  question: z.string().optional(),
  variant: z.string().optional(),
  variants: z.array(z.string()).optional(),
  withoutReleases: z.literal(true).optional(),
  forCheck: z.literal(true).optional(),
}
