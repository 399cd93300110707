import { z } from 'zod'
import { byPhase } from '../../base/units/index.js'
import type { SameKeys } from '../schema-keys.js'
import { adviceSchema, lossAdviceSchema } from '../solve/advice-schema.js'
import { causeShareSchema, kindsSchema } from './cause-shares.js'
import { durabilitySchema } from './durability-schema.js'
import { equalCausesSchema, solvedCausesSchema } from './equal-causes.js'
import { estimate } from './estimate-schema.js'
import { failoverFields } from './failover-schema.js'
import { headingFields } from './heading-schema.js'
import { UNPLANNED_FIELDS } from './maintenance.js'
import { monthlyDowntimeSchema } from './monthly-downtime.js'
import { operationSchema } from './operations.js'
import { pagingSchema } from './paging-schema.js'
import { crewSchema, sparesSchema } from './queue-schema.js'
import { rangeShareSchema } from './ranges-schema.js'
import { recordSchema } from './record-schema.js'
import { replicationSchema } from './replication-schema.js'
import type { RunResult } from './result.js'
import { sampledTrafficSchema } from './sampled-traffic.js'
import { serviceHours } from './service-hours.js'
import { serviceLayoutSchema } from './service-layout-schema.js'

const number = z.number()
const count = z.int().nonnegative()
const time = z.number().nonnegative()
const verdict = z.enum(['pass', 'unknown', 'fail'])

export const scenarioSchema = z.strictObject({
  name: z.string(),
  description: z.string(),
  file: z.string(),
  digest: z.string(),
  seed: z.string(),
  horizon: time,
  start: z.enum(['new', 'steady']),
  calendar: z.string(),
  ...headingFields,
  placeholders: count.optional(),
  options: z.array(z.string()),
})

const quantiles = z.strictObject({
  count,
  mean: number,
  min: number,
  p50: number,
  p90: number,
  p99: number,
  max: number,
})

export const asWrittenSchema = z.strictObject({
  value: number.nullable(),
  low: number.nullable(),
  high: number.nullable(),
  op: z.string(),
  threshold: number,
})

const expectation = z.strictObject({
  text: z.string(),
  name: z.string(),
  verdict,
  metric: z.string(),
  subject: z.string(),
  errorShare: number.optional(),
  yearWithoutOutage: estimate.optional(),
  withoutFailovers: estimate.optional(),
  unplanned: z.literal(true).optional(),
  op: z.string(),
  threshold: number,
  unit: z.enum(['unavailability', 'duration', 'share', 'count', 'nines']),
  observed: estimate.nullable(),
  moreTrials: count.nullable(),
  why: z.string(),
  asWritten: asWrittenSchema.optional(),
  failedShare: number.optional(),
  exact: z.literal(true).optional(),
  formula: number.optional(),
  ranges: rangeShareSchema.optional(),
  withdrawn: verdict.optional(),
  advice: adviceSchema.optional(),
})

const trialRange = z.strictObject({ least: number, most: number })

const phases = z.strictObject({ ...byPhase(() => time), crew: time.optional(), spare: time.optional() })

const outages = z.strictObject({
  count,
  censored: count,
  meanUp: estimate.nullable(),
  meanOutage: estimate.nullable(),
  meanBetweenStarts: estimate.nullable(),
  lengths: quantiles.nullable(),
  longest: z.strictObject({ trial: count, start: time, length: time }).nullable(),
  worst: z.array(
    z.strictObject({
      trial: count,
      start: time,
      length: time,
      censored: z.boolean(),
      phases,
      causes: z.array(causeShareSchema),
    }),
  ),
})

const periods = z.strictObject({ total: count, broken: count, objective: number, share: estimate })

const sla = z.strictObject({
  errorShare: number.optional(),
  objective: number.nullable(),
  unavailability: estimate,
  stretches: count.optional(),
  months: periods.nullable(),
  years: periods.nullable(),
  monthly: monthlyDowntimeSchema.optional(),
  shareByMonth: z.array(number),
})

