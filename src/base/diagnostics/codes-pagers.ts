import { type CodePage, errorPage, notePage, warningPage } from './page.js'

const RATIO = 'rate(errors_total[5m]) / rate(requests_total[5m]) > 0.01'
const errors = (more = ''): string => `{ alert: Errors, expr: '${RATIO}'${more} }`

const shop = (rules: string, more = '', failure = ''): string =>
  [
    `nodes: { web: { count: 2${failure} } }`,
    'services: { shop: { on: web, needs: 1 } }',
    'detectors:',
    '  pager:',
    '    service: shop',
    '    prometheus:',
    ...(more === '' ? [] : [`      ${more}`]),
    '      rules:',
    ...rules.split('\n').map(rule => `        - ${rule}`),
  ].join('\n')

const DOWN = "{ alert: Down, expr: 'up == 0', for: 5m }"
const DISK = "{ alert: Disk, expr: 'disk_free_bytes < 1e9' }"
const PAGED = ', mtbf: 90d, repair: { detect: pager, repair: 1h }'

/** Problems with detectors that are made of alert rules. */
export const pagerPages: readonly CodePage[] = [
  errorPage(
    'S275',
    'a selector that names no series',
    '`errors`, `good`, `total` and `up` each take the name of a metric, with or without labels. The simulator makes up series that match them. `errors` and `good` must match a part of `total`, or be metrics of their own.',
    shop(errors(), "errors: 'rate(errors_total[5m])'"),
    shop(errors(), 'errors: errors_total'),
  ),
  errorPage(
    'S276',
    'no alert that pages',
    'An alert pages unless its severity is that of a ticket, such as `ticket`, `warning` or `info`. `page` chooses other alerts, by their names or labels. A detector takes at most 2,000 rules, whose groups are evaluated at most once a second.',
    shop(errors(', labels: { severity: warning }')),
    shop(errors(', labels: { severity: warning }'), 'page: { severity: warning }'),
  ),
  errorPage(
    'S277',
    'no alert that can be evaluated',
    'The simulator has counters of requests and errors, and `up` for each member. It takes their names from the first ratio of failed or successful requests in the rules, or from `errors`, `good`, `total` and `up`. An alert that reads other series is left out, and at least one must remain.',
    shop(DISK),
    shop(errors()),
  ),
  errorPage(
    'S278',
    'a repair that cannot wait for this',
    '`detect` takes a time, or the name of a detector with `prometheus`. A part whose repair waits for a page needs `mtbf`, because no up time follows from `availability` and an unknown repair time.',
    shop(DOWN, '', ', availability: 99.9%, repair: { detect: pager, repair: 1h }'),
    shop(DOWN, '', PAGED),
  ),
  warningPage(
    'S362',
    'doubt',
    'alerts that are left out',
    'An alert is left out if it reads series that are not simulated, uses a function that cannot be evaluated, has too few scrapes in a window, or fires while all is well. The other alerts page as usual. One that is left out can only add pages. So no target on false pages passes, and none fails on the time to a page, or on a service whose repairs wait for one. `page` names the alerts that count.',
    shop(`${errors()}\n${DISK}`),
    shop(`${errors()}\n${DISK}`, 'page: Errors'),
  ),
  warningPage(
    'S363',
    'remark',
    'a failure that never pages',
    'The repair waits for a page, and the failure alone sets off no rule. It lasts until something else pages, or to the end of the trial. A service that survives the loss of a member fails no request, so only a rule on `up` pages for the member.',
    shop(errors(), '', PAGED),
    shop(`${errors()}\n${DOWN}`, '', PAGED),
  ),
  warningPage(
    'R480',
    'doubt',
    'repairs that no page began',
    'A repair with `detect: NAME` waits for a page of that detector. These repairs still waited when their trials ended, and no rule was going to page. Their downtime grows with the horizon, so the long run is worse than the figures.',
    shop(errors(), '', PAGED),
    shop(DOWN, '', PAGED),
  ),
  notePage(
    'R481',
    'doubt',
    'the time until a page, in formulas',
    'Formulas evaluate the rules for each failure alone, and use the mean time until its page. Verdicts allow for any times of scrapes and evaluations, and for failures that follow each other closely. They assume that further errors never keep an alert from firing. `nines run` simulates every page.',
    shop(DOWN, '', PAGED),
    shop(DOWN, '', ', mtbf: 90d, repair: { detect: 6m, repair: 1h }'),
  ),
]
