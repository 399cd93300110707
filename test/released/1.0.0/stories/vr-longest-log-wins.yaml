version: 1
name: Protocols for mutants
seed: mutants
horizon: 1s
nodes: { m: { count: 5 } }
services:
  vsr:
    on: [m-1, m-2, m-3, m-4]
    protocol:
      vsr: { members: [m-1, m-2, m-3], batch: 2, checkpoint-every: 5, sessions: 4 }
schedule:
  version: 1
  service: vsr
  breaks: agreement
  timers: late
  steps:
    - { at: 1ms, on: m-2, do: sync }
    - { at: 2ms, on: m-1, do: sync }
    - { at: 3ms, on: m-1, write: 1 }
    - { at: 4ms, on: m-3, do: sync }
    - { at: 5ms, on: m-1, write: 2 }
    - { at: 6ms, on: m-3, from: m-1, receive: PREPARE v0 after 0 +1 commit 0, sent: 3ms }
    - { at: 7ms, on: m-3, from: m-1, receive: PREPARE v0 after 1 +1 commit 0, sent: 5ms }
    - { at: 8ms, on: m-1, write: 3 }
    - { at: 9ms, on: m-1, write: 4 }
    - { at: 157ms, on: m-3, timer: view }
    - { at: 158ms, on: m-1, write: 5 }
    - { at: 159ms, on: m-2, from: m-3, receive: STARTVIEWCHANGE v1, sent: 157ms }
    - { at: 160ms, on: m-3, from: m-2, receive: STARTVIEWCHANGE v1, sent: 159ms }
    - { at: 161ms, on: m-2, from: m-3, receive: DOVIEWCHANGE v1 normal v0 log 0..2 commit 0, sent: 160ms }
    - { at: 162ms, on: m-2, do: read }
    - { at: 163ms, on: m-2, do: read }
    - { at: 164ms, on: m-3, from: m-2, receive: STARTVIEW v1 log 0..2 commit 0, sent: 161ms }
    - { at: 165ms, on: m-3, from: m-2, receive: PREPARE v1 after 2 +1 commit 0, sent: 162ms }
    - { at: 166ms, on: m-3, from: m-2, receive: PREPARE v1 after 3 +1 commit 0, sent: 163ms }
    - { at: 167ms, on: m-2, do: read }
    - { at: 168ms, on: m-3, from: m-2, receive: PREPARE v1 after 4 +1 commit 0, sent: 167ms }
    - { at: 169ms, on: m-2, from: m-3, receive: PREPAREOK v1 op 5, sent: 168ms }
    - { at: 318ms, on: m-3, timer: view }
    - { at: 468ms, on: m-3, timer: view }
    - { at: 469ms, on: m-2, from: m-3, receive: STARTVIEWCHANGE v3, sent: 468ms }
    - { at: 470ms, on: m-1, from: m-2, receive: DOVIEWCHANGE v3 normal v0 log 5..5 on 5 commit 5, sent: 469ms }
