import { type Command, Option } from 'commander'
import { listed } from '../study-options.js'

/** The options of `addIncidentOptions` as written on the command line. */
export interface IncidentFlags {
  readonly startColumn?: string
  readonly endColumn?: string
  readonly durationColumn?: string
  readonly stateColumn?: string
  readonly by?: string
  readonly ignore?: readonly string[]
  readonly down?: string
  readonly unit?: string
  readonly timeUnit?: string
  readonly dateOrder?: 'dmy' | 'mdy' | 'ymd'
  readonly decimal?: 'point' | 'comma'
  readonly zone?: string
  readonly only?: readonly string[]
  readonly except?: readonly string[]
  /** Only `calc history` has it. */
  readonly planned?: readonly string[]
  readonly partial?: readonly string[]
  readonly skipInvalid?: boolean
  readonly skipOpen?: boolean
  readonly from?: string
  readonly to?: string
}

/** Adds the options of the commands that read a list of incidents. */
export function addIncidentOptions(command: Command): Command {
  return command
    .option('--from <time>', 'start of the period, e.g. 2025-01-01')
    .option('--to <time>', 'end of the period, not included, e.g. 2025-02-01')
    .option('--zone <zone>', 'time zone of months, and of times without one: Europe/Berlin, +02:00 (default: UTC)')
    .option('--only <column=values>', 'keep only these rows, e.g. "impact=major,critical"; * is any text', listed)
    .option('--except <column=values>', 'leave out these rows', listed)
    .option('--by <column>', 'the column with the cause, service or host')
    .option('--ignore <columns>', 'leave out these columns', listed)
    .option('--start-column <name>', 'the column with starts; two columns are Date+Time')
    .option('--end-column <name>', 'the column with ends')
    .option('--duration-column <name>', 'the column with durations')
    .option('--state-column <name>', 'the column of a log with up and down')
    .option('--down <states>', 'the states that mean down, e.g. 0, "red,orange" or 5*')
    .option('--unit <unit>', 'unit of durations: ms, s, m, h, d, h:mm or m:ss')
    .option('--time-unit <unit>', 'unit of starts and ends that are numbers, or spreadsheet')
    .addOption(new Option('--date-order <order>', 'the meaning of 03/04/2025').choices(['dmy', 'mdy', 'ymd']))
    .addOption(new Option('--decimal <mark>', 'the meaning of 1.234').choices(['point', 'comma']))
    .option('--skip-invalid', 'leave out rows that cannot be read')
    .option('--skip-open', 'leave out incidents without an end')
}
