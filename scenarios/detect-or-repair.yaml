# yaml-language-server: $schema=../scenario.schema.json
# Separate runs of 100 trials cannot tell these apart, because their intervals overlap. A comparison gives all variants
# the same failures, so only the difference remains.
#
# The server is new and fails most often in its first weeks. Formulas cover only the long run, so this comparison
# is simulated. All times are assumptions.
version: 1
name: Faster detection against faster repair
question: "Paging in one minute instead of five, or repairs that are a tenth faster: which helps more?"
description: The first year of one server, with two ways to shorten its outages.
seed: detect-or-repair
horizon: 1y

nodes:
  server:
    mtbf: { weibull: { shape: 0.7, mean: 60d } }
    repair:
      detect: { exponential: 5m }
      repair: { lognormal: { mean: 60m, cv: 1 } }

services:
  shop: { on: server }

variants:
  today: {}
  faster-detection: { nodes.server.repair.detect: { exponential: 1m } }
  faster-repair: { nodes.server.repair.repair.lognormal.mean: 54m }

expect:
  - availability(shop) >= 99.8%
