version: 1
name: Three copies or 17 of 20
question: Is an erasure code of 17 of 20 as durable as three copies?
description: Two rooms of 120 disks. In one of them, a loss of power destroys some disks every second year.
horizon: 20y
seed: three-copies-or-17-of-20
trials: 60

nodes:
  calm: { count: 120, mtbf: 70y, mttr: 6d, effect: erase }
  exposed: { count: 120, mtbf: 70y, mttr: 6d, effect: erase }

faults:
  power-loss: { mtbf: 2y, for: 6d, erase: exposed, hits: 5% }

services:
  copies: { on: exposed, shards: 1200, replicas: 3, placement: fixed }
  coded: { on: exposed, shards: 1200, replicas: 20, needs: 17, placement: fixed }
  scattered: { on: exposed, shards: 1200, replicas: 3 }
  calm-copies: { on: calm, shards: 1200, replicas: 3, placement: fixed }
  calm-coded: { on: calm, shards: 1200, replicas: 20, needs: 17, placement: fixed }

expect:
  - durability(copies) >= 99%
  - durability(coded) <= 97.5%
  - durability(scattered) <= 97.5%
  - durability(calm-copies) >= 99.5%
  - durability(calm-coded) >= 99.5%
