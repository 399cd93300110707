version: 1
name: Fell back a minute before the crash
question: Semi-synchronous replication fell back a minute before the crash. What is lost?
description: |
  The link from the primary to its replica fails. Seventy seconds later the primary crashes, and stays down for five
  minutes. Three pairs on the same machines take 40 writes a second.
seed: fell-back
horizon: 10m
trials: 20

nodes:
  db: { count: 2 }

services:
  falls-back:
    on: db
    standby: { detector: { timeout: 2m }, promotion: 20s }
    replication: { writes: 40/s, acks: 2, fall-back: 10s }
  refuses-stale:
    on: db
    standby: { detector: { timeout: 2m }, promotion: 20s, stale: refuse }
    replication: { writes: 40/s, acks: 2, fall-back: 10s }
  synchronous:
    on: db
    standby: { detector: { timeout: 2m }, promotion: 20s }
    replication: { writes: 40/s, acks: 2 }

faults:
  link: { at: 1m, for: 2m, one-way: { from: db-1, to: db-2 } }
  crash: { at: 130s, for: 5m, crash: db-1 }

expect:
  - data-loss(falls-back, max) >= 59s
  - lost-writes(refuses-stale) <= 0
  - lost-writes(synchronous) <= 0
