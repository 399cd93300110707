import type { TimeSpan } from '../base/incidents/index.js'

/** Downtime within a time whose state is known. Times are in microseconds. */
export interface RecordedDowntime {
  /** The time that counts: within the service hours, and neither planned nor a gap in a log. */
  readonly known: number
  /** The time with at least one incident. */
  readonly downtime: number
  /** The number of incidents. One that spans months counts in the first. */
  readonly incidents: number
}

/** The incidents of one cause or service, or one series of a log. */
export interface RecordedGroup extends RecordedDowntime {
  /** The text of the file. */
  readonly name: string
  /** The number of separate times with at least one of its incidents. */
  readonly outages: number
  /** Its downtime if the groups that overlap share that time equally. All groups add up to the downtime of the record. */
  readonly apportioned: number
}

/** Twelve months in a row. The first year of a record may have fewer. */
export interface RecordedYear extends RecordedDowntime {
  /** The names of its first and last month. */
  readonly first: string
  readonly last: string
  /** Whether the record lacks a part of the year. */
  readonly partial: boolean
}

export type Trend = 'rising' | 'falling' | 'none'

/** The downtime of the 365 days after a record. */
export interface DowntimeForecast {
  /** The time that counts in those days. */
  readonly year: number
  readonly median: number
  /** The range that holds 8 of 10 real years. */
  readonly low: number
  readonly high: number
  /** The median divided by `low`. */
  readonly factor: number
  /** The standard deviation of the downtime's logarithm. */
  readonly spread: number
}

/** Why a record has no forecast. */
export type NoForecast = 'too-short' | 'too-few-outages'

/** A whole month, of which the period may cover a part. */
export interface RecordedMonth extends RecordedDowntime, TimeSpan {
  /** `2025-01`, or `days 31-60` without dates. */
  readonly name: string
  /** The time of the whole month that is within the service hours and not planned. */
  readonly serviceTime: number
}

/** What a list of incidents says about the period between `from` and `to`. */
export interface IncidentHistory extends RecordedDowntime, TimeSpan {
  /** From the first to the last time in the file; null if it has no rows. */
  readonly recorded: TimeSpan | null
  /** The last time that the file shows to have passed. */
  readonly lastTime: number
  /** Whether the period ends at that time, because an incident is still open and no end was given. */
  readonly endsOpen: boolean
  /** The time that counts after it, and may not have passed yet. Zero if the end of the period was given. */
  readonly afterLastTime: number
  /** The number of incidents outside the period. */
  readonly outside: number
  /** The time of the period within the service hours; all of it if there are none. */
  readonly withinHours: number
  /** The part of that time that is planned maintenance. */
  readonly planned: number
  /** The downtime of the period that is outside the hours or planned, and the incidents that have no other. */
  readonly excluded: { readonly downtime: number; readonly incidents: number }
  /** The number of incidents without an end. */
  readonly open: number
  /** The downtime that only those explain. */
  readonly openDowntime: number
  /** The downtime if overlaps counted for each incident. */
  readonly summed: number
  /** The number of separate times with at least one incident. */
  readonly outages: number
  /** The length of the shortest of them; null if there is none. */
  readonly shortestOutage: number | null
  /** The whole durations of the closed incidents; null if there is none. */
  readonly repair: { readonly mean: number; readonly median: number; readonly longest: number } | null
  /** All months that the period touches. */
  readonly months: readonly RecordedMonth[]
  /** Empty for a period of under two years. */
  readonly years: readonly RecordedYear[]
  /** Null for a period of under two years. */
  readonly trend: Trend | null
  readonly forecast: DowntimeForecast | NoForecast
  /** The largest downtime first. */
  readonly groups: readonly RecordedGroup[]
  /** The time in which no series is up; null unless the file is a log of several. */
  readonly allDown: number | null
  /** The incidents with the most downtime within the period. */
  readonly largest: readonly RecordedIncident[]
}

/** What a model is drafted from or validated against: the main figures of the JSON of `calc history`. */
export interface OutageRecord extends Pick<IncidentHistory, 'known' | 'downtime' | 'outages' | 'shortestOutage'> {
  /** The file, as it was given. */
  readonly file: string
  /** `2025-01-01 to 2026-01-01`; null without dates. */
  readonly period: string | null
  /** The time of its period without data. */
  readonly unknown: number
  /** Whether maintenance was taken out of it. */
  readonly unplanned: boolean
  /** The service hours that it counts; empty if it counts all hours. */
  readonly hours: readonly string[]
  /** The column that tells causes apart; null without one. */
  readonly groupedBy: string | null
  /** Their downtimes add up to that of the record. The largest comes first. */
  readonly causes: readonly Pick<RecordedGroup, 'name' | 'outages' | 'downtime'>[]
  /** The unavailability that `--target` allowed; null without one. */
  readonly allowed: number | null
  readonly forecast: Pick<DowntimeForecast, 'low' | 'high'> | null
  /** What the reading of the list assumed or left out. */
  readonly notes: readonly string[]
}

export interface RecordedIncident {
  /** It may lie before the period. */
  readonly start: number
  /** Its time within the period that counts. */
  readonly downtime: number
  /** Whether its end is not in the file. */
  readonly open: boolean
  /** Its line in the file, or its place in a list of JSON. */
  readonly row: number
  /** Its description; empty if the file has none. */
  readonly title: string
  /** The name of its group or series; empty if there is none. */
  readonly group: string
}
