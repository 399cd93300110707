/** The smallest files that show what generated scenarios have found. */
import { expect, it } from 'vitest'
import { codesOf, studyOf } from '../../support/studies.js'

it('runs a partition from the clients that waits for a crew', async () => {
  const { services } = await studyOf(`trials: 2
crews: { ops: {} }
nodes: { db: {} }
services: { db: { on: db } }
faults: { cut: { mtbf: 30d, for: 1h, partition: [[db]], crew: ops } }`)
  expect(services[0].downtime).toBeGreaterThan(0)
})

it('takes the phases of a repair for the length of a killed process', () => {
  const fault = 'oom: { mtbf: 30d, kill-process: db, repair: { detect: 1m, repair: 5m } }'
  expect(codesOf(`nodes: { db: {} }\nservices: { db: { on: db } }\nfaults: { ${fault} }`)).not.toContain('S250')
})
