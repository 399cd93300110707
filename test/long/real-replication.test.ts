import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { outcomeOf } from '../support/replicated.js'

const folder = new URL('../real/recordings/replication/', import.meta.url)
const recordings = readdirSync(folder).map(file => ({
  file,
  ...JSON.parse(readFileSync(new URL(file, folder), 'utf8')),
}))

/** The recorder promotes a replica only after the crash, so nothing may be suspected before it. */
const FAILOVER = 'detector: { timeout: 30s }, elect: newest'

/** The keys that the pages on the two products give for their settings. */
function keysOf(product, settings, lag) {
  if (product === 'mariadb') {
    const keys = Object.entries(settings).map(([key, value]) => `${key}: ${value}`)
    return `protocol: { mysql: { ${[FAILOVER, ...keys].join(', ')} } }, replication: { ${lag} }`
  }
  const { synchronous_standby_names: names = '', wal_sender_timeout: timeout } = settings
  const [method, count = 0] = names.split(' ')
  const acks = Number(count) + 1
  const first = method === 'FIRST' ? `awaits: first, fall-back: ${timeout}, min-acks: ${acks}, ` : ''
  return `standby: { ${FAILOVER} }, replication: { acks: ${acks}, ${first}${lag} }`
}

function scenarioOf({ product, rate }, { replicas, settings, steps, crash, lags = [0] }, horizon) {
  const faults = steps.flatMap(([at, what, replica]) => {
    // The recorder lets a stopped replica continue after the crash.
    const [end = what === 'hang' ? crash + 0.1 : 1000] =
      steps.find(([, next, same]) => next === 'mend' && same === replica) ?? []
    const effect = { cut: `partition: [[r0], [r${replica}]]`, hang: `pause: r${replica}`, kill: `crash: r${replica}` }[
      what
    ]
    return effect === undefined ? [] : [`${what}-${replica}: { at: ${at}s, for: ${end - at}s, ${effect} }`]
  })
  // `lag` is the same for all replicas, so a longer one is a longer round trip.
  const lag = Math.min(...lags)
  return `horizon: ${horizon}s
zones: { near: {}, far: {} }
network: { default: { latency: 0s }, between-zones: { latency: ${500 * (lags[0] - lag)}ms } }
nodes: { r0: { in: near }, r1: { in: far }, r2: { in: near }, r3: { in: near } }
services: { db: { on: [${['r0', 'r1', 'r2', 'r3'].slice(0, replicas + 1)}], ${keysOf(product, settings, `lag: ${lag}s`)} } }
workload: { rows: { to: db, arrivals: ${rate}/s, timeout: 1m } }
faults: { ${[...faults, `end: { at: ${crash}s, for: 1h, crash: r0 }`].join(', ')} }`
}

/** The model is worse than the product here. A killed process closes its connection, and a stopped one receives bytes. */
const PESSIMISTIC = { 'FIRST 1, the first killed': 'stall', 'replica stopped': 'lost' }

describe.each(recordings)('the simulator against $file', recording => {
  for (const script of recording.scripts)
    it(script.name, () => {
      const { rate } = recording
      const before = outcomeOf(scenarioOf(recording, script, script.crash))
      const { lost } = outcomeOf(scenarioOf(recording, script, script.crash + 40))
      const wait = script.steps.length === 0 ? before.waited / before.acknowledged / 1e6 : 0
      // Writes that wait at the crash have not been acknowledged.
      const model = { stall: before.downtime, wait, lost: lost / rate, acknowledged: before.acknowledged / rate - wait }
      for (const [acknowledged, stall, waited, missing, late] of script.rows) {
        const left = missing.filter(rows => rows !== null)
        const real = {
          ...{ stall: stall / 1000, wait: waited / 1000, acknowledged: acknowledged / rate },
          ...(left.length > 0 && { lost: Math.min(...left) / rate }),
        }
        // All four are times. Rows are 1 / rate apart, and a server may be as late as the recorder.
        const tolerance = 2 / rate + 0.05 + (2 * late) / 1000
        for (const [what, time] of Object.entries(real)) {
          if (PESSIMISTIC[script.name] === what) expect(model[what], what).toBeGreaterThan(time + 1)
          else expect(Math.abs(model[what] - time), `${what}: ${model[what]} for ${time}`).toBeLessThan(tolerance)
        }
      }
    })
})
