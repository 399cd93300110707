/**
 * Reads users' records of outages: exports of incident tools, spreadsheets, logs of states, and range queries of
 * Prometheus. What was guessed is part of the result. What cannot be known is refused with the reason.
 *
 * Reading incidents has two steps. `base/incidents/columns.ts` proposes columns generously. `certain-columns.ts` and
 * `certain-states.ts` list what is known to be safe, and refuse all else.
 */
export { type FailureList, readFailureRecords } from './failure-records.js'
export type {
  Incident,
  IncidentList,
  IncidentOptions,
  RowMatch,
  TimeSpan,
} from './incident-list.js'
export { lastTimeIn, MAINTENANCE } from './last-time.js'
export type { LifeData, LifeDataOptions, SampleKind } from './life-data.js'
export { namesParts } from './planned.js'
export { type IncidentFile, MOST_INCIDENT_BYTES, readIncidentFiles, readIncidents } from './read-incidents.js'
export { optionFor } from './reading.js'
export type { Refusal, Remedy } from './remedy.js'
export { timeSamplesOf } from './time-samples.js'
export { fixedZone, printMoment, type TimeZone, UTC, utcOf } from './time-zone.js'
export { unusedNotes } from './unused-columns.js'
