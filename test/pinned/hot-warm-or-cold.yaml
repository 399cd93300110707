version: 1
name: Hot, warm or cold standby
question: Should the standby of a database be hot, warm or cold?
description: |
  Three pairs of equal machines. A cold standby does not fail while it waits, but it starts slowly and its failover
  fails more often.
seed: hot-warm-or-cold
horizon: 10y
trials: 200

crews:
  on-call: { count: 3, response: 15m }

nodes:
  hot: &pair { count: 2, mtbf: 294d, mttr: 8h }
  warm: *pair
  cold: *pair

services:
  hot-pair:
    on: hot
    standby: { dormancy: 100%, promotion: 30s, fails: 2%, manual: 30m, crew: on-call }
  warm-pair:
    on: warm
    standby: { dormancy: 30%, promotion: 3m, fails: 5%, manual: 30m, crew: on-call }
  cold-pair:
    on: cold
    standby: { dormancy: 0%, promotion: 15m, fails: 10%, manual: 30m, crew: on-call }

expect:
  - availability(hot-pair) >= 99.999%
  - downtime(warm-pair) <= 12m
  - downtime(cold-pair) >= 20m
