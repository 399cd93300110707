import { expect, it } from 'vitest'
import { mutantNamed } from '../../../src/check/protocols/mutants.js'
import { loadFile } from '../../../src/index.js'

it.each([
  ['vote', /^did you mean .*raft-vote-before-sync/],
  ['list', /^its mutants are .*raft-lease-too-long/],
])('the unknown mutant `%s` gets names', async (typed, help) => {
  const { scenario } = await loadFile('scenarios/raft-three-or-five.yaml')
  expect(() => mutantNamed({ scenario, service: 0 }, typed)).toThrow(
    expect.objectContaining({ help: expect.stringMatching(help) }),
  )
})
