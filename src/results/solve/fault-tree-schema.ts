import { z } from 'zod'
import type { SameKeys } from '../schema-keys.js'
import type { FaultTreeResult } from './fault-tree.js'

const share = z.number().min(0).max(1)
const rate = z.number().nonnegative()
const count = z.int().nonnegative()
const whole = z.string().regex(/^\d+$/)

const listed = {
  maxOrder: count.nullable(),
  count: whole,
  byOrder: z.array(z.strictObject({ order: count, count: whole })),
  sets: z.array(z.strictObject({ events: z.array(z.string()), probability: share })),
}

/** Cut sets of a service. */
export const cutSetsListed = z.strictObject(listed)

const cutSets = z.strictObject({
  kind: z.enum(['minimal cut sets', 'prime implicants']),
  maxOrder: listed.maxOrder,
  count: whole,
  byOrder: listed.byOrder,
  rareEvent: rate,
  upperBound: share.nullable(),
  sets: listed.sets,
})

const event = z.strictObject({
  id: z.string(),
  label: z.string(),
  probability: share,
  birnbaum: z.number(),
  criticality: z.number(),
  diagnostic: share,
  raw: rate.nullable(),
  rrw: rate.nullable(),
})

const uncertainty = z.strictObject({
  trials: count,
  seed: z.string(),
  mean: share,
  sigma: rate,
  standardError: rate,
  quantiles: z.array(z.strictObject({ level: share, value: share })),
  errorFactor: rate.nullable(),
  clamped: count,
})

const faultTreeResult = z.strictObject({
  format: z.literal('nines.fault-tree/1'),
  version: z.string(),
  files: z.array(z.string()),
  tops: z.array(
    z.strictObject({
      tree: z.string(),
      gate: z.string(),
      probability: share,
      bounds: z.strictObject({ lower: share, upper: share }).optional(),
      coherent: z.boolean(),
      events: count,
      gates: count,
      diagramNodes: count,
      cutSets: cutSets.nullable(),
      importance: z.array(event),
      uncertainty: uncertainty.nullable(),
    }),
  ),
  reproduce: z.string(),
})

/** The schema of `nines.fault-tree/1`. Its keys have the order of the JSON output. */
export const faultTreeResultSchema: z.ZodType<FaultTreeResult> = faultTreeResult satisfies SameKeys<
  typeof faultTreeResult,
  FaultTreeResult
>

/**
 * The result as one JSON document, in the style of `writeResult`.
 *
 * @throws ZodError when the result does not match its schema
 */
export function writeFaultTreeResult(result: FaultTreeResult): string {
  return `${JSON.stringify(faultTreeResultSchema.parse(result), null, 2)}\n`
}
