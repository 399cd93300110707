import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'
import { disks, fileOf, scenarioOf } from '../support/durability.js'

const ERASING = 'mtbf: 30d, mttr: 1d, effect: erase'
const TARGET = 'expect: [durability(db) >= 99%]'
const codesOf = (text: string) => loadScenario(fileOf(text), 'x.yaml').problems.map(({ code }) => code)

describe('the storage of a service', () => {
  it.each([
    ['shards: 1, replicas: 5, needs: 3', 3],
    ['shards: 1, replicas: 5, needs: all', 5],
    ['shards: 1, replicas: 5, needs: majority', 1],
    ['shards: 1, replicas: 5, needs: 3, rebuild-from: 1', 1],
    ['needs: 4, rebuild-from: 2', 2],
    ['replication: { acks: 3 }', 1],
    ['protocol: raft', 1],
  ])('with %s is rebuilt from %d', (keys, blocks) => {
    expect(scenarioOf(disks(5, ERASING, keys)).services[0].storage).toEqual({
      holders: [0, 1, 2, 3, 4],
      rebuildFrom: blocks,
    })
  })

  it('is absent where nothing erases', () => {
    expect(scenarioOf(disks(3, 'mtbf: 30d, mttr: 1d', 'shards: 1, replicas: 3')).services[0]).not.toHaveProperty(
      'storage',
    )
  })

  it.each([
    ['S209', disks(3, 'mtbf: 30d, mttr: 1d', 'needs: any', TARGET)],
    ['S169', disks(3, ERASING, 'shards: 1, replicas: 2, rebuild-from: 3')],
    ['S384', disks(3, 'mtbf: 30d, mttr: 1d', 'shards: 1, replicas: 3', TARGET)],
    ['S385', disks(3, ERASING, 'shards: 10000000, replicas: 3')],
  ])('raises %s', (code, text) => expect(codesOf(text)).toEqual([code]))
})
