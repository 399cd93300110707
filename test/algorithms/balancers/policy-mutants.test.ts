import { describe, expect, it } from 'vitest'
import * as room from '../../../src/algorithms/balancers/index.js'
import { movesLittle, neverEjected, sameStreamSamePicks, sharesFollowWeights } from './policy-invariants.js'
import { type Subject, subject, subjects } from './policy-subjects.js'

// What the invariants are worth: each must find a policy that breaks it, whatever the policy was before.

/** The same policy, but for what is given. */
function broken(of: Subject, how: (policy: Subject['policy']) => Partial<Subject['policy']>): Subject {
  return { ...of, policy: { ...of.policy, ...how(of.policy) } }
}

/** It does not hear of such events. */
const deafTo = (of: Subject, ...kinds: readonly string[]): Subject =>
  broken(of, ({ tell }) => ({
    tell: (config, state, event) => (kinds.includes(event.kind) ? [] : tell(config, state, event)),
  }))

/** Which of all subjects to which an invariant applies come through it. */
async function spared(invariant: (of: Subject) => Promise<void>, mutants: readonly Subject[]): Promise<string[]> {
  const names = []
  for (const mutant of mutants)
    await invariant(mutant).then(
      () => names.push(mutant.name),
      () => {},
    )
  return names
}

// One in three is enough to see that an invariant bites, and cheap.
const some = (of: readonly Subject[]): readonly Subject[] => of.filter((_, i) => i % 3 === 0)
const weighed = some(subjects.filter(({ shares }) => shares === 'by weight'))

describe('the invariant', () => {
  it('of those who may be picked finds who goes on sending to the dead, or to the drained', async () => {
    expect(
      await spared(
        neverEjected,
        some(subjects).map(of => deafTo(of, 'down')),
      ),
    ).toEqual([])
    expect(
      await spared(
        neverEjected,
        some(subjects).map(of => deafTo(of, 'drain')),
      ),
    ).toEqual([])
  })

  it('of those who may be picked finds who never sends to one that is back', async () => {
    expect(
      await spared(
        neverEjected,
        some(subjects).map(of => deafTo(of, 'up')),
      ),
    ).toEqual([])
  })

  it('of shares finds a weight that is wrong, and one that was changed in vain', async () => {
    const heavier = weighed.map(of => ({
      ...of,
      config: (weights: readonly number[]) => of.config(weights.map((weight, i) => (i === 0 ? 8 * weight : weight))),
    }))
    expect(await spared(sharesFollowWeights, heavier)).toEqual([])
    const free = weighed.filter(({ fixedWeights }) => fixedWeights !== true)
    expect(
      await spared(
        sharesFollowWeights,
        free.map(of => deafTo(of, 'weight')),
      ),
    ).toEqual([])
  })

  it('of little movement finds a hash modulo, and one that does not give keys back', async () => {
    expect(await spared(movesLittle, [subject(room.hashModulo, {}, { keeps: 0.7 })])).toEqual([])
    const consistent = subjects.filter(({ keeps }) => keeps !== undefined)
    expect(
      await spared(
        movesLittle,
        consistent.map(of => deafTo(of, 'up')),
      ),
    ).toEqual([])
  })

  it('of the same stream finds memory beside the state, and state that JSON does not carry', async () => {
    const forgetful = some(subjects).map(of => {
      let calls = 0
      return broken(of, ({ pick }) => ({
        pick: (config, state, request, stream) => {
          const choice = pick(config, state, request, stream)
          return ++calls % 5 === 0 ? { ...choice, server: Math.min(0, choice.server) } : choice
        },
      }))
    })
    expect(await spared(sameStreamSamePicks, forgetful)).toEqual([])
    const endless = some(subjects).map(of =>
      broken(of, ({ init }) => ({ init: config => Object.assign(init(config), { until: Number.POSITIVE_INFINITY }) })),
    )
    expect(await spared(sameStreamSamePicks, endless)).toEqual([])
  })
})
