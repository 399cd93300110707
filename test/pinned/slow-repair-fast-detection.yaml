version: 1
name: Slow repair against fast detection
question: Would faster paging help more, or a faster repair?
description: |
  The same failures with fast detection and slow repair, and with slow detection and fast repair. The phases of the downtime
  show which of them to shorten.
seed: detection
horizon: 10y
trials: 400
start: steady

nodes:
  watchful:
    mtbf: 294d
    repair:
      detect: { exponential: 30s }
      diagnose: { exponential: 20m }
      repair: { lognormal: { mean: 352m, cv: 2.5 } }
      restore: 5m
  handy:
    mtbf: 294d
    repair:
      detect: { exponential: 15m }
      diagnose: { exponential: 10m }
      repair: { lognormal: { mean: 30m, cv: 2.5 } }
      restore: 5m

services:
  fast-detection: { on: watchful }
  fast-repair: { on: handy }

expect:
  # 6 h 17 m of every 294 d: 0.0891%. Doubling the detection time would change the last digit only.
  - availability(fast-detection) >= 99.88%
  # One hour of every 294 d: 0.0142%.
  - availability(fast-repair) >= 99.98%
