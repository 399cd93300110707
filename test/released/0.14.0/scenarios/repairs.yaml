version: 1
name: One crew, few spares and a warning
horizon: 180d
trials: 4
crews: { day: { count: 1, hours: Mon-Fri 09:00-17:00 } }
nodes:
  disk: { count: 3, mtbf: 30d, mttr: 4h, crew: day, spares: { count: 1, restock: 5d } }
  db: { count: 2, mtbf: 20d, mttr: 1h, warning: { share: 50%, lead: 5m } }
services:
  blocks: { on: disk, needs: 2 }
  store: { on: db, depends-on: blocks, standby: { promotion: 30s, fails: 10%, manual: 20m } }
expect:
  - availability(store) >= 90%
  - first-outage(store) >= 1h
