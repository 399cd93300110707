# yaml-language-server: $schema=../scenario.schema.json
#   nines compare third-zone-cost --by cost
#
# Two zones pay for traffic between zones, and the zone with two of the three databases still takes the shop down.
# The answer depends on the price of an outage: try `--vary costs.per-outage-hour=500`.
#
# Failure rates and prices are assumptions.
version: 1
name: One, two or three zones by cost
question: Does a third zone pay for the traffic that it adds?
description: The same nine machines in one, two and three zones, with prices for machines, traffic and downtime.
seed: third-zone
horizon: 5y
trials: 300
start: steady

zones:
  a: &zone { mtbf: 1.5y, mttr: 1h..6h }
  b: *zone
  c: *zone

nodes:
  web: { count: 6, in: [a, b, c], mtbf: 120d, mttr: 20m }
  db: { count: 3, in: [a, b, c], mtbf: 1y, mttr: 1h }

services:
  orders: { on: db, needs: majority }
  shop: { on: web, needs: 3, depends-on: [orders] }

costs:
  currency: EUR
  per-node-month: { web: 70, db: 250 }
  per-gigabyte: 0.02
  transfers:
    - { from: web, to: db, gigabytes: 12000 }
    - { from: db, to: db, gigabytes: 3000, each: true }
  per-outage-hour: { shop: 5000 }

variants:
  one-zone: { nodes.*.in: a }
  two-zones: { nodes.*.in: [a, b] }
  three-zones: {}

expect:
  - availability(shop) >= 99.99%