const forcing = z.strictObject({
  sideRuns: count,
  outagesPerYear: estimate,
  meanOutage: time,
  downtime: time,
  phases,
  causes: z.array(causeShareSchema.pick({ id: true, label: true, downtime: true })),
  equalCauses: equalCausesSchema,
  unreached: z.array(z.strictObject({ label: z.string(), unavailability: number })),
})

const wholeService = z.strictObject({
  id: z.string(),
  kind: z.string(),
  layout: serviceLayoutSchema.optional(),
  unavailability: estimate,
  weakBound: z.literal(true).optional(),
  formula: number.optional(),
  formulaCauses: solvedCausesSchema.optional(),
  forcing: forcing.optional(),
  of: z.array(z.string()).optional(),
  readsOf: z.string().optional(),
  dependsOn: z.array(z.string()).optional(),
  withoutRepair: z.literal(true).optional(),
  hours: serviceHours.optional(),
  lossAdvice: lossAdviceSchema.optional(),
  exact: z.literal(true).optional(),
  degraded: estimate.nullable(),
  shardsDown: estimate.optional(),
  durability: durabilitySchema
    .extend({
      restores: z
        .strictObject({
          every: z.number(),
          noticed: z.number().optional(),
          rpo: quantiles.nullable(),
          rto: quantiles.nullable(),
          lostWrites: estimate.nullable(),
        })
        .optional(),
    })
    .optional(),
  outages,
  phases,
  downtime: time,
  measured: time,
  causes: z.array(causeShareSchema),
  equalCauses: equalCausesSchema.optional(),
  kinds: kindsSchema.optional(),
  budget: z
    .strictObject({
      objective: number,
      window: z.enum(['month', 'year']),
      windowLength: time,
      allowed: time,
      expected: estimate,
    })
    .nullable(),
  months: periods.nullable(),
  years: periods.nullable().optional(),
  downtimeByMonth: z.array(time).optional(),
  variesOverTime: z.literal(true).optional(),
  monthlyDowntime: monthlyDowntimeSchema.optional(),
  slas: z.array(sla).optional(),
  failover: quantiles.nullable(),
  ...failoverFields,
  replication: replicationSchema(estimate, quantiles).optional(),
  decision: quantiles.nullable(),
  inTrials: trialRange.optional(),
  dual: time,
  advice: adviceSchema.optional(),
  worstDual: z.strictObject({ trial: count, start: time }).optional(),
  health: z
    .strictObject({
      check: z.string(),
      takenOut: quantiles.nullable(),
      unnoticed: count,
      open: count,
      lastRequest: quantiles.nullable(),
      spared: count,
      sent: count,
      falseSuspicions: count,
      falseSuspicionTime: time,
    })
    .optional(),
  traffic: z
    .strictObject({
      attempts: count,
      refused: count,
      repeated: count,
      waits: quantiles.nullable(),
      latency: quantiles.nullable().optional(),
      imbalance: z.strictObject({ attempts: number, work: number, interval: estimate.optional() }),
      members: z.array(
        z.strictObject({
          id: z.string(),
          attempts: count,
          failed: count,
          utilization: number,
          latency: quantiles.nullable(),
          keys: z.strictObject({ lookUps: count, hits: count, moved: count.optional() }).optional(),
          connections: number.optional(),
        }),
      ),
    })
    .optional(),
})

const unplannedFields = Object.fromEntries(UNPLANNED_FIELDS.map(field => [field, true])) as Record<
  (typeof UNPLANNED_FIELDS)[number],
  true
>

const service = wholeService.extend({ unplanned: wholeService.pick(unplannedFields).optional() })

const component = z.strictObject({ id: z.string(), kind: z.string(), unavailability: estimate, failures: count })

