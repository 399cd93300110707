# yaml-language-server: $schema=../scenario.schema.json
# Question: Should the standby of a database be hot, warm or cold?
#
# Hot, if repairs take hours. The hot pair is down for about 2.5 minutes a year, the warm one for 7 and the cold one for
# 24. A cold standby halves the time in which both machines are down, but that saves 20 seconds a year. Its slow start
# costs 19 minutes. With repairs of two days the warm pair is best, and with repairs of a week the cold one.
#
# Machines crash as at Los Alamos: 1.24 failures per node and year (LANL release LA-UR-05-7318; Schroeder & Gibson,
# DSN 2006). All other figures are assumptions. The colder a standby is, the longer it takes to start, and the more
# of its failovers fail, because it has not run for a long time. The on-call engineer then needs 45 minutes.
version: 1
name: Hot, warm or cold standby
description: |
  Three pairs of equal machines. A cold standby does not fail while it waits, but it starts slowly and its failover
  fails more often.
seed: hot-warm-or-cold
horizon: 10y
trials: 100

crews:
  on-call: { count: 3, response: 15m }

nodes:
  hot: &pair { count: 2, mtbf: 294d, mttr: 8h }
  warm: *pair
  cold: *pair

services:
  hot-pair:
    on: hot
    standby: { dormancy: 100%, promotion: 30s, fails: 2%, manual: 30m, crew: on-call }
  warm-pair:
    on: warm
    standby: { dormancy: 30%, promotion: 3m, fails: 5%, manual: 30m, crew: on-call }
  cold-pair:
    on: cold
    standby: { dormancy: 0%, promotion: 15m, fails: 10%, manual: 30m, crew: on-call }

expect:
  - availability(hot-pair) >= 99.999%
  - downtime(warm-pair) <= 12m
  - downtime(cold-pair) >= 20m
