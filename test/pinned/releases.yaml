version: 1
name: Releases that spend the budget
question: Do fewer releases save the error budget, or does a canary?
description: Three ways to release the same shop, with a monthly maintenance window.
horizon: 1y
seed: releases
trials: 300

nodes:
  web: { count: 4, mtbf: 3/y, mttr: 10m }

services:
  hourly: { on: web, needs: 2 }
  daily: { on: web, needs: 2 }
  canary: { on: web, needs: 2 }

faults:
  hourly-release:
    at: 9h
    every: 1h
    hours: Mon-Fri 09:00-17:00
    probability: 2%
    errors: { service: hourly, share: 25% }
    repair: { detect: 5m..25m, repair: 10m }
  # A daily release holds eight times the changes. Here it is bad only four times as often.
  daily-release:
    at: 9h
    every: 1d
    hours: Mon-Fri 09:00-17:00
    probability: 8%
    errors: { service: daily, share: 25% }
    repair: { detect: 5m..25m, repair: 10m }
  # A canary gets a fifth of the requests, and its errors take longer to notice.
  canary-release:
    at: 9h
    every: 1h
    hours: Mon-Fri 09:00-17:00
    probability: 2%
    errors: { service: canary, share: 5% }
    repair: { detect: 10m..40m, repair: 10m }
  upgrade: { at: 10d2h, every: 30d, for: 20m, crash: web, planned: true }

expect:
  - availability(canary, unplanned) >= 99.98%
