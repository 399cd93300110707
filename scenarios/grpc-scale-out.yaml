# yaml-language-server: $schema=../scenario.schema.json
# A gRPC client sends all its calls over one connection, and a Service of Kubernetes picks a pod at random when that
# connection opens. So the two new pods get nothing until connections end. A maximum connection age ends them, and a
# proxy that picks a pod for each call needs none.
#
# The load and the start time are assumptions.
version: 1
name: New pods behind gRPC clients
question: Why do new pods get nothing from gRPC clients, and what does a maximum connection age change?
description: Two busy pods are scaled to four. No machine fails.
seed: grpc
horizon: 5m
trials: 20

nodes:
  worker: { count: 4 }

kubernetes:
  deployments:
    api: { on: worker, replicas: 2, start: 5s, readiness-probe: { period: 1s } }

services:
  search: { on: api, concurrency: 2, balancer: random }

workload:
  clients:
    to: search
    arrivals: 10/s
    service: { exponential: 280ms }
    timeout: 10s
    connections: { count: 60 }

operations:
  more: { at: 10s, scale: { api: 4 } }

variants:
  connections-stay: {}
  maximum-age: { workload: { clients: { connections: { lifetime: 27s..33s } } } }
  each-call: { workload: { clients: { connections: null } } }

expect:
  - latency(clients, p95) <= 1.3s
