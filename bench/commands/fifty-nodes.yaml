version: 1
name: Fifty nodes that watch each other
seed: fifty
horizon: 1y
trials: 1
start: steady
network:
  default: { latency: { lognormal: { median: 500us, p99: 3ms } } }
nodes:
  n: { count: 50, mtbf: 60d, mttr: 10m }
detectors:
  members: { on: n, heartbeat: 1s, missed: 5 }
