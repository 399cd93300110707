version: 1
name: A split brain that fencing stops
seed: fencing
horizon: 12s
nodes: { plain-worker: { count: 2 }, etcd: { count: 3 }, storage: {} }
services:
  plain:
    on: plain-worker
    protocol: { etcd-lock: { store: etcd, ttl: 10s, resource: storage } }
schedule:
  version: 1
  service: plain
  breaks: no-stale-write
  timers: late
  steps:
    - { at: 900ms, on: etcd-1, timer: election }
    - { at: 910ms, on: etcd-3, from: etcd-1, receive: "store: request-pre-vote t1 last 0/0", sent: 900ms }
    - { at: 920ms, on: etcd-1, from: etcd-3, receive: "store: pre-vote t1 granted", sent: 910ms }
    - { at: 930ms, on: etcd-1, do: sync }
    - { at: 940ms, on: etcd-2, from: etcd-1, receive: "store: request-vote t1 last 0/0", sent: 920ms }
    - { at: 950ms, on: etcd-2, do: sync }
    - { at: 960ms, on: etcd-1, from: etcd-2, receive: "store: vote t1 granted", sent: 950ms }
    - { at: 970ms, on: etcd-1, do: sync }
    - { at: 980ms, on: etcd-3, from: etcd-1, receive: "store: append t1 prev 0/0 +1 commit 0", sent: 960ms }
    - { at: 990ms, on: etcd-3, do: sync }
    - { at: 1s, on: etcd-2, from: etcd-1, receive: "store: append t1 prev 0/0 +1 commit 0", sent: 960ms }
    - { at: 1s10ms, on: etcd-2, do: sync }
    - { at: 1s20ms, on: etcd-1, from: etcd-3, receive: "store: appended t1 match 1", sent: 990ms }
    - { at: 1s30ms, on: etcd-1, from: etcd-2, receive: "store: appended t1 match 1", sent: 1s10ms }
    - { at: 1s40ms, on: plain-worker-1, from: etcd-1, receive: lock is free, sent: 1s20ms }
    - { at: 1s50ms, on: etcd-1, from: plain-worker-1, receive: acquire lock, sent: 1s40ms }
    - { at: 1s60ms, on: etcd-2, from: etcd-1, receive: "store: append t1 prev 1/1 +1 commit 1", sent: 1s50ms }
    - { at: 1s70ms, on: etcd-2, do: sync }
    - { at: 1s80ms, on: etcd-1, from: etcd-2, receive: "store: appended t1 match 2", sent: 1s70ms }
    - { at: 1s90ms, on: etcd-1, do: sync }
    - { at: 1s100ms, on: plain-worker-1, from: etcd-1, receive: "lock is held, token 1", nth: 2, sent: 1s90ms }
    - { at: 1s110ms, on: plain-worker-1, timer: work }
    - { at: 1s120ms, on: plain-worker-1, timer: work }
    - { at: 1s130ms, on: etcd-3, from: etcd-1, receive: "store: append t1 prev 1/1 +1 commit 1", sent: 1s50ms }
    - { at: 1s140ms, on: etcd-3, do: sync }
    - { at: 1s150ms, on: plain-worker-1, do: crash }
    - { at: 1s160ms, on: plain-worker-1, do: restart }
    - { at: 11s90ms, on: etcd-1, timer: ttl }
    - { at: 11s100ms, on: etcd-1, do: sync }
    - { at: 11s110ms, on: etcd-3, from: etcd-1, receive: "store: append t1 prev 2/1 +1 commit 2", sent: 11s90ms }
    - { at: 11s120ms, on: etcd-3, do: sync }
    - { at: 11s130ms, on: etcd-1, from: etcd-3, receive: "store: appended t1 match 3", sent: 11s120ms }
    - { at: 11s140ms, on: plain-worker-1, from: etcd-1, receive: lock is free, nth: 2, sent: 11s130ms }
    - { at: 11s150ms, on: etcd-1, from: plain-worker-1, receive: acquire lock, nth: 2, sent: 11s140ms }
    - { at: 11s160ms, on: etcd-1, do: sync }
    - { at: 11s170ms, on: etcd-3, from: etcd-1, receive: "store: append t1 prev 3/1 +1 commit 3", sent: 11s150ms }
    - { at: 11s180ms, on: etcd-3, do: sync }
    - { at: 11s190ms, on: etcd-1, from: etcd-3, receive: "store: appended t1 match 4", sent: 11s180ms }
    - { at: 11s200ms, on: plain-worker-1, from: etcd-1, receive: "lock is held, token 2", nth: 2, sent: 11s190ms }
    - { at: 11s210ms, on: plain-worker-1, timer: work }
    - { at: 11s220ms, on: plain-worker-1, timer: work }
    - { at: 11s230ms, on: storage, from: plain-worker-1, receive: "write, token 2", sent: 11s220ms }
    - { at: 11s240ms, on: storage, from: plain-worker-1, receive: "write, token 1", sent: 1s120ms }
