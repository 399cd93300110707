version: 1
name: One region or two
question: Is a second region worth it, and how much of its gain does the failover take back?
description: The same shop in one region, and in two with three kinds of failover.
horizon: 10y
seed: one-region-or-two
trials: 200

regions:
  east: { mtbf: 2y, mttr: 3h }
  west: { mtbf: 2y, mttr: 3h }

nodes:
  web-east: { count: 3, in: east, mtbf: 60d, mttr: 20m }
  db-east: { in: east, mtbf: 1y, mttr: 30m }
  web-west: { count: 3, in: west, mtbf: 60d, mttr: 20m }
  db-west: { in: west, mtbf: 1y, mttr: 30m }
  auth: { count: 2, in: east, mtbf: 60d, mttr: 20m }

services:
  by-dns:
    of: [east, west]
    # Four minutes to promote the database, and one until clients have the new address.
    standby: { heartbeat: 30s, detector: { missed: 3 }, promotion: 5m }
  by-hand:
    of: [east, west]
    standby: { heartbeat: 30s, detector: { missed: 3 }, promotion: 20m..1h }
  active-active: { of: [east, west], needs: any }
  login-in-east: { of: [east, west], needs: any, depends-on: login }

  east: { on: web-east, needs: 2, depends-on: orders-east }
  west: { on: web-west, needs: 2, depends-on: orders-west }
  orders-east: { on: db-east }
  orders-west: { on: db-west }
  login: { on: auth }

expect:
  - availability(by-dns) >= 99.995%
  - availability(by-hand) < 99.995%
  - availability(active-active) >= 99.999%
  - availability(login-in-east) < 99.99%
  - availability(east) < 99.99%
