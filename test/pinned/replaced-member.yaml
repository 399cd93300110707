version: 1
name: The replaced member that still votes
question: "A dead member was replaced but never removed: what does the next failure cost?"
description: |
  Two Raft groups of three lose a member, and a spare takes its place. Only one group removes the old member. An hour
  later each loses another member for twenty minutes.
seed: replaced
horizon: 2h
trials: 60

nodes:
  # A spare has copied the data as a learner, within `after`, so it can vote at once.
  a: { count: 5, process: { start: 0s } }
  b: { count: 5, process: { start: 0s } }

services:
  keeps-member:
    on: a
    protocol: { raft: { members: [a-1, a-2, a-3], election-timeout: 1s..2s, heartbeat: 100ms } }
    replacement: { after: 5m, remove: false }
  removes-member:
    on: b
    protocol: { raft: { members: [b-1, b-2, b-3], election-timeout: 1s..2s, heartbeat: 100ms } }
    replacement: { after: 5m, remove: true }

faults:
  first-failure: { at: 10m, for: 30m, crash: [a-1, b-1] }
  second-failure: { at: 70m, for: 20m, crash: [a-2, b-2] }

expect:
  - availability(removes-member) >= 99.9%
  - availability(keeps-member) <= 85%
