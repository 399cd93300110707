version: 1
name: Targets on the data of protocols that have no block for it
horizon: 1m
trials: 4
nodes: { log: { count: 3 }, cache: { count: 2 }, db: { count: 2 }, other: { count: 3 } }
services:
  log: { on: log, protocol: { raft: { election-timeout: 1s..2s, heartbeat: 250ms } } }
  cache: { on: cache, protocol: { redis-sentinel: { sentinels: other, down-after: 5s } } }
  db: { on: db, protocol: { patroni: { store: other } } }
workload:
  writers: { to: log, arrivals: 2/s }
  visitors: { to: cache, arrivals: 2/s, reads: 50% }
faults:
  lost: { at: 15s, for: 10s, crash-leader: log }
expect:
  - lost-writes(log) <= 0
  - lost-writes(cache) <= 0
  - lost-writes(db) <= 0
