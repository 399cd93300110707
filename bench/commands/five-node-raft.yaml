version: 1
name: Five-node Raft
seed: raft
horizon: 1y
trials: 1000
start: steady
network:
  default: { latency: { lognormal: { median: 500us, p99: 3ms } } }
nodes:
  n: { count: 5, mtbf: 30d, mttr: 10m, disk: { sync: 2ms } }
services:
  raft: { on: n, protocol: { raft: { election-timeout: 1s..2s, heartbeat: 100ms } } }
