version: 1
name: Kafka's unclean election
question: When the last in-sync replica of a Kafka partition fails, is it better to wait for it or to elect another?
description: |
  Both followers of a partition crash. The leader crashes for half an hour, a minute before they return.
seed: unclean-election
horizon: 1h
trials: 40

nodes:
  broker: { count: 3 }

services:
  clean:
    on: broker
    protocol: { kafka: { acks: 1 } }
    replication: { lag: 5ms, writes: 1000/s }
  unclean:
    on: broker
    protocol: { kafka: { acks: 1, unclean.leader.election.enable: true } }
    replication: { lag: 5ms, writes: 1000/s }
  two-in-sync:
    on: broker
    protocol: { kafka: { acks: all, min.insync.replicas: 2, eligible.leader.replicas.version: 0 } }
    replication: { lag: 5ms, writes: 1000/s }

faults:
  followers: { at: 1m, for: 6m, crash: [broker-2, broker-3] }
  leader: { at: 6m, for: 30m, crash: broker-1 }

expect:
  - lost-writes(clean) <= 0
  - lost-writes(two-in-sync) <= 0
  - data-loss(unclean, max) <= 5m30s
