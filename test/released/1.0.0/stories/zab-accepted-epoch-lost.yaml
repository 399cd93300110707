version: 1
name: Protocols for mutants
seed: mutants
horizon: 1s
nodes: { m: { count: 5 } }
services:
  zab:
    on: [m-1, m-2, m-3]
    protocol:
      zab:
        tick-time: 75ms
        sync-limit: 2
        finalize-wait: 20ms
        min-notification: 75ms
        max-notification: 300ms
        connect-retry: 50ms
        retransmission: 75ms
        delayed-acknowledgement: 10ms
        batch: 1
        snapshot-every: 5
        committed-log: 2
        sessions: 4
schedule:
  version: 1
  service: zab
  breaks: one-leader
  draws: [2025892804.2405648, 496789078.9994819, 705237724.3464894]
  steps:
    - { at: 1ms, on: m-2, from: m-3, receive: "looking r1 votes for 2 (epoch 0, 0.0)", sent: 0s }
    - { at: 2ms, on: m-3, from: m-2, receive: "looking r1 votes for 2 (epoch 0, 0.0)", sent: 1ms }
    - { at: 21ms, on: m-2, timer: finalize }
    - { at: 22ms, on: m-3, timer: finalize }
    - { at: 24ms, on: m-3, from: m-2, receive: connect, sent: 21ms }
    - { at: 25ms, on: m-2, from: m-3, receive: accept, sent: 24ms }
    - { at: 26ms, on: m-3, from: m-2, receive: "#1 FOLLOWERINFO accepted 0", sent: 25ms }
    - { at: 27ms, on: m-3, do: sync }
    - { at: 28ms, on: m-2, from: m-3, receive: "#1 LEADERINFO epoch 1", sent: 27ms }
    - { at: 29ms, on: m-2, do: sync }
    - { at: 30ms, on: m-3, from: m-2, receive: "#2 ACKEPOCH current 0 last 0.0", sent: 29ms }
    - { at: 31ms, on: m-2, from: m-3, receive: "#3 NEWLEADER epoch 1", sent: 30ms }
    - { at: 32ms, on: m-3, do: sync }
    - { at: 33ms, on: m-2, from: m-3, receive: "#2 DIFF at 0 (0.0)", sent: 30ms }
    - { at: 34ms, on: m-2, do: sync }
    - { at: 35ms, on: m-3, from: m-2, receive: "#3 ACK-LD epoch 1", sent: 34ms }
    - { at: 36ms, on: m-2, do: crash }
    - { at: 37ms, on: m-2, do: restart, draws: [1767906387] }
    - { at: 38ms, on: m-1, from: m-2, receive: "looking r1 votes for 1 (epoch 1, 0.0)", sent: 37ms }
    - { at: 39ms, on: m-2, from: m-1, receive: "looking r1 votes for 1 (epoch 1, 0.0)", sent: 38ms }
    - { at: 58ms, on: m-1, timer: finalize }
    - { at: 59ms, on: m-2, timer: finalize }
    - { at: 60ms, on: m-2, from: m-1, receive: connect, sent: 58ms }
    - { at: 61ms, on: m-1, from: m-2, receive: accept, sent: 60ms }
    - { at: 62ms, on: m-2, from: m-1, receive: "#1 FOLLOWERINFO accepted 0", sent: 61ms }
    - { at: 63ms, on: m-2, do: sync }
    - { at: 64ms, on: m-1, from: m-2, receive: "#1 LEADERINFO epoch 1", sent: 63ms }
    - { at: 65ms, on: m-1, do: sync }
    - { at: 66ms, on: m-2, from: m-1, receive: "#2 ACKEPOCH current 0 last 0.0", sent: 65ms }
    - { at: 67ms, on: m-2, do: sync }
    - { at: 68ms, on: m-1, from: m-2, receive: "#2 DIFF at 0 (0.0)", sent: 66ms }
    - { at: 69ms, on: m-1, from: m-2, receive: "#3 NEWLEADER epoch 1", sent: 66ms }
    - { at: 70ms, on: m-1, do: sync }
    - { at: 71ms, on: m-2, from: m-1, receive: "#3 ACK-LD epoch 1", sent: 70ms }
