import { z } from 'zod'
import { kindsSchema } from '../run/cause-shares.js'
import { solvedDurabilitySchema } from '../run/durability-schema.js'
import { solvedCausesSchema } from '../run/equal-causes.js'
import { headingFields } from '../run/heading-schema.js'
import { instantSteps } from '../run/instant-step-schema.js'
import { rangeShareSchema } from '../run/ranges-schema.js'
import { asWrittenSchema } from '../run/schema.js'
import { serviceHours } from '../run/service-hours.js'
import { serviceLayoutSchema } from '../run/service-layout-schema.js'
import type { SameKeys } from '../schema-keys.js'
import { adviceSchema, lossAdviceSchema } from './advice-schema.js'
import { cutSetsListed } from './fault-tree-schema.js'
import type { SolveResult } from './solve.js'

const number = z.number()
const share = z.number().min(0).max(1)
const rate = z.number().nonnegative()
const verdict = z.enum(['pass', 'unknown', 'fail'])

const figure = z.strictObject({ value: rate, low: rate, high: rate.nullable() })
const beside = { yearWithoutOutage: figure.optional(), withoutFailovers: figure.optional() }

const expectation = z.strictObject({
  text: z.string(),
  name: z.string(),
  verdict: z.enum(['pass', 'unknown', 'fail', 'not-solved']),
  metric: z.string(),
  subject: z.string(),
  unplanned: z.literal(true).optional(),
  op: z.string(),
  threshold: number,
  unit: z.enum(['unavailability', 'duration', 'share', 'count', 'nines']),
  observed: number.nullable(),
  low: number.nullable(),
  high: number.nullable(),
  why: z.string(),
  ...beside,
  asWritten: asWrittenSchema.optional(),
  ranges: rangeShareSchema.optional(),
  withdrawn: z.enum(['pass', 'unknown', 'fail']).optional(),
})

const worths = { birnbaum: number, fussellVesely: number, raw: rate, rrw: rate.nullable() }

const component = z.strictObject({
  id: z.string(),
  label: z.string(),
  unavailability: share,
  failuresPerYear: rate,
  outagesPerYear: number,
  criticality: number,
  diagnostic: share,
  ...worths,
})

const group = z.strictObject({ id: z.string(), components: z.int().positive(), outagesPerYear: number, ...worths })

const change = z.strictObject({
  what: z.string(),
  instruction: z.string().optional(),
  names: z.array(z.string()).optional(),
  lowersFailureRate: z.literal(true).optional(),
  unavailability: share,
  isEstimate: z.literal(true).optional(),
  wideBounds: z.strictObject({ low: share, high: share }).optional(),
  assumes: z.string().optional(),
  cost: z.strictObject({ amount: z.number(), currency: z.string() }).optional(),
})

const wholeService = z.strictObject({
  id: z.string(),
  kind: z.string(),
  layout: serviceLayoutSchema.optional(),
  dependsOn: z.array(z.string()).optional(),
  readsOf: z.string().optional(),
  withoutRepair: z.literal(true).optional(),
  hours: serviceHours.optional(),
  losses: z
    .strictObject({ time: figure, writeRate: z.number(), stale: z.number(), guarantee: z.string().optional() })
    .optional(),
  lossAdvice: lossAdviceSchema.optional(),
  unavailability: share,
  total: share,
  leftOut: z.array(z.string()),
  failover: z
    .strictObject({
      perYear: rate,
      length: rate,
      unavailability: share,
      terms: z.array(z.strictObject({ what: z.string(), mean: number })),
      handOvers: z.strictObject({ perYear: rate, falseAlarms: rate, length: rate }).optional(),
      repairedPerYear: rate.optional(),
    })
    .nullable(),
  unreplaced: z.strictObject({ unavailability: share, most: share }).optional(),
  range: z.strictObject({ low: share, high: share.nullable() }).optional(),
  wideBounds: z.strictObject({ low: share, high: share }).optional(),
  waiting: share.optional(),
  degraded: share.nullable(),
  shardsDown: share.optional(),
  durability: solvedDurabilitySchema.optional(),
  outages: z.strictObject({ perYear: rate, meanUp: rate, meanOutage: rate }).nullable(),
  firstOutage: z.strictObject({ mean: figure, ...beside }).optional(),
  monthsBroken: figure.optional(),
  causes: solvedCausesSchema.optional(),
  kinds: kindsSchema.optional(),
  components: z.array(component),
  families: z.array(group),
  domains: z.array(group),
  listsOmitted: z.literal(true).optional(),
  survives: z.array(z.strictObject({ kind: z.string(), count: z.number() })).optional(),
  survivesAfter: z.array(z.string()).optional(),
  instantSteps,
  forecastFactor: z.number().optional(),
  cutSets: cutSetsListed.nullable(),
  changes: z.array(change),
  nextNine: z.strictObject({ target: share, reached: z.boolean(), steps: z.array(change) }),
  changesTruncated: z.literal(true).optional(),
  advice: adviceSchema.optional(),
  diagramNodes: z.int().nonnegative(),
})

const service = wholeService.extend({
  unplanned: wholeService
    .pick({
      unavailability: true,
      total: true,
      wideBounds: true,
      waiting: true,
      causes: true,
      changes: true,
      nextNine: true,
      changesTruncated: true,
      advice: true,
    })
    .optional(),
})

const solveResult = z.strictObject({
  format: z.literal('nines.solve/1'),
  version: z.string(),
  scenario: z.strictObject({
    name: z.string(),
    description: z.string(),
    file: z.string(),
    digest: z.string(),
    calendar: z.string(),
    ...headingFields,
    placeholders: z.number().optional(),
    options: z.array(z.string()).optional(),
  }),
  verdict,
  expectations: z.array(expectation),
  services: z.array(service),
  text: z.string().optional(),
  notes: z.array(
    z.strictObject({
      code: z.string(),
      severity: z.enum(['note', 'warning']),
      message: z.string(),
      services: z.array(z.string()).optional(),
    }),
  ),
  reproduce: z.string(),
})

/** The schema of `nines.solve/1`. Its keys have the order of the JSON output. */
export const solveResultSchema: z.ZodType<SolveResult> = solveResult satisfies SameKeys<typeof solveResult, SolveResult>

/**
 * The results as one JSON document, in the style of `writeResult`: a single result as an object, several as a list.
 *
 * @throws ZodError when a result does not match its schema
 */
export function writeSolveResults(results: readonly SolveResult[]): string {
  const documents = results.map(result => solveResultSchema.parse(result))
  return `${JSON.stringify(documents.length === 1 ? documents[0] : documents, null, 2)}\n`
}
