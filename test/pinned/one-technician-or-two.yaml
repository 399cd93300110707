version: 1
name: One technician or two, and the night
question: "What helps more: a second technician, or one who also comes at night?"
description: The same twelve servers with three ways to staff their repairs.
seed: technicians
horizon: 1y
trials: 600
start: steady

crews:
  one-by-day: { count: 1, hours: Mon-Fri 09:00-17:00 }
  two-by-day: { count: 2, hours: Mon-Fri 09:00-17:00 }
  on-call: { count: 1, response: 30m..90m }

nodes:
  east: { count: 12, mtbf: 180d, mttr: 3h, crew: one-by-day }
  west: { count: 12, mtbf: 180d, mttr: 3h, crew: two-by-day }
  north: { count: 12, mtbf: 180d, mttr: 3h, crew: on-call }

services:
  one-technician: { on: east, needs: 11 }
  two-technicians: { on: west, needs: 11 }
  one-on-call: { on: north, needs: 11 }

expect:
  - availability(one-technician) < 99.9%
  - availability(two-technicians) < 99.9%
  - availability(one-on-call) >= 99.98%
