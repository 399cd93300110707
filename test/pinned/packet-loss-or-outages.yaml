version: 1
name: Packet loss, zone outages, router reloads
question: "What costs a Raft cluster more: lost packets, zone outages or router reloads? Does a longer timeout help?"
description: |
  Five years of Raft over three zones with etcd's timing, and with an election timeout ten times as long, on lines that lose
  one message in five. Zones lose power, routers reload, machines crash. False suspicions are a separate cause.
seed: etcd
horizon: 5y
trials: 5

zones:
  a:
    failures:
      power: { mtbf: 1.5y, mttr: 1h..6h }
      router: { mtbf: 30d, mttr: 2m, effect: network }
  b:
    failures:
      power: { mtbf: 1.5y, mttr: 1h..6h }
      router: { mtbf: 30d, mttr: 2m, effect: network }
  c:
    failures:
      power: { mtbf: 1.5y, mttr: 1h..6h }
      router: { mtbf: 30d, mttr: 2m, effect: network }

network:
  within-zone: { latency: { lognormal: { median: 250us, p99: 2ms } } }
  between-zones: { latency: { lognormal: { median: 1.2ms, p99: 6ms } }, loss: 20% }

nodes:
  etcd:
    count: 5
    spread: zones
    mtbf: 657d
    mttr: { empirical: { csv: ../../scenarios/lanl-system-18-repairs.csv, column: down_min, unit: m } }
    disk: { sync: 2ms }

services:
  timeout-1s:
    on: etcd
    protocol: { raft: { election-timeout: 1s..2s, heartbeat: 100ms, redraw: each-election } }
  timeout-10s:
    on: etcd
    protocol: { raft: { election-timeout: 10s..20s, heartbeat: 100ms, redraw: each-election } }

expect:
  - failover(timeout-1s, p90) <= 1.9s
  - failover(timeout-10s, p90) >= 10s
  - downtime(timeout-10s) >= 2m
