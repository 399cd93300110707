import { type CodePage, type Example, errorPage } from './page.js'

const withRule = (keys: string): Example => ({
  text: `nodes:
  web: { count: 2, mtbf: 30d, mttr: 1h }
services:
  shop: { on: web }
detectors:
  pager: { service: shop, prometheus: { rules: alerts.yaml } }
`,
  files: { 'alerts.yaml': `groups:\n  - name: shop\n    rules:\n      - { alert: Down, ${keys} }\n` },
})

/** R478 and S13x: series and rule files of Prometheus, and OpenSLO files. */
export const prometheusPages: readonly CodePage[] = [
  errorPage(
    'R478',
    'too many samples',
    '`nines trace --format openmetrics` writes at most a million samples, which are about 70 MB. Shorten the time with `--from` and `--to`, lengthen `--step`, or choose one `--service`. The series of a pager keep its `scrape_interval`, whatever the step.',
  ),
  errorPage(
    'S131',
    'an invalid rule file',
    'A rule file of Prometheus has a list `groups`, each with a list `rules`. A rule has `expr`, and either `alert` or `record`. The groups may also be the `spec` of a `PrometheusRule` resource, among other YAML documents. Durations are whole numbers with units, such as `1h30m`.',
    withRule('expr: up == 0, for: 1.5m'),
    withRule('expr: up == 0, for: 90s'),
  ),
  errorPage(
    'S132',
    'invalid PromQL',
    'The expression of a rule has a syntax error, or an argument of the wrong type. For example, `rate(requests_total)` lacks a range such as `[5m]`. Prometheus refuses the whole file in this case, so none of its alerts would fire. `promtool check rules` finds the same mistakes.',
    withRule('expr: avg_over_time(up) < 1'),
    withRule('expr: "avg_over_time(up[5m]) < 1"'),
  ),
  errorPage(
    'S133',
    'an OpenSLO file that gives no alerts',
    '`nines calc alert` reads SLOs of the versions `openslo/v1` and `openslo/v1alpha`. Each needs a name, an objective with a target, and a window of more than 3 days. `1m` is a minute and `1M` a month; `--window` replaces the window. Rules of Prometheus also need queries in PromQL; `--total` and `--failed` replace the queries.',
  ),
]
