/** A Raft group whose leader crashes, and of which one member is later cut off and another paused. */
export const WATCHED = `version: 1
name: Store
seed: watched
horizon: 10m
trials: 12
network:
  within-zone: { latency: 1ms..3ms }
nodes:
  db: { count: 5, disk: { sync: 2ms } }
services:
  store:
    on: db
    protocol: { raft: { election-timeout: 1s..2s, heartbeat: 100ms } }
faults:
  loss: { at: 1m, for: 20s, crash-leader: store }
  cable: { at: 2m, for: 500ms, partition: [[db-1], [db-2, db-3, db-4, db-5]] }
  hiccup: { at: 3m, for: 500ms, pause: db-2 }
expect:
  - availability(store) >= 99%
`

export const MARKUP = `</script><img src=x onerror=alert(1)><!--"'&amp;]]>`

/** Every free text is markup. */
export const HOSTILE = `# ${MARKUP}
version: 1
name: ${JSON.stringify(MARKUP)}
description: ${JSON.stringify(`${MARKUP} Zürich 東京`)}
seed: ${JSON.stringify(MARKUP)}
horizon: 1y
trials: 3
nodes: { web: { mtbf: 30d, mttr: 1h } }
services: { shop: { on: web } }
`
