import { z } from 'zod'

/** Files that commands write in order to read them again: baselines, and the parts of a run. */

const whole = z.int().positive().max(1e9)

const kinds = z.array(
  z.object({
    label: z.string(),
    perTrial: z.number().nonnegative(),
    effect: z.number(),
    atMost: z.boolean().optional(),
    cutOff: z.boolean().optional(),
    leftOut: z.string().optional(),
    why: z.string().optional(),
  }),
)

const evidence = z.object({
  metric: z.string(),
  digest: z.string(),
  exact: z.number().nullable(),
  error: z.number().nonnegative(),
  kinds,
  observations: z.array(z.array(z.number())),
  forced: z.object({ value: z.number(), standardError: z.number().positive(), sideRuns: whole, kinds }).optional(),
})

const baseline = z.object({
  format: z.literal('nines.baseline/1'),
  version: z.string(),
  name: z.string(),
  seed: z.string(),
  trials: whole.min(2),
  variants: z
    .array(
      z.object({
        name: z.string(),
        horizon: z.number(),
        text: z.string(),
        metrics: z.array(evidence),
      }),
    )
    .min(1),
  tables: z.array(z.tuple([z.string(), z.string()])).optional(),
})

/** Only options that define the study. A part must not name an output file or a module to load. */
const options = z.object({
  trials: whole,
  seed: z.string().optional(),
  fidelity: z.enum(['leap', 'full']).optional(),
  traffic: z.enum(['full', 'sampled']).optional(),
  timeOnly: z.boolean().optional(),
  variant: z.string().optional(),
  balancers: z.string().optional(),
  vary: z.array(z.string()).optional(),
  points: whole.optional(),
  scale: z.enum(['linear', 'log']).optional(),
  by: z.string().optional(),
  service: z.string().optional(),
  reference: z.string().optional(),
  matters: z.string().optional(),
  target: z.string().optional(),
  expect: z.array(z.string()).optional(),
})

const study = z.object({
  command: z.enum(['run', 'compare']),
  // A later version may have more. `partOptions` leaves them out.
  options: options.loose(),
  files: z
    .array(z.object({ file: z.string(), text: z.string(), tables: z.array(z.tuple([z.string(), z.string()])) }))
    .min(1),
  digests: z.array(z.string()),
})

const part = z.object({
  format: z.literal('nines.part/1'),
  version: z.string(),
  shard: z.object({ index: whole, of: whole.max(100_000) }),
  study,
  trials: z.array(z.tuple([z.string(), z.looseObject({ trial: whole })])),
})

export type Baseline = z.infer<typeof baseline>
export type Part = z.infer<typeof part>

export const storedSchemas = { 'nines.baseline/1': baseline, 'nines.part/1': part } as const

/** The options that a part stores, out of those of a command line or of another version's part. */
export const partOptions = (all: object): z.infer<typeof options> => options.parse(all)
