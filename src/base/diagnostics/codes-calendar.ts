import { type CodePage, errorPage, warningPage } from './page.js'

const fault = (keys: string): string => `faults:\n  patch: { ${keys}, crash: web }`
const shop = 'services: { shop: { on: web } }'
const planned = `${shop}\n${fault('at: 2h, every: 1d, for: 5m, planned: true')}`
const restart = (every: string): string =>
  `${shop}\noperations:\n  patch: { every: ${every}, service: shop, restart: { down: 1h } }`

/** S24x: times that contradict each other, or that no trial could follow. */
export const calendarErrorPages: readonly CodePage[] = [
  errorPage(
    'S244',
    'a time outside its hours',
    'A fault or an operation may begin only within its `hours`. Times under `at` count from Monday 00:00 UTC, or from the start date. With `every`, times outside the hours are skipped, and at least one must be inside.',
    fault('at: 2h, every: 1d, hours: Mon-Fri 09:00-17:00, for: 5m'),
    fault('at: 10h, every: 1d, hours: Mon-Fri 09:00-17:00, for: 5m'),
  ),
  errorPage(
    'S245',
    'a fault that is too long for its period',
    'With `at`, `every` counts from start to start, so a fault of that length would never end. Without `at` it counts from the end of one fault to the next. With `mtbf`, the `hours` must leave room for that many faults.',
    fault('at: 2h, every: 1d, for: 2d'),
    fault('at: 2h, every: 1d, for: 2h'),
  ),
  errorPage(
    'S246',
    'too many occurrences',
    'All faults and operations with a fixed period together may occur a million times in a trial. More trials of a shorter horizon cover the same time.',
    fault('at: 0s, every: 1s, for: 1ms'),
    fault('at: 0s, every: 1h, for: 1ms'),
  ),
  errorPage(
    'S247',
    'a period that is not fixed',
    'The period of an operation, or of a fault with `at`, is a fixed time. A fault without `at` may have any distribution under `every` or `mtbf`.',
    fault('at: 2h, every: 6d..8d, for: 5m'),
    fault('at: 2h, every: 7d, for: 5m'),
  ),
  errorPage(
    'S248',
    'a metric that cannot leave out maintenance',
    'The word `unplanned` removes the downtime of faults and operations with `planned: true` from a metric. It applies to the time in which a service is down. Requests, nodes and domains count all failures.',
    `${planned}\nexpect:\n  - availability(web, unplanned) >= 99%`,
    `${planned}\nexpect:\n  - availability(shop, unplanned) >= 99%`,
  ),
]

/** S34x: schedules that probably do not give what was meant. */
export const calendarWarningPages: readonly CodePage[] = [
  warningPage(
    'S340',
    'doubt',
    'an operation that takes longer than its period',
    'A rolling restart or a drain of nodes that is due during the last one waits for it. If every round is too long, one follows the other without a pause. The figures then have fewer rounds than the file states.',
    restart('30m'),
    restart('7d'),
  ),
  warningPage(
    'S341',
    'doubt',
    'a horizon that does not fit a period',
    'A run measures what happens within the horizon, and scales it to a year. A weekly window occurs twice in eight days, which would be 91 times a year. `nines solve` gives the long run for any horizon.',
    `horizon: 8d\n${fault('at: 2h, every: 7d, for: 5m')}`,
    `horizon: 14d\n${fault('at: 2h, every: 7d, for: 5m')}`,
  ),
  warningPage(
    'S342',
    'remark',
    'nothing is planned',
    'A target with `unplanned` leaves out the downtime of faults and operations with `planned: true`. Without any, it counts all downtime.',
    `${shop}\n${fault('at: 2h, every: 1d, for: 5m')}\nexpect:\n  - availability(shop, unplanned) >= 99%`,
    `${planned}\nexpect:\n  - availability(shop, unplanned) >= 99%`,
  ),
  warningPage(
    'S344',
    'remark',
    'a weekday with a period that is not whole weeks',
    'A weekday under `at` gives only the first time, and `every` counts from there. Thirty days are four weeks and two days, so a patch that begins on a Sunday comes next on a Tuesday. For a monthly window on one weekday, write `4w`.',
    fault('at: Sun 02:00, every: 30d, for: 5m'),
    fault('at: Sun 02:00, every: 4w, for: 5m'),
  ),
]
