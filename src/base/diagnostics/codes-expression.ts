import { errorPage as page } from './page.js'

/** E1xx: errors in expressions. The examples are expressions for `nines calc`. */
export const expressionPages = [
  page(
    'E101',
    'a syntax error in an expression',
    'An expression has parts joined by `and` (all are needed) and `or` (one is enough). A part is an availability (`99.95%`, `4 nines`, `4.38h/y`), `mtbf 60d mttr 10m`, `2 of 3 (…)`, `failover(…, …)`, a name, or an expression in parentheses. `and` binds closer than `or`.',
    '99.9% 99.95%',
    '99.9% and 99.95%',
  ),
  page(
    'E102',
    'parentheses do not match',
    'Every opening parenthesis needs a closing one.',
    '(99% or 99%',
    '(99% or 99%)',
  ),
  page(
    'E103',
    'a number that cannot be read',
    'Availabilities are percentages or shares with a decimal point. Durations need a unit: us, ms, s, m (minute), h, d, w or y.',
    'mtbf 60d mttr 10',
    'mtbf 60d mttr 10m',
  ),
  page(
    'E104',
    'an undefined name',
    'A part is named where it is first used, `db: 99.95%`. After that the name alone refers to the same part. It is one part that fails once, however often it is used.',
    '(99% and db) or (99% and db: 99.95%)',
    '(99% and db: 99.95%) or (99% and db)',
  ),
  page(
    'E105',
    'a name with two definitions',
    'A name refers to the same part everywhere. Two equal parts that fail independently need two names, or none.',
    'db: 99.95% or db: 99.9%',
    'db-1: 99.95% or db-2: 99.9%',
  ),
  page(
    'E106',
    'k of n with k greater than n',
    '`2 of 3 (99.9%)` is up when two of three equal and independent parts are. `2 of (99.9%, 99.95%, 99%)` is up when two of the listed ones are.',
    '4 of 3 (99.9%)',
    '3 of 4 (99.9%)',
  ),
  page(
    'E107',
    'copies that are all the same part',
    'A named part is a single part even inside `2 of 3 (…)`: the copies share it, like three servers on one power supply. If every part in the parentheses has a name, all copies are the same. Name the group instead.',
    '2 of 3 (web: 99.9%)',
    'web: 2 of 3 (99.9%)',
  ),
  page(
    'E108',
    'an expression beyond the limits',
    'The limits are 200 levels of nesting (400 through names), a million characters, 10,000 copies, and lists of 200. Copies that share parts are expanded to at most 10,000 parts. Name a part that is used often.',
    '1 of 20000 (99%)',
    '1 of 2 (99%)',
  ),
  page(
    'E109',
    'an unknown rate of failovers',
    'A failover that takes time costs that time whenever the primary fails. An availability does not determine the rate: 99.9% can be one failure a year or one an hour. Write the primary as `mtbf … mttr …`, or add `every 30d`.',
    'failover(99.9%, 99.9%, takes 30s)',
    'failover(99.9%, 99.9%, takes 30s, every 30d)',
  ),
  page(
    'E110',
    '`?` stands for two kinds of values',
    'Every `?` in an expression stands for the same value, which is solved for `--target`: an availability, a mean up time, a mean outage or the time of a failover.',
    'mtbf ? mttr 10m and ?',
    'mtbf ? mttr 10m and mtbf ? mttr 5m',
  ),
]
