import { operand, shellCommand } from '../../../base/diagnostics/index.js'

/**
 * A scenario to start from. Its only database misses the target, and a second one meets it. Its lines fit the editor of
 * the studio.
 */
const TEMPLATE = `# This shop misses its target. To see why, and what would help:
#   nines run FILE
version: 1
name: My first shop

# Each trial simulates one year of failures and repairs.
horizon: 1y

# mtbf is the mean time between failures, mttr the mean time
# to repair. A zone that fails takes its nodes with it.
zones:
  a:
    mtbf: 2y
    mttr: 1h
  b:
    mtbf: 2y
    mttr: 1h

nodes:
  web:
    count: 4
    spread: zones
    mtbf: 60d
    mttr: 10m
  db:
    count: 1
    spread: zones
    mtbf: 30d
    mttr: 4h

# A service is up while it has the nodes that it needs, and
# while the services that it depends on are up.
services:
  orders:
    on: db
    needs: any
  shop:
    on: web
    needs: 2
    depends-on: orders

# The target (SLO). nines run exits with 1 if it is missed.
expect:
  - availability(shop) >= 99.95%
`

/** The scenario to start from, for a file of this name. */
export const templateFor = (file: string): string => TEMPLATE.replace('FILE', () => shellCommand([operand(file)]))
