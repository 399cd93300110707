version: 1
name: Web shop in three zones
question: Can a shop in three zones meet 99.95% in every single year, and what takes it down?
description: |
  Six web servers, of which five carry the load at peak, and three order databases, of which two make a majority, over three
  zones. The average year meets the target, and about one single year in four misses it.
seed: web-shop
horizon: 1y
start: steady

# A zone fails about once a year and takes everything inside down with it, most often for less than an hour.
zones:
  a: { mtbf: 1y, mttr: { lognormal: { median: 40m, p99: 6h } } }
  b: { mtbf: 1y, mttr: { lognormal: { median: 40m, p99: 6h } } }
  c: { mtbf: 1y, mttr: { lognormal: { median: 40m, p99: 6h } } }

nodes:
  web:
    count: 6
    spread: zones
    mtbf: 60d
    # Failures are noticed within about a minute. Most repairs are restarts, some take an hour.
    repair:
      detect: { exponential: 1m }
      repair: { lognormal: { median: 5m, p99: 1h } }
    boot: 90s
  db:
    count: 3
    spread: zones
    mtbf: 90d
    repair:
      detect: { exponential: 1m }
      diagnose: { exponential: 5m }
      repair: { exponential: 20m }
    boot: 2m

services:
  orders:
    on: db
    needs: majority
  shop:
    on: web
    needs: 5 of 6
    depends-on: [orders]

expect:
  - availability(shop) >= 99.95%
  - availability(orders) >= 99.99%
  # A month allows 22 minutes, a year 4 h 23 m: one long failure of a zone, or several short ones.
  - months-broken(shop) <= 20%
  - years-broken(shop) <= 35%
