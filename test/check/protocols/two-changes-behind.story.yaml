version: 1
name: A candidate that is two changes behind
horizon: 1s
nodes: { db: { count: 3 } }
services:
  db:
    on: db
    protocol: { raft: { ways: etcd } }
schedule:
  version: 1
  service: db
  breaks: durability
  timers: late
  steps:
    - { at: 150ms, on: db-2, timer: election }
    - { at: 151ms, on: db-2, do: sync }
    - { at: 152ms, on: db-1, from: db-2, receive: request-vote t1 last 0/0 }
    - { at: 153ms, on: db-1, do: sync }
    - { at: 154ms, on: db-2, from: db-1, receive: vote t1 granted }
    - { at: 155ms, on: db-2, do: sync }
    - { at: 156ms, on: db-3, from: db-2, receive: append t1 prev 0/0 +1 commit 0 }
    - { at: 157ms, on: db-3, do: sync }
    - { at: 158ms, on: db-2, from: db-3, receive: appended t1 match 1 }
    - { at: 159ms, on: db-2, members: [db-2] }
    - { at: 160ms, on: db-2, do: sync }
    - { at: 204ms, on: db-2, timer: heartbeat }
    - { at: 205ms, on: db-1, from: db-2, receive: heartbeat t1 commit 0 }
    - { at: 206ms, on: db-2, from: db-1, receive: heartbeat-heard t1 }
    - { at: 207ms, on: db-1, from: db-2, receive: append t1 prev 0/0 +2 commit 1 }
    - { at: 208ms, on: db-1, do: sync }
    - { at: 209ms, on: db-2, from: db-1, receive: appended t1 match 2 }
    - { at: 210ms, on: db-1, from: db-2, receive: append t1 prev 2/1 +1 commit 2 }
    - { at: 211ms, on: db-1, do: sync }
    - { at: 212ms, on: db-2, do: crash }
    - { at: 213ms, on: db-2, do: restart }
    - { at: 214ms, on: db-1, do: sync }
    - { at: 360ms, on: db-1, timer: election }
    - { at: 361ms, on: db-1, do: sync }
    - { at: 362ms, on: db-2, from: db-1, receive: request-vote t2 last 3/1 }
    - { at: 363ms, on: db-2, do: sync }
    - { at: 364ms, on: db-1, from: db-2, receive: vote t2 granted }
    - { at: 365ms, on: db-1, do: sync }
    - { at: 366ms, on: db-2, from: db-1, receive: append t2 prev 3/1 +1 commit 2 }
    - { at: 367ms, on: db-1, from: db-2, receive: appended t2 refused 3 hint 2/1 }
    - { at: 368ms, on: db-2, from: db-1, receive: append t2 prev 2/1 +2 commit 2 }
    - { at: 369ms, on: db-2, do: sync }
    - { at: 370ms, on: db-2, do: sync }
    - { at: 371ms, on: db-1, from: db-2, receive: appended t2 match 4 }
    - { at: 372ms, on: db-1, members: [db-1] }
    - { at: 373ms, on: db-1, do: sync }
    - { at: 374ms, on: db-1, do: sync }
    - { at: 375ms, on: db-2, from: db-1, receive: append t2 prev 4/2 +1 commit 4 }
    - { at: 376ms, on: db-2, do: sync }
    - { at: 377ms, on: db-2, do: sync }
    - { at: 378ms, on: db-1, from: db-2, receive: appended t2 match 5 }
    - { at: 379ms, on: db-1, do: sync }
    - { at: 380ms, on: db-1, do: sync }
    - { at: 381ms, on: db-1, do: crash }
    - { at: 382ms, on: db-1, do: restart }
    - { at: 532ms, on: db-1, timer: election }
    - { at: 533ms, on: db-2, from: db-1, receive: request-vote t3 last 6/2 }
    - { at: 534ms, on: db-1, do: sync }
    - { at: 535ms, on: db-2, do: sync }
    - { at: 536ms, on: db-1, from: db-2, receive: vote t3 granted }
    - { at: 537ms, on: db-2, from: db-1, receive: append t3 prev 6/2 +1 commit 0, optional: true }
    - { at: 538ms, on: db-1, do: sync }
    - { at: 539ms, on: db-1, from: db-2, receive: appended t3 refused 6 hint 5/2, optional: true }
    - { at: 540ms, on: db-1, write: 1 }
    - { at: 541ms, on: db-2, from: db-1, receive: append t3 prev 5/2 +2 commit 0, optional: true }
    - { at: 542ms, on: db-2, do: sync, optional: true }
    - { at: 543ms, on: db-1, from: db-2, receive: appended t3 match 7, optional: true }
    - { at: 544ms, on: db-1, do: sync }
    - { at: 691ms, on: db-2, timer: election }
    - { at: 692ms, on: db-2, do: sync }
    - { at: 693ms, on: db-2, do: sync }
