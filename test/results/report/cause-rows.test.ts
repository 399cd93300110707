import { describe, expect, it } from 'vitest'
import { rowsOfCauses } from '../../../src/results/report/run/cause-rows.js'

const ofNode = (effect, node, downtime, more = {}) => ({
  id: `${node}/${more.name ?? effect}`,
  downtime,
  crew: more.crew,
  fault: { effect, name: more.name ?? effect, strikes: 'node', parts: [node], kind: node, ofKind: 1 },
})
const provider = (name, downtime) => ({
  id: `provider ${name}`,
  downtime,
  fault: {
    effect: 'errors',
    name: `provider ${name}`,
    strikes: 'service',
    isProvider: true,
    parts: [name],
    kind: '',
    ofKind: 0,
  },
})
const rollout = (of, downtime) => ({ id: `operations/up-${of}`, downtime, operation: { kind: 'rollout', of } })
const each = (names, make) => [...names].map(make)

function rowsOf(all) {
  const causes = all.map(({ id, downtime, crew }) => ({ id, label: id.split('/').at(-1), downtime, crew, outages: 1 }))
  const equalCauses = all.map(({ id, fault, operation }) => ({ ids: [id], singlePoint: false, fault, operation }))
  return rowsOfCauses({ causes, equalCauses }).map(({ label, downtime }) => `${label} ${downtime}`)
}

describe('the rows of causes', () => {
  it.each([
    [
      'add up rollouts',
      [...each('abcd', name => rollout(name, 15)), ofNode('crash', 'x', 40)],
      ['rollouts of 4 services (a, b, …) 60', 'x crashes 40'],
    ],
    [
      'count a node that hangs in two ways once',
      [...each('abc', name => ofNode('pause', name, 20)), ofNode('hang-process', 'a', 20), provider('p', 20)],
      ['hangs of 3 nodes (a, b, c) 80', 'provider p is down 20'],
    ],
    [
      'keep a part that has most of its trouble',
      [ofNode('pause', 'x', 85), ...each('abc', name => ofNode('pause', name, 5))],
      ['x pauses 85', 'hangs of 3 nodes (a, b, c) 15'],
    ],
    [
      'keep the few crashes of a small system',
      [ofNode('crash', 'x', 70), ...each('abc', name => ofNode('crash', name, 10))],
      ['x crashes 70', 'a crashes 10', 'b crashes 10', 'c crashes 10'],
    ],
    [
      'give a large provider its own',
      [...each('xy', name => provider(name, 20)), ...each('abcdef', name => provider(name, 10))],
      ['outages of 6 providers (a, b, …) 60', 'provider x is down 20', 'provider y is down 20'],
    ],
    [
      'are never one for several causes',
      each('abcde', name => rollout(name, 20)),
      ['rollouts of 4 services (b, c, …) 80', 'rollout up-a 20'],
    ],
    [
      'show the waits for people that many crashes share',
      each('abcdefghij', name => ofNode('crash', name, 10, { crew: 7 })),
      ['waits for people (a, b, …) 70', 'crashes of 10 nodes (a, b, …) 30'],
    ],
  ])('%s', (_, causes, rows) => {
    expect(rowsOf(causes)).toEqual(rows)
  })
})
