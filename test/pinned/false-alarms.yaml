version: 1
name: A monitor with many false alarms
question: Is a monitor that predicts nine crashes in ten worth its false alarms?
description: |
  Three equal pairs of a primary and a backup. A failover takes a minute, and a hand-over five seconds. One pair has no
  monitor, one a careful monitor, and one an eager monitor that finds more crashes and raises many false alarms.
seed: false-alarms
horizon: 1y

nodes:
  a: { count: 2, mtbf: 60d, mttr: 30m }
  b: { count: 2, mtbf: 60d, mttr: 30m, warning: { share: 60%, lead: 10m, false-every: 30d } }
  c: { count: 2, mtbf: 60d, mttr: 30m, warning: { share: 90%, lead: 10m, false-every: 2d } }

services:
  eager:
    on: c
    standby: { heartbeat: 2s, detector: { timeout: 30s }, promotion: 30s, hand-over: 5s }
  careful:
    on: b
    standby: { heartbeat: 2s, detector: { timeout: 30s }, promotion: 30s, hand-over: 5s }
  no-monitor:
    on: a
    standby: { heartbeat: 2s, detector: { timeout: 30s }, promotion: 30s }

expect:
  - downtime(eager) >= 12m
  - downtime(careful) <= 4m30s
  - downtime(no-monitor) >= 5m