const detector = z.strictObject({
  id: z.string(),
  detection: quantiles.nullable(),
  undetected: count,
  falseSuspicions: count,
  falseSuspicionTime: time,
  pairs: count,
  paging: pagingSchema.optional(),
})

const workload = {
  id: z.string(),
  domain: z.string().optional(),
  hedged: count.optional(),
  service: z.string(),
  requests: count,
  failed: count,
  unavailability: estimate,
  latency: quantiles.nullable(),
  errors: z.array(z.strictObject({ kind: z.string(), count })),
  goodput: estimate.optional(),
  classes: z
    .array(
      z.strictObject({
        id: z.string(),
        requests: count,
        failed: count,
        unavailability: estimate,
        latency: quantiles.nullable(),
      }),
    )
    .optional(),
  charges: z.array(z.strictObject({ id: z.string(), label: z.string(), requests: count })).optional(),
  retries: z.strictObject({ made: count, denied: count.optional() }).optional(),
  unrecovered: z.strictObject({ trials: count, failing: number }).optional(),
  worstTrial: count.optional(),
  inTrials: trialRange.optional(),
  slas: z.array(sla).optional(),
  equalCauses: equalCausesSchema.optional(),
}

const fidelity = z.strictObject({
  mode: z.enum(['leap', 'full']),
  timeOnly: z.boolean(),
  simulated: time,
  leapt: number.nullable(),
  byMessage: time.nullable(),
  leaps: count,
  groups: z.array(
    z.strictObject({
      id: z.string(),
      label: z.string(),
      treatment: z.enum(['certain', 'neglected', 'drawn', 'simulated']),
      why: z.string(),
      neglected: number,
      leapt: number,
      leaps: count,
    }),
  ),
})

const traceLine = z.strictObject({
  at: number,
  subject: z.string(),
  kind: z.enum(['fault', 'repair', 'suspect', 'trust', 'protocol', 'down', 'up', 'note']),
  text: z.string(),
})

const worstOutage = z.strictObject({
  service: z.string(),
  trial: count,
  start: time,
  length: time,
  lines: z.array(traceLine),
  omitted: count,
})

const runResult = z.strictObject({
  format: z.literal('nines.run/1'),
  version: z.string(),
  simulatedBy: z.array(z.strictObject({ version: z.string(), trials: count })).optional(),
  scenario: scenarioSchema,
  trials: z.strictObject({
    asked: count,
    done: count,
    incomplete: z.boolean(),
    stopped: z.enum(['count', 'precision', 'interrupted']),
    continuedAfter: count.optional(),
    batches: count.optional(),
  }),
  fidelity,
  scripted: z.literal(true).optional(),
  verdict,
  expectations: z.array(expectation),
  services: z.array(service),
  nodes: z.array(component),
  domains: z.array(component),
  detectors: z.array(detector),
  workloads: z.array(z.strictObject(workload)),
  sampled: sampledTrafficSchema.optional(),
  calls: z
    .array(
      z.strictObject({
        ...workload,
        caller: z.string(),
        cancelled: count,
        breaker: z.strictObject({ opened: count, rejected: count }).optional(),
      }),
    )
    .optional(),
  crews: z.array(crewSchema).optional(),
  spares: z.array(sparesSchema).optional(),
  operations: z.array(operationSchema).optional(),
  text: z.string().optional(),
  worstOutage: worstOutage.optional(),
  record: recordSchema.optional(),
  notes: z.array(
    z.strictObject({
      code: z.string(),
      severity: z.enum(['note', 'warning']),
      message: z.string(),
      services: z.array(z.string()).optional(),
    }),
  ),
  events: count,
  fingerprint: z.string(),
  reproduce: z.string(),
})

/** The schema of `nines.run/1`. Its keys have the order of the JSON output. */
export const runResultSchema: z.ZodType<RunResult> = runResult satisfies SameKeys<typeof runResult, RunResult>
