# yaml-language-server: $schema=../scenario.schema.json
# Two active regions lose no write, because each write waits for both. Their database still has one primary.
#
# The disasters, times and prices are assumptions.
version: 1
name: Four ways to survive the loss of a region
question: "What is the cheapest way to an RTO of 2 hours and an RPO of 30 minutes: a backup, a pilot light or more?"
description: Once in two years a region loses all its data. A new stack stands after 8 hours.
seed: disaster-recovery
horizon: 20y
trials: 100

regions:
  east: { mtbf: 2y, mttr: { constant: 8h }, effect: erase }
  west: { mtbf: 2y, mttr: { constant: 8h }, effect: erase }

nodes:
  main: { in: east }
  spare: { in: west }

services:
  site:
    on: [main, spare]
    standby: { detector: { timeout: 1m }, manual: 30m, promotion: 1h }
    replication: { every: 15m, lag: 1m, writes: 5/s }

costs: { per-month: 6000 }

variants:
  backup:
    costs.per-month: 5200
    services.site: { on: main, backup: { every: 1d, restore: 4h, writes: 5/s } }
  pilot-light: {}
  warm-standby:
    costs.per-month: 7500
    services.site.standby: { detector: { timeout: 1m }, promotion: 10m }
    services.site.replication: { lag: 1s, writes: 5/s }
  two-active:
    costs.per-month: 10000
    services.site.standby: { detector: { timeout: 10s }, promotion: 20s }
    services.site.replication: { acks: 2, fall-back: 10s, lag: 40ms, writes: 5/s }

expect:
  - outage-length(site, p90) <= 2h
  - data-loss(site, p90) <= 30m
