import { type CodePage, errorPage } from './page.js'

/** S136 to S145: lists of incidents that `nines calc` rejects. */
export const incidentPages: readonly CodePage[] = [
  errorPage(
    'S136',
    'a file that is not a list of incidents',
    'Incidents are read from CSV, from JSON, from a log of states and from the answer to a range query of Prometheus. Save a workbook as CSV first. The limits are 2 million rows and 400 MB. A row needs about 1 kB of memory; `NODE_OPTIONS=--max-old-space-size=4096` gives Node 4 GB.',
  ),
  errorPage(
    'S137',
    'a column of incidents is missing or not certain',
    'An incident needs a start, and an end or a duration. A log needs a time and a state, such as up or down. `calc history` gives a figure only from columns whose names leave no doubt, such as `start`, `Resolved at` and `Downtime (min)`. `had_downtime` may be a flag, and `valid_until` the end of something else. Name such columns with `--start-column`, `--end-column`, `--duration-column` or `--state-column`. A date and a time of day in two columns are `Date+Time`.',
  ),
  errorPage(
    'S138',
    'a row that is not an incident',
    'The row has a time that cannot be read, ends before it starts, or is closed without an end. Correct it, or leave such rows out with `--skip-invalid`. Their downtime is then missing from the answer. A row of planned maintenance needs an end. The row in the message is the line of a text file, or the place in a list of JSON.',
  ),
  errorPage(
    'S139',
    'an ambiguous time in a list of incidents',
    '`03/04/2025` may be in March or April, `0:42` may be minutes or seconds, and `1.234` may be more than a thousand. An unambiguous cell in the same column decides. Otherwise set `--date-order`, `--unit` or `--decimal`.',
  ),
  errorPage(
    'S140',
    'numbers without a unit in a list of incidents',
    'A duration of `42` may be seconds, minutes or hours. Put the unit into the name of the column, as in `Duration (min)`, or set `--unit`. For starts and ends the option is `--time-unit`.',
  ),
  errorPage(
    'S141',
    'a summary instead of a list of incidents',
    'The file has totals or percentages, but not the times of single outages. Months, repair times and overlaps cannot be calculated from it. Export the incidents or the log. `nines calc budget` takes a total of downtime.',
  ),
  errorPage(
    'S142',
    'an answer of Prometheus without up and down',
    'The file must be the answer of `/api/v1/query_range` to a query whose values are 1 for up and 0 for down, such as `up` or `probe_success`. A comparison with `bool` turns other series into such values: `sum(up) >= bool 2`.',
  ),
  errorPage(
    'S143',
    'no period for a list of incidents',
    'No row is left after `--only` and `--except`, or no time is left between `--from` and `--to`. A list without incidents needs both ends of its period. `--hours` needs dates with times of day, `--planned` needs rows, and some time must be left after both. A value of `--only`, `--except`, `--down` or `--censored` is also refused if no row has it and it looks like a misspelling of one that occurs.',
  ),
  errorPage(
    'S144',
    'a column that would change the answer',
    'The cells of a column allow two readings. It may tell the series of a log apart, say which rows are outages, count parts, or name a part that was repaired. Incidents without ends look like a log if they have a status such as `resolved`, or a severity such as 1. For a log, name the column with `--state-column` and the states that mean down with `--down`. The message has the option for each reading. `--ignore` leaves a column out.',
  ),
  errorPage(
    'S145',
    'an implausible result from a list of incidents',
    'The file can be read, but the result suggests a wrong reading. Rows with lengths and gaps between them all count as up, no row has a length, or the median repair takes over a year. For `calc fit` the limit is 90 days, unless the column is named like downtime or repairs. `--as life` reads lifetimes, and `--as repair` confirms long repairs. For `calc history`, `--end-column` or `--duration-column` confirms them.',
  ),
]
