# yaml-language-server: $schema=../scenario.schema.json
# Failure rates and prices are assumptions. `nines compare cheapest-way --what-matters` shows which of the
# uncertain ones is worth measuring.
version: 1
name: The cheapest way to 99.95%
question: What is the cheapest way to 99.95%?
description: A shop that needs both of its web servers and its only database, and five ways to improve it.
seed: cheapest-way
horizon: 1y
trials: 200
start: steady

nodes:
  web: { count: 3, mtbf: { uncertain: 60d..180d }, mttr: { uncertain: 1h..3h } }
  db: { count: 2, mtbf: { uncertain: 150d..210d }, mttr: { uncertain: 3h..5h } }

services:
  orders: { on: db, standby: { heartbeat: 1s, detector: { timeout: 10s }, promotion: 2m } }
  shop: { on: web, needs: 2, depends-on: [orders] }

costs:
  currency: EUR
  per-node-month: { web: 70, db: 250 }
  per-incident: 40

variants:
  today: { nodes.web.count: 2, nodes.db.count: 1, services.orders.standby: null }
  spare: { nodes.db.count: 1, services.orders.standby: null }
  standby: { nodes.web.count: 2 }
  spare-and-standby: {}
  spare-and-quorum: { nodes.db.count: 3, services.orders.needs: majority }
  on-call:
    nodes: { web: { count: 2, mttr: 20m }, db: { count: 1, mttr: 45m } }
    services.orders.standby: null
    costs.per-month: 1500

expect:
  - availability(shop) >= 99.95%
