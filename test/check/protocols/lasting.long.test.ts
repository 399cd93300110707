import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import * as lock from '../../../docs/own-protocol/lock-server.mjs'
import { CheckFailure, checkProtocol } from '../../../src/app/api/testing.js'
import { searchNearby } from '../../../src/check/protocols/counterexample/nearby.js'
import { check, finish } from '../../../src/check/protocols/index.js'
import { prepare } from '../../../src/check/protocols/prepare.js'
import { caseOf, example, group, moduleOf, repairedLock, toy } from '../../support/checking.js'
import { costly, everyNth } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { refactorings, withoutSendingTimes } from '../../support/refactorings.js'

const folder = mkdtempSync(join(tmpdir(), 'nines-test-'))
afterAll(() => rmSync(folder, { recursive: true }))

function resultOf(module, options) {
  try {
    return checkProtocol(module, { story: join(folder, 'story.yaml'), ...options })
  } catch (error) {
    if (error instanceof CheckFailure) return error.result
    throw error
  }
}

describe('a counterexample in a test runner', () => {
  const { scenario } = resultOf(lock, { scenario: example('lock.yaml') }).counterexample
  const played = (module, text = scenario) => resultOf(module, { scenario: text, budget: { runs: 1 } })

  it.each(everyNth(5, Object.keys(refactorings).reverse()))('still fails after %s', name => {
    const changed = { ...lock, protocol: refactorings[name](lock.protocol) }
    for (const text of sized([withoutSendingTimes(scenario)], [withoutSendingTimes(scenario), scenario]))
      expect(played(changed, text).reproduction).toMatchObject({ foundBy: 'nearby', ordinaryRuns: 0 })
  })

  it('passes after the repair, also if the file asks for more drift than the budget has', async () => {
    const drifting = scenario.replace('  steps:', '  drift-ppm: { server: 400000 }\n  steps:')
    for (const text of [scenario, drifting]) {
      expect(played(await moduleOf(repairedLock()), text)).toMatchObject({
        verdict: 'pass',
        reproduction: { foundBy: null, misfit: expect.any(String), nearbyRuns: 400, ordinaryRuns: 1 },
      })
    }
  })
})

describe('the ordinary search after a replay', () => {
  const protocol = toy()
  const running = all => all[0].state !== null
  const awake = all => all.every(({ paused }) => !paused)
  const five = group('{ own: { name: toy } }', 5)
  const kept = options => resultOf(protocol, { scenario: five, invariants: { running }, ...options }).counterexample

  it('checks all properties with all faults, and on all members of the first search', () => {
    const { members, scenario } = kept()
    const invariants = { running: () => true, awake: all => all.length < 5 || awake(all) }
    expect(members).toHaveLength(3)
    expect(resultOf(protocol, { scenario, invariants })).toMatchObject({
      counterexample: { property: 'awake' },
      reproduction: { property: 'running', foundBy: 'ordinary' },
    })
  })

  it('keeps the faults that were selected', () => {
    const { scenario } = kept({ faults: ['crash'] })
    const invariants = { running: () => true, awake }
    expect(resultOf(protocol, { scenario, invariants, budget: { runs: 30 } }).verdict).toBe('pass')
  })
})

describe('the nearby search', () => {
  costly('finds a stale read of Raft after each change', () => {
    const mutant = 'raft-stale-local-read'
    const found = finish(check(caseOf(group('raft'), { mutant }), { file: '' })).counterexample
    const of = caseOf(found.scenario, { mutant })
    const subject = prepare(of)
    for (const [name, change] of Object.entries(refactorings)) {
      const changed = { ...subject, protocol: change(subject.protocol) }
      expect(finish(searchNearby(changed, of.scenario.schedule, '0')).failing, name).not.toBeNull()
    }
  })
})
