/** The repair times and the up times in a list of incidents. */
import type { FailureList } from './failure-records.js'
import type { Incident, TimeSpan } from './incident-list.js'
import { lastTimeIn } from './last-time.js'
import type { LifeData, SampleKind } from './life-data.js'
import { cellAt } from './reading.js'
import { printMoment } from './time-zone.js'

interface Growing {
  readonly kind: SampleKind
  readonly ended: number[]
  readonly censored: number[]
}

/** The incidents of one part, and the times in which its state is known. */
interface Part {
  readonly incidents: readonly Incident[]
  readonly known: readonly TimeSpan[]
}

const startOf = ({ start }: Incident): number => start ?? 0

/** Incidents that start in the period count. What has not ended by its end is censored. */
export function timeSamplesOf(
  { list, lengths, parts }: FailureList,
  period: { readonly from: number | null; readonly to: number | null },
): LifeData {
  const from = period.from ?? -Infinity
  const to = period.to ?? Infinity
  const isInside = (incident: Incident): boolean => startOf(incident) >= from && startOf(incident) < to
  const incidents = list.incidents.filter(isInside)
  const latest = (time: (incident: Incident) => number): number =>
    period.to ?? list.recorded?.to ?? incidents.reduce((most, one) => Math.max(most, time(one)), 0)
  const lastStart = latest(startOf)
  const lastEnd = latest(one => startOf(one) + (one.duration ?? 0))
  const openUntil = period.to ?? lastTimeIn(list)
  const durations: Growing = { kind: lengths ?? 'repair-time', ended: [], censored: [] }
  for (const incident of incidents) {
    const length = incident.duration ?? Infinity
    const left = (incident.open ? openUntil : to) - startOf(incident)
    durations[incident.open || length > left ? 'censored' : 'ended'].push(Math.min(length, left))
  }
  const notes = [...list.notes]
  const unused = list.unused.filter(name => !parts.some(at => list.table.header[at] === name))
  const uses: LifeData['uses'][number][] = [...list.uses]
  if (list.dated && list.hasLocalTimes) uses.push({ role: 'time zone', columns: [], as: list.zone.name })
  if (durations.censored.length > 0 && period.to === null && list.dated) {
    const end = printMoment(openUntil, list.zone)
    notes.push(`Rows without an end count until ${end}, the last time in the file. \`--to\` changes that.`)
  }
  if (lengths === 'up-time') return { samples: [durations], uses, unused, notes }

  const all: readonly Part[] =
    list.kind === 'states'
      ? list.series.map(({ incidents: own, known }) => ({ incidents: own.filter(isInside), known }))
      : [...Map.groupBy(incidents, ({ row }) => parts.map(at => cellAt(list.table, row, at)).join('\n')).values()].map(
          own => ({ incidents: own.sort((a, b) => startOf(a) - startOf(b)), known: [] }),
        )
  const gaps = (kind: SampleKind, endOf: (incident: Incident) => number, last: number): Growing => {
    const sample: Growing = { kind, ended: [], censored: [] }
    for (const part of all) addGaps(sample, part, endOf, last)
    return sample
  }
  if (parts.length > 0) {
    uses.push({ role: 'parts', columns: parts.map(at => list.table.header[at]), as: `${all.length} of them` })
    notes.push('Up times are those of single parts, from their first failure on. `--by none` fits all parts as one.')
  } else if (all.length === 1 && list.kind === 'incidents') {
    notes.push('All rows count as failures of one part. If they are of several, name their column with `--by`.')
  }
  const betweenStarts = gaps('between-starts', startOf, lastStart)
  if (lengths === null) return { samples: [betweenStarts], uses, unused, notes }
  // Without a time of day, the order of a start and the end before it is unknown.
  if (list.wholeDays) return { samples: [betweenStarts, durations], uses, unused, notes }
  // An open incident of a list has no end, even if it has a duration so far. In a log it ends where the state is unknown.
  const endOf = (one: Incident): number =>
    one.open && list.kind === 'incidents' ? Infinity : startOf(one) + (one.duration ?? 0)
  const upTimes = gaps('up-time', endOf, lastEnd)
  return { samples: [upTimes, durations, betweenStarts], uses, unused, notes }
}

/** Adds the times from the end of each incident to the next start. Incidents that overlap are one. */
function addGaps(sample: Growing, { incidents, known }: Part, endOf: (one: Incident) => number, last: number): void {
  let upSince = -Infinity
  let span = 0
  for (const [i, incident] of incidents.entries()) {
    upSince = Math.max(upSince, endOf(incident))
    while (span < known.length && known[span].to < upSince) span++
    const seenUntil = Math.min(last, known.length === 0 ? Infinity : (known[span]?.to ?? -Infinity))
    const next = i + 1 < incidents.length ? startOf(incidents[i + 1]) : Infinity
    if (next <= seenUntil && next >= upSince) sample.ended.push(next - upSince)
    else if (next > seenUntil && seenUntil > upSince) sample.censored.push(seenUntil - upSince)
  }
}
