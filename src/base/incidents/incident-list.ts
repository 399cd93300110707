import type { CsvTable } from '../csv/index.js'
import type { TimeZone } from './time-zone.js'

/** All times of this folder are microseconds: since 1970 in UTC if the list is dated, otherwise since its own zero. */
export interface TimeSpan {
  readonly from: number
  readonly to: number
}

export interface RowSpan extends TimeSpan {
  readonly row: number
}

export interface Incident {
  /** Null if the file has only durations. */
  readonly start: number | null
  /** For an open incident, the time that it is known to have lasted; null if the file does not say. */
  readonly duration: number | null
  /** Whether its end is not in the file. */
  readonly open: boolean
  /** The index of its row in the table of the list. In a log, that is the row in which it begins. */
  readonly row: number
  /** Present for a partial outage: the share of its length that counts as downtime. */
  readonly share?: number
}

/** One host, monitor or time series of a log. */
export interface Series {
  /** Empty if the log has only one. */
  readonly name: string
  /** The times in which its state is known, in order. The last ends at Infinity if the last state lasts. */
  readonly known: readonly TimeSpan[]
  /** Its outages in order. They are among the incidents of the list. */
  readonly incidents: readonly Incident[]
}

/** What a column was read as. */
export interface ColumnUse {
  readonly role: 'start' | 'end' | 'duration' | 'time' | 'state' | 'series' | 'censored'
  /** Two names are a date and a time of day. */
  readonly columns: readonly string[]
  /** The unit or format in words; empty if the cells leave no doubt. */
  readonly as: string
}

export interface IncidentList {
  readonly format: 'CSV' | 'JSON' | 'log' | 'Nagios log' | 'Prometheus range query'
  /** A file with a row for each incident, or with the states of things over time. */
  readonly kind: 'incidents' | 'states'
  /** The rows that the filters leave. JSON and logs become tables too. */
  readonly table: CsvTable
  /** In the order of the rows; in a log, by series and then by time. */
  readonly incidents: readonly Incident[]
  /** The rows of planned maintenance, which are not among the incidents. */
  readonly planned?: readonly Incident[]
  /** Whether times have dates. */
  readonly dated: boolean
  /** Whether starts are dates without a time of day. */
  readonly wholeDays: boolean
  /** The zone in which times without one were read. */
  readonly zone: TimeZone
  /** Whether any time had no zone of its own. */
  readonly hasLocalTimes: boolean
  /** From the first to the last record of a log; null for a list of incidents. */
  readonly recorded: TimeSpan | null
  /** From the first to the last start of all rows, if some are not incidents: filters left them out, or they have no length. */
  readonly unfiltered?: TimeSpan & {
    /** The last of those starts that cannot be an announcement. */
    readonly lastPast: number
  }
  /** Empty for a list of incidents. */
  readonly series: readonly Series[]
  readonly uses: readonly ColumnUse[]
  /** Names of the columns that have values and no effect on the incidents. Labels are among them. */
  readonly unused: readonly string[]
  /** Indices of the columns that describe an incident; null where none was found. */
  readonly labels: { readonly [role in 'group' | 'title' | 'severity']: number | null }
  /** The column that names the host or service of an incident, if there is one. */
  readonly partColumn?: number
  /** Sentences about what was assumed or left out. They contain text of the file. */
  readonly notes: readonly string[]
}

/** What a reader of rows finds. */
export type ReadRows = Omit<IncidentList, 'format' | 'labels' | 'notes' | 'unused'>

/** The rows with one of these values. Case does not matter, and `*` stands for any text. */
export interface RowMatch {
  readonly column: string
  readonly values: readonly string[]
}

/** Keeps or drops the rows that match. */
export interface RowFilter extends RowMatch {
  readonly keep: boolean
}

/** Each option replaces a guess. */
export interface IncidentOptions {
  /** The name of a column, or `Date+Time`. */
  readonly startColumn?: string
  readonly endColumn?: string
  readonly durationColumn?: string
  readonly stateColumn?: string
  /** The column that groups incidents, or that tells the series of a log apart. */
  readonly by?: string
  /** Columns that are left out after the filters. */
  readonly ignore?: readonly string[]
  /** The states that mean down. */
  readonly down?: readonly string[]
  /** Microseconds in one of a duration that is a number, or the meaning of `0:42`. */
  readonly unit?: number | 'h:mm' | 'm:ss'
  /** The same for starts and ends. Spreadsheets count days from the end of 1899. */
  readonly timeUnit?: number | 'spreadsheet'
  readonly dateOrder?: 'd/m/y' | 'm/d/y' | 'y/m/d'
  readonly decimal?: 'decimal-point' | 'decimal-comma'
  /** The zone of times that have none. Default: one in the name of the column, or UTC. */
  readonly zone?: TimeZone
  /** Looks up an IANA name. The rules of zones come from the caller, because they differ between machines. */
  readonly zoneNamed?: (name: string) => TimeZone | null
  readonly filters?: readonly RowFilter[]
  /** A row that matches any of these is planned maintenance. */
  readonly planned?: readonly RowMatch[]
  /** A row that matches is a partial outage. Of several matches, the largest share counts. */
  readonly partial?: readonly (RowMatch & { readonly share: number })[]
  /** Leaves out rows that are not incidents, instead of refusing the file. */
  readonly skipInvalid?: boolean
  /** Leaves out incidents without an end. */
  readonly skipOpen?: boolean
}
