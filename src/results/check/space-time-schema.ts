import { z } from 'zod'
import { scenarioSchema } from '../run/schema.js'
import { serviceLayoutSchema } from '../run/service-layout-schema.js'
import type { SameKeys } from '../schema-keys.js'
import { events, type SpaceTime } from './space-time.js'

const time = z.int()
const lane = z.int().nonnegative()
const text = z.string()

const first = z.strictObject({ role: z.string(), round: z.int(), serving: z.boolean() })

const sent = z.strictObject({
  kind: z.literal('send'),
  at: time,
  lane,
  to: lane,
  message: z.int().positive(),
  text,
  fate: z.enum(['arrives', 'lost', 'cut', 'down', 'held', 'under way']),
  arrives: time.nullable(),
})

const arrived = z.strictObject({
  kind: z.enum(['receive', 'held', 'dropped']),
  at: time,
  lane,
  from: lane,
  message: z.int().positive().nullable(),
  text,
  why: z.enum(['down', 'cut']).nullable(),
})

const happened = z.strictObject({ kind: z.enum(events), at: time, lane: z.int().min(-1), text })

const spaceTime = z.strictObject({
  format: z.literal('nines.space-time/1'),
  version: z.string(),
  scenario: scenarioSchema,
  trial: z.int().positive(),
  service: z.string(),
  kind: z.string(),
  layout: serviceLayoutSchema.optional(),
  round: z.string(),
  from: time,
  to: time,
  lanes: z.array(z.strictObject({ id: z.string(), kind: z.enum(['member', 'clients']), first: first.nullable() })),
  up: z.boolean(),
  faults: z.array(z.strictObject({ label: z.string(), since: time })),
  moments: z.array(z.discriminatedUnion('kind', [sent, arrived, happened])),
  told: time,
  reproduce: z.string(),
})

/** The schema of `nines.space-time/1`. Its keys have the order of the JSON output. */
export const spaceTimeSchema: z.ZodType<SpaceTime> = spaceTime satisfies SameKeys<typeof spaceTime, SpaceTime>

/**
 * The result as one JSON document, in the style of `writeResult`.
 *
 * @throws ZodError when the result does not match its schema
 */
export function writeSpaceTime(result: SpaceTime): string {
  return `${JSON.stringify(spaceTimeSchema.parse(result), null, 2)}\n`
}
