import { describe, expect, it } from 'vitest'
import { adoptProtocol, readOwnProtocol } from '../../../src/algorithms/protocols/index.js'
import { HandHost } from '../../../src/app/api/testing.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { group, idle, toy } from '../../support/checking.js'
import { folder } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { server } from './support/workloads.js'

const adopt = exported => adoptProtocol(readOwnProtocol(exported, { digest: '', file: 'p.mjs', url: '' }))

describe('nines check with a module as its file', () => {
  const { nines, json, files } = folder({ 'p.mjs': '', 'one.yaml': group('{ own: { name: server } }', 1) })
  const modules = { 'p.mjs': server({ model: 'counter' }) }

  costly('has three members, and prints commands that work', async () => {
    // Three servers that know nothing of each other.
    const { code, members, reproduce, replay, cost } = await json('check p.mjs --runs 5', { modules })
    expect({ code, members, cost }).toEqual({ code: 1, members: 3, cost: undefined })
    expect(reproduce).toMatch(/^nines check p.mjs --seed/)
    expect(replay).toBe('nines check p.story.yaml --protocol p.mjs')
    expect(files['p.story.yaml']).toContain('schedule:')
  })

  it('uses a scenario beside it', async () => {
    expect(await json('check one.yaml p.mjs --runs 1', { modules })).toMatchObject({ code: 0, members: 1 })
  })

  it.each([
    [{ protocl: toy() }, 'did you mean `protocol` for `protocl`?'],
    [{ default: toy() }, 'write `export const protocol`'],
  ])('names an export that is not `protocol`: %#', async (exported, message) => {
    const { code, err } = await nines('check p.mjs', { modules: { 'p.mjs': exported } })
    expect([code, err.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(message)])
  })
})

it('an even number of members is a warning only for a protocol that states a majority', () => {
  const majority = { kind: 'majority', of: [0, 1, 2, 3] }
  const codes = [{}, { quorums: () => ({ elect: majority, commit: majority }) }].map(traits => {
    adopt({ protocol: toy(), traits })
    return loadScenario(group('{ own: { name: toy } }', 4), 'group.yaml').problems.map(({ code }) => code)
  })
  expect(codes).toEqual([[], ['S304']])
})

describe('a write that holds messages', () => {
  /** Member 0 writes at its start, and sends before, after and in a later step. */
  const sender = (heard = (_message, _at) => {}) => ({
    name: 'sender',
    init: (_config, self) => ({ self }),
    step(_config, { self }, input, out) {
      if (input.kind === 'message') heard(input.message, out.clock())
      if (input.kind === 'timer') out.send(1, 'later')
      if (input.kind !== 'start' || self > 0) return
      out.send(1, 'before')
      out.persist(0, [{ kind: 'put', key: 'k', value: 1 }], { hold: true })
      out.send(1, 'after')
      out.after('soon', { kind: 'constant', value: 1000 })
    },
    status: (_config, { self }) => ({ ...idle, serving: self === 0 }),
    describe: String,
  })
  const sent = host => host.messages.map(({ message }) => message)

  it('lets them go with its sync, and loses them in a crash', () => {
    const host = new HandHost(sender(), { members: 2 })
    host.fire(0, 'soon')
    expect(sent(host)).toEqual(['before'])
    host.crash(0)
    host.restart(0)
    host.fire(0, 'soon')
    host.sync(0)
    expect(sent(host)).toEqual(['before', 'before', 'after', 'later'])
  })

  it('does so in the simulator', async () => {
    const heard = {}
    adopt({ protocol: sender((message, at) => Object.assign(heard, { [message]: at })) })
    const text = group('{ own: { name: sender } }', 2).replace(
      'count: 2',
      'count: 2, disk: { sync: { constant: 500ms } }',
    )
    await runStudy(loadScenario(`${text}trials: 1\n`, 'group.yaml').scenario, { workers: 1, file: 'group.yaml' })
    expect([heard.after, heard.later].map(at => Math.round((at - heard.before) / 100_000))).toEqual([5, 5])
  })
})
