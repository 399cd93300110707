version: 1
name: A log of three
horizon: 1s
nodes: { db: { count: 3 } }
services: { store: { on: db, protocol: raft } }
schedule:
  version: 1
  service: store
  breaks: durability
  timers: late
  steps:
    - { at: 150ms, on: db-2, timer: election }
    - { at: 151ms, on: db-3, from: db-2, receive: request-vote t1 last 0/0 }
    - { at: 152ms, on: db-3, do: sync }
    - { at: 153ms, on: db-2, from: db-3, receive: vote t1 granted }
    - { at: 154ms, on: db-3, from: db-2, receive: append t1 prev 0/0 +1 commit 0 }
    - { at: 155ms, on: db-3, do: sync }
    - { at: 156ms, on: db-2, from: db-3, receive: appended t1 match 1 }
    - { at: 157ms, on: db-2, write: 1 }
    - { at: 158ms, on: db-3, from: db-2, receive: append t1 prev 1/1 +1 commit 1 }
    - { at: 159ms, on: db-2, from: db-3, receive: appended t1 match 2 }
    - { at: 160ms, on: db-3, do: crash }
    - { at: 161ms, on: db-3, do: restart }
    - { at: 311ms, on: db-3, timer: election }
    - { at: 312ms, on: db-1, from: db-3, receive: request-vote t2 last 1/1 }
    - { at: 313ms, on: db-3, from: db-1, receive: vote t2 granted }
    - { at: 314ms, on: db-1, from: db-3, receive: append t2 prev 1/1 +1 commit 0 }
    - { at: 315ms, on: db-3, from: db-1, receive: appended t2 refused 1 hint 0/0 }
    - { at: 316ms, on: db-1, from: db-3, receive: append t2 prev 0/0 +2 commit 0 }
    - { at: 317ms, on: db-3, from: db-1, receive: appended t2 match 2 }
