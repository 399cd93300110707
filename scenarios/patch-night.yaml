# yaml-language-server: $schema=../scenario.schema.json
# Nobody fails over during a planned patch, so without a switchover the database is down while its primary restarts.
# With a `hand-over`, the standby is patched first and catches up. Then the primary hands over, and is patched in turn.
#
# All figures are assumptions.
version: 1
name: Patch night of a database pair
question: How much downtime does a switchover take out of patch night?
description: A primary and a standby that a person fails over. Each is down for 20 minutes of patches every four weeks.
seed: patch-night
horizon: 52w
trials: 20

nodes:
  sql: { count: 2, mtbf: 180d, mttr: 2h }

services:
  db:
    on: sql
    standby: { manual: { constant: 30m }, resync: 10m, hand-over: 20s, clients-learn: 30s }

operations:
  patch: { at: Sun 02:00, every: 4w, service: db, restart: { down: 20m } }

variants:
  restart-in-place: { services.db.standby.hand-over: null }
  switchover: {}

expect:
  - availability(db) >= 99.97%
