import { describe, expect, it } from 'vitest'
import { MILLISECOND as MS, SECOND } from '../../../src/base/units/index.js'
import { Trace } from '../../../src/simulate/kernel/index.js'
import { constant, link, nodes } from '../../support/scenarios.js'
import { scheduled, tracedWorld } from '../../support/worlds.js'
import { actors, noted, script } from './support/scripted.js'

describe('a node that crashes', () => {
  it('starts with an idle disk, and never finds what was not synced before', () => {
    let lives = 0
    script(({ stored }, input, out) => {
      if (input.kind === 'start') {
        out.note('found', Object.keys(stored.values))
        out.persist(1, [{ kind: 'put', key: `life ${++lives}`, value: true }])
      } else if (input.kind === 'stored') {
        out.note('synced', lives)
      }
    })
    const disk = { sync: constant(100 * MS), stallEvery: null, stall: constant(0) }
    const crash = scheduled('crash', [50 * MS, SECOND], 10 * MS, { kind: 'crash', nodes: [0] })
    const { world, records } = tracedWorld(
      actors(1, { horizon: 2 * SECOND, nodes: nodes(1, { disk }), faults: [crash] }),
    )
    world.run()
    // The first life ends before its write is synced. The second begins at 60 ms, the third at 1010 ms.
    expect(noted(records, 'n-1', 'synced')).toEqual([
      [160 * MS, 2],
      [1110 * MS, 3],
    ])
    expect(noted(records, 'n-1', 'found').map(([, keys]) => keys)).toEqual([[], [], ['life 2']])
  })

  it('while it is paused loses the messages that waited, and hears later ones when the pause is over', () => {
    script(({ self, memory }, input, out) => {
      if (input.kind === 'start' && self === 0) {
        memory.sent = 0
        out.after('tick', constant(100 * MS))
      } else if (input.kind === 'timer') {
        out.after('tick', constant(100 * MS))
        out.send(1, ++memory.sent)
      } else if (input.kind === 'message') {
        out.note('heard', input.message)
      }
    })
    const { world, records } = tracedWorld(
      actors(2, {
        horizon: 3 * SECOND,
        network: { classes: [link(constant(MS))], between: 0, clients: 0 },
        faults: [
          scheduled('pause', [950 * MS], SECOND, { kind: 'pause', nodes: [1] }),
          scheduled('crash', [1250 * MS], 200 * MS, { kind: 'crash', nodes: [1] }),
        ],
      }),
    )
    world.run()
    const heard = noted(records, 'n-2', 'heard')
    // Message k arrives 1 ms after k tenths of a second. The pause begins before the 10th, and the node is back before the 15th.
    expect(heard.slice(0, 16).map(([, message]) => message)).toEqual([
      1, 2, 3, 4, 5, 6, 7, 8, 9, 15, 16, 17, 18, 19, 20, 21,
    ])
    expect(heard.filter(([at]) => at === 1950 * MS)).toHaveLength(5)
  })
})

it('two faults that delay one link add up', () => {
  script(({ self }, input, out) => {
    if (input.kind === 'start' && self === 0) out.after('tick', constant(100 * MS))
    else if (input.kind === 'timer') out.send(1, 'late')
    else if (input.kind === 'message') out.note('heard', input.message)
  })
  const delay = (id: string, by: number) =>
    scheduled(id, [0], SECOND, { kind: 'delay', from: [0], to: [1], both: false, by: constant(by) })
  const { world, records } = tracedWorld(
    actors(2, {
      horizon: SECOND,
      network: { classes: [link(constant(MS))], between: 0, clients: 0 },
      faults: [delay('five', 5 * MS), delay('seven', 7 * MS)],
    }),
  )
  world.run()
  expect(noted(records, 'n-2', 'heard')).toEqual([[113 * MS, 'late']])
})

it('a trace names what is synced: places of the log from 1, and where it was cut', async () => {
  const { compile, startWorld } = await import('../../../src/simulate/cluster/index.js')
  script((_, input, out) => {
    if (input.kind !== 'start') return
    out.persist(1, [{ kind: 'append', from: 0, entries: ['a', 'b', 'c'] }])
    out.persist(2, [{ kind: 'append', from: 1, entries: [] }])
    out.persist(3, [
      { kind: 'append', from: 1, entries: ['d'] },
      { kind: 'put', key: 'term', value: 2 },
    ])
    out.persist(4, [{ kind: 'drop', before: 1 }])
  })
  const written: unknown[] = []
  const scenario = actors(1, { horizon: SECOND })
  const trace = new Trace('detail', ({ what, fields }) => what === 'synced' && written.push(fields['writes']))
  startWorld(compile(scenario), scenario.seed, 1, trace).run()
  expect(written).toEqual(['log 1-3', 'log cut to 1', 'log 2, term', 'log without 1'])
})
