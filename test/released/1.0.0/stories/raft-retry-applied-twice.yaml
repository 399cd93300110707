version: 1
name: Protocols for mutants
seed: mutants
horizon: 1s
nodes: { m: { count: 5 } }
services:
  raft:
    on: [m-1, m-2, m-3]
    protocol: { raft: { heartbeats: separate, batch: 1, snapshot-every: 5, sessions: 4 } }
schedule:
  version: 1
  service: raft
  breaks: validity
  timers: late
  steps:
    - { at: 150ms, on: m-3, timer: election }
    - { at: 151ms, on: m-3, do: sync }
    - { at: 152ms, on: m-2, from: m-3, receive: request-vote t1 last 0/0, sent: 151ms }
    - { at: 153ms, on: m-2, do: sync }
    - { at: 154ms, on: m-3, from: m-2, receive: vote t1 granted, sent: 153ms }
    - { at: 155ms, on: m-2, from: m-3, receive: append t1 prev 0/0 +1 commit 0, sent: 154ms }
    - { at: 156ms, on: m-3, do: sync }
    - { at: 157ms, on: m-2, do: sync }
    - { at: 158ms, on: m-3, from: m-2, receive: appended t1 match 1, sent: 157ms }
    - { at: 159ms, on: m-3, members: [m-2, m-3] }
    - { at: 160ms, on: m-2, from: m-3, receive: append t1 prev 1/1 +1 commit 1, sent: 159ms }
    - { at: 161ms, on: m-3, do: sync }
    - { at: 162ms, on: m-2, do: sync }
    - { at: 163ms, on: m-3, from: m-2, receive: appended t1 match 2, sent: 162ms }
    - { at: 164ms, on: m-3, members: [m-2] }
    - { at: 165ms, on: m-2, from: m-3, receive: append t1 prev 2/1 +1 commit 2, sent: 164ms }
    - { at: 166ms, on: m-2, do: sync }
    - { at: 315ms, on: m-2, timer: election }
    - { at: 316ms, on: m-2, do: sync }
    - { at: 317ms, on: m-2, open-session: 1 }
    - { at: 318ms, on: m-2, do: sync }
    - { at: 319ms, on: m-2, do: sync }
    - { at: 320ms, on: m-2, do: sync }
    - { at: 321ms, on: m-2, open-session: 2 }
    - { at: 322ms, on: m-2, do: sync }
    - { at: 323ms, on: m-2, write: 1, session: 2 }
    - { at: 324ms, on: m-2, do: sync }
    - { at: 325ms, on: m-2, write: 1, session: 2 }
    - { at: 326ms, on: m-2, do: sync }
