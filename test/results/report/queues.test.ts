import { describe, expect, it } from 'vitest'
import { systemOf } from '../../../src/app/library/system/index.js'
import { HOUR } from '../../../src/base/units/index.js'
import { renderText } from '../../../src/results/report/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { written } from '../../support/common-causes.js'

// The node fails at 10:00 on Monday, gets its spare at 15:00, and its technician at 19:00.
const scenario = written(`horizon: 1d
crews: { ops: { hours: 18:00-22:00, response: 1h } }
nodes: { db: { mtbf: { constant: 10h }, mttr: { constant: 1h }, crew: ops, spares: { count: 0, restock: 5h } } }
services: { store: { on: db } }`)

describe('the report of crews and spares', async () => {
  const result = await runStudy(scenario, { workers: 1, file: 'crews.yaml', trials: 2 })

  it('has their load and waits', () => {
    const waits = hours => ({ jobs: 2, delayed: 2, meanWait: hours * HOUR, longestWait: hours * HOUR, longestQueue: 1 })
    expect(result.crews).toEqual([{ id: 'ops', count: 1, hours: '18:00-22:00', load: 0.5, ...waits(4) }])
    expect(result.spares).toEqual([{ id: 'db', count: 0, empty: 1, ...waits(5) }])
  })

  it('says what the downtime waited for', () => {
    const text = renderText(result)
    const words = text.replace(/\s+/g, ' ')
    expect(words).toContain('50% waiting for a spare, 40% waiting for a person, 10% on repair')
    expect(words).toContain('ops is busy 50% of its hours; a repair waits 4h on average')
  })

  it('names them in the diagram', () =>
    expect(systemOf(scenario).services[0].details).toEqual(['crew ops: 1 person, 18:00-22:00', 'no spares of db']))
})
