version: 1
name: A log of three
horizon: 1d
trials: 4
nodes: { db: { count: 3, mtbf: 1d, mttr: 10m } }
services: { store: { on: db, protocol: raft } }
