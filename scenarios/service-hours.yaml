# yaml-language-server: $schema=../scenario.schema.json
# The SLO counts only working hours, so the patch on Sunday night is free. But a month has only 257 of these hours, and
# a server that fails at night is still down when the day begins: its whole repair falls into them.
#
# All figures are assumptions.
version: 1
name: An SLO for working hours
question: Does a system for the office meet 99.5% of its working hours, with a patch at night and repairs only by day?
description: One server. Users and administrators both work from Monday to Friday.
seed: service-hours
horizon: 52w
trials: 200

crews:
  admins: { hours: Mon-Fri 07:00-19:00 }

nodes:
  server: { mtbf: 90d, mttr: 2h, crew: admins }

services:
  records: { on: server, hours: Mon-Fri 07:00-19:00 }

faults:
  patch: { at: Sun 02:00, every: 1w, for: 1h, crash: server }
  bad-change: { mtbf: 60d, hours: Mon-Fri 09:00-17:00, for: 30m, errors: { service: records, share: 100% } }

expect:
  - availability(records) >= 99.5%
