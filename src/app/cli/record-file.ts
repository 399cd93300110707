/** Reads the record of `run --against` and `init --import`: a list of incidents, or the JSON of `calc history`. */
import { z } from 'zod'
import { say } from '../../base/diagnostics/index.js'
import { sum } from '../../base/numerics/index.js'
import { YEAR } from '../../base/units/index.js'
import { type OutageRecord, operand, shellCommand } from '../../results/index.js'
import { answerForList } from './calc/history.js'
import type { IncidentCommand } from './calc/incident-file.js'
import { usageError } from './failure.js'
import { nameOf } from './input.js'

const amount = z.int().nonnegative()

/** The JSON of earlier versions lacks the optional fields. */
const historySchema = z
  .object({
    known: amount.positive().max(100 * YEAR),
    outages: amount,
    downtime: amount,
    shortestOutage: amount.nullish(),
    from: z.union([z.string(), z.number()]).optional(),
    to: z.union([z.string(), z.number()]).optional(),
    serviceTime: z.object({ hours: z.array(z.string()).optional(), plannedRows: amount.optional() }).optional(),
    budget: z.object({ target: z.number().min(0).max(1) }).nullish(),
    forecast: z.object({ low: amount, high: amount }).nullish(),
    groupedBy: z.string().nullish(),
    groups: z
      .array(
        z.object({
          name: z.string(),
          incidents: amount,
          downtime: amount,
          outages: amount.optional(),
          apportioned: amount.optional(),
        }),
      )
      .optional(),
    notes: z.array(z.string()).optional(),
  })
  .refine(({ known, downtime }) => downtime <= known, { path: ['downtime'] })

/** For a file that cannot be used, prints why and ends the command. */
export function readRecord(text: string, file: string, flag: string, command: IncidentCommand): OutageRecord {
  const help = say`only ${'nines calc history'} has options for reading a list; with ${'-o record.json'} it writes a file for ${flag}`
  const document = historyIn(text) ?? answerForList(text, nameOf(file), command, null, [help]).document
  const parsed = historySchema.safeParse(document)
  if (!parsed.success) {
    const again = shellCommand(['nines', 'calc', 'history', operand('incidents.csv'), '-o', 'record.json'])
    const message = `\`${file}\` lacks a valid \`${parsed.error.issues[0].path.join('.')}\``
    throw usageError(command.environment, message, `write it again, as in ${again}`)
  }
  const { known, outages, downtime, from, to, serviceTime, budget, groups = [], notes = [], ...rest } = parsed.data
  // Without `apportioned`, an overlap counts for each of its groups, so all are scaled down alike.
  const parts = groups.map(group => group.apportioned ?? group.downtime)
  const whole = sum(parts)
  const causes = groups.map(({ name, incidents, outages: own = incidents }, i) => ({
    name,
    outages: own,
    downtime: whole === 0 ? 0 : downtime * (parts[i] / whole),
  }))
  return {
    ...{ file, known, outages, downtime, notes },
    shortestOutage: rest.shortestOutage ?? null,
    period: typeof from === 'string' && typeof to === 'string' ? `${from.slice(0, 10)} to ${to.slice(0, 10)}` : null,
    unplanned: serviceTime?.plannedRows !== undefined,
    hours: serviceTime?.hours ?? [],
    groupedBy: rest.groupedBy ?? null,
    causes: causes.sort((a, b) => b.downtime - a.downtime),
    allowed: budget ? 1 - budget.target : null,
    forecast: rest.forecast ?? null,
  }
}

/** Null unless the text is the JSON of `calc history`. */
export function historyIn(text: string): object | null {
  if (!text.trimStart().startsWith('{')) return null
  try {
    const document = JSON.parse(text)
    return document.form === 'history' ? document : null
  } catch {
    // It may be a list with an object in each line.
    return null
  }
}
