version: 1
name: Correlated rack power
question: Do three machines give three times the nines when they share one power supply?
description: |
  Three replicas in one rack against three replicas in three racks. The machines are the same; only the power is
  shared.
seed: rack-power
horizon: 10y
start: steady

racks:
  r1: { mtbf: 1.5y, mttr: 1h..6h }
  r2: { mtbf: 1.5y, mttr: 1h..6h }
  r3: { mtbf: 1.5y, mttr: 1h..6h }

nodes:
  together: { count: 3, in: r1, mtbf: 657d, mttr: 1h }
  apart: { count: 3, spread: racks, mtbf: 657d, mttr: 1h }

services:
  one-rack: { on: together, needs: any }
  three-racks: { on: apart, needs: any }

expect:
  # The rack alone: 3.5 h / (1.5 y + 3.5 h) = 0.0266%.
  - availability(one-rack) >= 99.97%
  - availability(three-racks) >= 99.9999%
