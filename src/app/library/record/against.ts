/** Places a record among the periods of a model, and takes the PASS from a service that it refutes. */
import { byText, log10, sum } from '../../../base/numerics/index.js'
import { type Calendar, MINUTE, yearLength } from '../../../base/units/index.js'
import {
  confirm,
  isWorseThanModel,
  keeps,
  limitsDowntime,
  type Note,
  type Operator,
  type OutageRecord,
  type RecordCheck,
  type RecordedFigure,
  type RunResult,
  worst,
} from '../../../results/index.js'
import type { RangedFile } from '../ranges/ranged-file.js'
import { PERIODS_PER_TAIL, type PeriodFigure, type Periods, type PeriodsAsked, simulatePeriods } from './periods.js'

const BINS = 24
/** A cause with a smaller share is not named. */
const NOTABLE = 0.25
const MOST_CAUSES = 5

/**
 * The result with its `record`; null if it was stopped.
 *
 * @throws UnfitPeriodError
 */
export async function withRecord(
  result: RunResult,
  file: RangedFile,
  past: OutageRecord,
  options: Pick<PeriodsAsked, 'service' | 'workers' | 'stop'>,
): Promise<RunResult | null> {
  const { service } = options
  const { known: length } = past
  const shortest = Math.min(MINUTE, past.shortestOutage ?? MINUTE)
  const own = file.scenario.expectations.find(({ subject }) => subject === service)
  const unplanned = past.unplanned || own?.unplanned === true
  const meets = meetsTargets(past, result, service)
  const causes = largestCauses(past)
  const placeRecord = async (atMiddle: boolean): Promise<RecordCheck | null> => {
    const periods = await simulatePeriods(result, file, { ...options, length, shortest, unplanned, atMiddle })
    if (periods === null) return null
    const outages = placed(past.outages, periods.outages)
    const downtime = placed(past.downtime, periods.downtime)
    return {
      service,
      agrees: [outages, downtime].every(({ observed, low, high }) => low <= observed && observed <= high),
      file: past.file,
      length,
      periods: periods.outages.values.length,
      shortest,
      ...(unplanned && { unplanned }),
      availability: 1 - past.downtime / length,
      meets,
      ...(atMiddle && { atMiddle }),
      ...(past.hours.length > 0 && { withinHours: true }),
      ...(causes.length > 0 && { causes }),
      outages,
      downtime,
    }
  }
  let record = await placeRecord(false)
  if (record === null) return null
  // Wide ranges allow almost any record, but the verdict used their middle. A real miss must fit those values too.
  if (meets === false && file.scenario.uncertain !== undefined && !isWorseThanModel(record)) {
    const atMiddle = await placeRecord(true)
    if (atMiddle === null) return null
    if (isWorseThanModel(atMiddle)) record = atMiddle
  }
  const isRefuted = isWorseThanModel(record)
  const subjects = affectedBy(service, result)
  const expectations = result.expectations.map(target => {
    const verdict = confirm(target.verdict, { isRefuted: isRefuted && subjects.includes(target.subject) })
    return verdict === target.verdict
      ? target
      : { ...target, verdict, withdrawn: target.verdict, why: 'the record is worse than the model allows' }
  })
  return {
    ...result,
    verdict: worst(expectations.map(({ verdict }) => verdict)),
    expectations,
    record,
    notes: [...result.notes, ...notesOf(record)],
  }
}

/** Null if the service has no target on its availability or downtime. */
function meetsTargets({ downtime, known }: OutageRecord, result: RunResult, service: string): boolean | null {
  const targets = result.expectations.filter(target => target.subject === service && limitsDowntime(target))
  if (targets.length === 0) return null
  const unavailability = downtime / known
  const counted = result.services.find(({ id }) => id === service)?.hours?.share ?? 1
  const yearly = unavailability * yearLength(result.scenario.calendar as Calendar) * counted
  return targets.every(({ unit, op, threshold }) => {
    const value = unit === 'nines' ? -log10(unavailability) : unit === 'duration' ? yearly : unavailability
    return keeps(unit, op as Operator)(value, threshold)
  })
}

/** One group without a name says nothing. */
const largestCauses = ({ causes, downtime }: OutageRecord): NonNullable<RecordCheck['causes']> =>
  causes.some(({ name }) => name !== '')
    ? causes
        .filter(cause => cause.downtime > 0)
        .slice(0, MOST_CAUSES)
        .map(cause => ({ name: cause.name, share: cause.downtime / downtime }))
    : []

/** The service, all services that need or call it, directly or not, and their workloads. Its outages reach all of these. */
function affectedBy(service: string, { services, workloads, calls = [] }: RunResult): string[] {
  const affected = new Set([service])
  // A set also visits the entries that are added during the loop.
  for (const needed of affected) {
    for (const { id, of = [], dependsOn = [], readsOf } of services)
      if ([...of, ...dependsOn, readsOf].includes(needed)) affected.add(id)
    for (const call of calls) if (call.service === needed) affected.add(call.caller)
  }
  return [...affected, ...workloads.filter(one => affected.has(one.service)).map(({ id }) => id)]
}

/**
 * A record of a right model is one more period, so each of the n + 1 ranks is equally likely for it. It is above the k-th
 * largest of n periods with a chance of at most k / (n + 1) = 1 / 80. Two figures with two sides each add up to 5%.
 */
export function placed(observed: number, { values, causes }: Periods[PeriodFigure]): RecordedFigure {
  const sorted = values.toSorted((a, b) => a - b)
  const k = Math.floor((sorted.length + 1) / PERIODS_PER_TAIL)
  const high = sorted[sorted.length - k]
  // The chart has room beyond the record and the range.
  const step = Math.max(1, Math.ceil((1.15 * Math.max(observed, high)) / BINS))
  const counts = new Array<number>(BINS).fill(0)
  for (const value of sorted) counts[Math.min(BINS - 1, Math.floor(value / step))]++
  const [largest] = [...causes].sort(([a, x], [b, y]) => y - x || byText(a, b))
  const cause = largest !== undefined && largest[1] >= NOTABLE * sum([...causes.values()]) ? largest[0] : null
  return { observed, low: sorted[k - 1], high, mean: sum(sorted) / sorted.length, cause, step, counts }
}

function notesOf(record: RecordCheck): Note[] {
  const { agrees, service } = record
  if (agrees) return []
  const services = [service]
  return isWorseThanModel(record)
    ? [
        {
          code: 'R563',
          severity: 'warning',
          message: `the record of ${service} is worse than the model allows`,
          services,
        },
      ]
    : [
        {
          code: 'R564',
          severity: 'note',
          message: `the record of ${service} is better than the model allows`,
          services,
        },
      ]
}
