version: 1
name: Protocols for mutants
seed: mutants
horizon: 1s
nodes: { m: { count: 5 } }
services:
  multi-paxos:
    on: [m-1, m-2, m-3]
    protocol:
      multi-paxos:
        reads: lease
        drift-bound: 100000ppm
        batch: 2
        window: 4
        snapshot-every: 5
        sessions: 4
schedule:
  version: 1
  service: multi-paxos
  breaks: durability
  steps:
    - { at: 150ms, on: m-3, timer: lease }
    - { at: 150ms, on: m-1, timer: lease }
    - { at: 150ms, on: m-2, timer: lease }
    - { at: 150ms, on: m-2, timer: election }
    - { at: 151ms, on: m-1, from: m-2, receive: prepare b4 from s1, sent: 150ms }
    - { at: 152ms, on: m-2, from: m-1, receive: promise b4 chosen 0, sent: 151ms }
    - { at: 153ms, on: m-2, write: 1 }
    - { at: 154ms, on: m-1, from: m-2, receive: accept b4 s1 no-op chosen 0, sent: 152ms }
    - { at: 155ms, on: m-2, do: sync }
    - { at: 156ms, on: m-1, from: m-2, receive: heartbeat b4 chosen 0 last 1, sent: 152ms }
    - { at: 157ms, on: m-1, from: m-2, receive: "accept b4 s2 {\"key\":\"x\",\"value\":1} chosen 0", sent: 153ms }
    - { at: 158ms, on: m-2, do: sync }
    - { at: 159ms, on: m-2, from: m-1, receive: accepted b4 s2, sent: 157ms }
    - { at: 160ms, on: m-2, from: m-1, receive: heard b4 chosen 0 accepted 1, sent: 156ms }
    - { at: 161ms, on: m-2, write: 2 }
    - { at: 162ms, on: m-2, do: sync }
    - { at: 163ms, on: m-1, from: m-2, receive: "accept b4 s3 {\"key\":\"x\",\"value\":2} chosen 2", sent: 161ms }
    - { at: 164ms, on: m-2, from: m-1, receive: accepted b4 s3, sent: 163ms }
    - { at: 165ms, on: m-2, do: crash }
    - { at: 166ms, on: m-2, do: restart }
    - { at: 275ms, on: m-3, timer: election }
    - { at: 306ms, on: m-1, timer: lease }
    - { at: 316ms, on: m-2, timer: lease }
    - { at: 317ms, on: m-2, from: m-3, receive: prepare b5 from s1, sent: 275ms }
    - { at: 318ms, on: m-3, from: m-2, receive: "promise b5 s1 b4:no-op b4:{\"key\":\"x\",\"value\":1} chosen 0", sent: 317ms }
    - { at: 319ms, on: m-2, from: m-3, receive: "accept b5 s1 no-op {\"key\":\"x\",\"value\":1} chosen 0", sent: 318ms }
    - { at: 320ms, on: m-2, from: m-3, receive: accept b5 s3 no-op chosen 0, sent: 318ms }
    - { at: 321ms, on: m-3, from: m-2, receive: "accepted b5 s1–2", sent: 319ms }
    - { at: 322ms, on: m-3, from: m-2, receive: accepted b5 s3, sent: 320ms }
