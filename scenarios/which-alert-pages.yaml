# yaml-language-server: $schema=../scenario.schema.json
# A rule on any errors pages soonest, but also for blips that are over before the person wakes. The rule on 5% never
# pages for the bug that fails 2% of the requests, which then lasts until another outage pages.
#
# The rules are in shop-alerts.rules. All rates and times of faults are assumptions.
version: 1
name: Which alert rule pages in time
question: "Which alert rule pages in time: any errors, 5% for five minutes, or a burn rate?"
description: A shop whose repairs begin with a page, and three rules that could send it.
seed: which-alert-pages
horizon: 1y
trials: 40

services:
  shop: {}

detectors:
  pager:
    service: shop
    prometheus: { rules: shop-alerts.rules, page: BurnRate, scrape_interval: 30s }
    min-outage: 1m

faults:
  outage:
    mtbf: 2/y
    errors: { service: shop, share: 100% }
    repair: { detect: pager, repair: 30m }
  bad-release:
    mtbf: 8/y
    errors: { service: shop, share: 25% }
    repair: { detect: pager, repair: 15m }
  quiet-bug:
    mtbf: 4/y
    errors: { service: shop, share: 2% }
    repair: { detect: pager, repair: 2h }
  blip: { mtbf: 100/y, for: 20s, errors: { service: shop, share: 10% } }

variants:
  burn-rate: {}
  any-errors: { detectors.pager.prometheus.page: OverBudget }
  five-percent: { detectors.pager.prometheus.page: FivePercent }

expect:
  - availability(shop) >= 99.95%
  - detection(pager, p90) <= 1h
  - false-suspicions(pager) <= 12
