/** Version 1.0.0 wrote these counterexamples. They name messages by `describe`, so a new wording must leave that alone. */
import { expect, it } from 'vitest'
import * as lock from '../../docs/own-protocol/lock-server.mjs'
import { folder } from '../support/comparing.js'
import { kept } from './kept.js'

it.each([
  ['raft-retry-applied-twice', '--mutant raft-retry-applied-twice', /append in term \d/],
  ['mpaxos-acts-before-sync', '--mutant mpaxos-acts-before-sync', /prepare for ballot \d/],
  ['zab-accepted-epoch-lost', '--mutant zab-accepted-epoch-lost', /votes for member \d/],
  ['vr-longest-log-wins', '--mutant vr-longest-log-wins', /DOVIEWCHANGE to view \d/],
  ['replication', '', /promote to primary of epoch 2/],
  ['lock', '--protocol lock.mjs', /until=12\.98s/],
])('%s fits step for step, and is shown in words', async (name, flags, words) => {
  const text = kept(`1.0.0/stories/${name}.yaml`)
  const { json } = folder({ 'kept.yaml': text, 'lock.mjs': '' })
  const command = `check kept.yaml ${flags} --no-cost`.replace('  ', ' ')
  const { reproduction, counterexample } = await json(command, { modules: { 'lock.mjs': lock } })
  expect(reproduction).toMatchObject({ foundBy: 'schedule', misfit: null })
  expect(counterexample.story).toHaveLength(text.match(/- \{ at:/g)!.length)
  expect(counterexample.story.flatMap(({ event, effects }) => [event, ...effects]).join('\n')).toMatch(words)
})
