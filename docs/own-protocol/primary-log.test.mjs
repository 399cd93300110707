import { checkProtocol } from 'nines/testing'
import { expect, test } from 'vitest'
import { protocol } from './primary-log.mjs'

test('all members apply the same commands, and no acknowledged write is lost', () => {
  checkProtocol(protocol)
}, 60_000)

test('the search notices a primary that applies a command before its sync', () => {
  const step = (config, state, input, out) => {
    protocol.step(config, state, input, out)
    if (input.kind === 'request' && state.self === 0 && state.commit === state.log.length - 1)
      out.apply(++state.commit, input.command)
  }
  expect(() => checkProtocol({ ...protocol, step }, { properties: ['agreement'] })).toThrow('conflicts with step')
}, 60_000)
