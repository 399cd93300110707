# yaml-language-server: $schema=../scenario.schema.json
# While the region in Asia is down, its users go to America.
# `nines run three-continents --details` has the figures of each group of users.
#
# The latencies are assumptions, and are those of one direction.
version: 1
name: Users on three continents
question: What do users in Asia gain from a region of their own, and what do they feel when it fails?
description: Requests go to the nearest region that is up. The one in Asia is down for a tenth of the time.
seed: three-continents
horizon: 5m
trials: 10

regions: { america: {}, europe: {}, asia: {} }

network:
  within-region: { latency: 10ms }
  links:
    - { between: [america, europe], latency: 45ms }
    - { between: [america, asia], latency: 70ms }
    - { between: [europe, asia], latency: 110ms }

nodes:
  virginia: { count: 2, in: america }
  frankfurt: { count: 2, in: europe }
  tokyo: { count: 2, in: asia }

services:
  in-america: { on: virginia, concurrency: 20 }
  in-europe: { on: frankfurt, concurrency: 20 }
  in-asia: { on: tokyo, concurrency: 20 }
  site: { of: [in-america, in-europe, in-asia], balancer: { policy: nearest } }

workload:
  from-america: { to: site, in: america, arrivals: 10/s, service: 20ms, retries: 1 }
  from-europe: { to: site, in: europe, arrivals: 10/s, service: 20ms, retries: 1 }
  from-asia: { to: site, in: asia, arrivals: 10/s, service: 20ms, retries: 1 }

faults:
  outage: { at: 2m, for: 30s, crash: tokyo }

variants:
  three-regions: {}
  two-regions: { services.site.of: [in-america, in-europe] }
  one-region: { services.site.of: [in-america] }

expect:
  - latency(from-asia, p50) <= 50ms
  - request-availability(from-asia) >= 99.9%
