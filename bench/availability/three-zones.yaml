# The job of bench/availability/three_zones.py and bench/availability/three-zones.cpp. Their parts age while others are down, too.
version: 1
name: Six servers in three zones
horizon: 1y
zones:
  a: { mtbf: 1y, mttr: 1h, aging: always }
  b: { mtbf: 1y, mttr: 1h, aging: always }
  c: { mtbf: 1y, mttr: 1h, aging: always }
nodes:
  web: { count: 6, spread: zones, mtbf: 30d, mttr: 20m, aging: always }
services:
  shop: { on: web, needs: 5 }
