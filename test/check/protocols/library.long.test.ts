import { describe, expect, it } from 'vitest'
import * as lease from '../../../docs/own-protocol/majority-lease.mjs'
import { CheckFailure, checkProtocol, HandHost, MemoryStorage } from '../../../src/app/api/testing.js'
import { idle, toy } from '../../support/checking.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

const budget = { runs: 40 }

function failure(protocol, options = {}) {
  try {
    checkProtocol(protocol, { budget, ...options })
  } catch (error) {
    if (error instanceof CheckFailure) return error.result.counterexample
    throw error
  }
  return null
}

describe('properties', () => {
  /** Member 0 is a store without a disk. */
  const store = (write = (state, input, out) => out.apply(state.list.push(0), input.command), reply = 'done') =>
    toy((state, input, out) => {
      if (state.self > 0) return
      if (input.kind === 'request')
        out.reply(input.id, { kind: reply, index: 0, result: write(state, input, out) ?? null })
      if (input.kind === 'read') out.reply(input.id, { kind: 'done', index: 0, result: out.read(input.query) })
    })

  costly('hold for a store without a disk while nothing crashes', () => {
    const { properties } = checkProtocol(store(), { budget, faults: ['pause', 'loss'] })
    expect(properties.filter(({ outcome }) => outcome !== 'holds').map(({ name }) => name)).toEqual([])
  })

  it.each(['durability', 'agreement', 'linearizable'])('%s breaks when it crashes', property => {
    const found = failure(store(), { properties: [property] })
    expect(found.property).toBe(property)
    expect(found.story.map(({ kind }) => kind)).toEqual([
      'write',
      'crash',
      'restart',
      property === 'linearizable' ? 'read' : 'write',
    ])
  })

  it.each([
    [
      'for the second time',
      store((state, { command }, out) => [1, 2].map(() => out.apply(state.list.push(0), command))),
    ],
    ['which no client requested', store((state, _, out) => out.apply(state.list.push(0), 'mine'))],
    ['rejects x=1, which was applied', store(undefined, 'busy')],
    ['after it applied index 1', store((_, { command }, out) => out.apply(1, command))],
  ])('notice "%s"', (message, protocol) => {
    expect(failure(protocol, { faults: [] }).message).toContain(message)
  })

  it('notice a write that is acknowledged and dropped', () => {
    const drops = store((state, { command }, out) => command.value !== 1 && out.apply(state.list.push(0), command))
    expect(failure(drops, { faults: [], properties: ['durability'] }).message).toBe(
      'x=1 was acknowledged, but is never applied',
    )
  })

  const usurper = (term, more) =>
    toy(
      (state, input, out) => {
        if (state.self === 1 && ['start', 'message'].includes(input.kind))
          out.after('silence', { kind: 'constant', value: 3_000_000 })
        if (input.name === 'silence') state.leads = true
      },
      {
        status: (_, { self, leads = false }) => ({ ...idle, serving: self === 0 || leads, term: term(self) }),
        ...more,
      },
    )

  costly.each([0, 1])('one-leader breaks for two leaders in term %i', term => {
    expect(failure(usurper(() => term)).property).toBe('one-leader')
    expect(
      failure(
        usurper(() => term),
        { faults: [] },
      ),
    ).toBeNull()
    expect(failure(usurper(() => term, { leaders: 'several' }))).toBeNull()
  })

  costly('one-at-a-time breaks for leaders of two terms, unless they need a quorum to answer', () => {
    expect(failure(usurper(self => self + 1)).property).toBe('one-at-a-time')
    expect(failure(usurper(self => self + 1, { aloneUntil: () => 0 }))).toBeNull()
    const clockless = usurper(self => self + 1, { budget: () => ({ down: 0, keeps: 'disk', drift: null }) })
    expect(checkProtocol(clockless, { budget }).notes.join()).toContain('two members served at once')
  })

  it('one-at-a-time does not hold just because the end of a lease is missing', () => {
    expect(failure(usurper(self => self + 1, { aloneUntil() {} })).message).toBe('m-1: `aloneUntil` returned undefined')
  })

  it('progress breaks only if the budget allows that the needed member stays down', () => {
    const claiming = down => toy(undefined, { budget: () => ({ down, keeps: 'disk', drift: null }) })
    expect(failure(claiming(0))).toBeNull()
    expect(failure(claiming(1))).toMatchObject({
      property: 'progress',
      story: [{ kind: 'crash', member: 0 }],
      ending: ['down', 'member', 'member'],
    })
  })

  it('see steps of the wall clock', () => {
    const protocol = toy((state, input, out) => {
      if (input.kind === 'timer') out.readClock()
      if (input.kind === 'clock') state.list = [state.list[1] ?? -1e15, input.reading]
    })
    const invariants = { forward: ([{ state }]) => !(state?.list[1] < state?.list[0]) }
    expect(failure(protocol, { invariants }).story.map(({ kind }) => kind)).toContain('clock-step')
  })

  it('are not tested by pauses beyond the budget', () => {
    const invariants = { awake: all => all.every(({ paused }) => !paused) }
    expect(failure(toy(), { invariants }).property).toBe('awake')
    expect(
      failure(toy(undefined, { budget: () => ({ down: 0, keeps: 'disk', drift: 0, pauses: false }) }), { invariants }),
    ).toBeNull()
  })

  it('hold for the lease of the manual', () => {
    expect(checkProtocol(lease, { budget: { runs: sized(20, 500) } }).verdict).toBe('pass')
  })
})

describe('a protocol that breaks the contract', () => {
  let outside = 0
  const onMessage = act =>
    toy((state, input, ...rest) => (input.kind === 'message' ? act(state, input, ...rest) : undefined))
  const place = 'm-2, on the message {"type":"beat"'

  it.each([
    ['threw TypeError', state => state.missing.field],
    ['changed its input', (_, input) => void (input.message.seen = true)],
    ['changed its configuration', (_, __, ___, config) => void (config.seen = true)],
    ['changed a message', (state, _, out) => [out.send(0, { type: 'list', list: state.list }), state.list.push(1)]],
    ['is not deterministic', state => void (state.luck = Math.random())],
    ['is not deterministic', (_, __, out) => out.after('t', { kind: 'constant', value: ++outside })],
    ['`state.votes` is a Set', state => void (state.votes = new Set())],
    ['returned a promise', async () => {}],
    ['returned a new state', state => ({ ...state })],
    ['7 as the receiver', (_, __, out) => out.send(7, {})],
    ['500 as a distribution', (_, __, out) => out.after('t', 500)],
    ['0 as the period', (_, __, out) => out.every('t', 0)],
    ['`persist` was given', (_, __, out) => out.persist(1, { vote: 1 })],
    ['as the request', (_, __, out) => out.reply('a', null)],
    [
      'does not end',
      (_, __, out) => {
        for (;;) out.draw('a', { kind: 'constant', value: 1 })
      },
    ],
  ])('is named with member, input and remedy: %s', (what, act) => {
    for (const part of [place, what, '= help: ']) expect(() => checkProtocol(onMessage(act))).toThrow(part)
  })

  it.each([
    ['`status` returned undefined', { status() {} }],
    ['"yes" as `serving`', { status: () => ({ ...idle, serving: 'yes' }) }],
    ['`init` returned undefined', { init() {} }],
    ['`describe` returned 1', { describe: () => 1 }],
    ['`budget` returned', { budget: () => ({ down: 'one' }) }],
  ])('is refused: %s', (what, more) => {
    expect(() => checkProtocol(toy(undefined, more))).toThrow(what)
  })

  it('gets a story if it throws only after a fault', () => {
    const found = failure(toy(), { invariants: { careless: ([first]) => first.state.self === 0 } })
    expect(found).toMatchObject({
      property: 'contract',
      story: [{ kind: 'crash' }],
      help: expect.stringContaining('null'),
    })
  })

  costly('is ended if it never returns', () => {
    expect(() =>
      checkProtocol(
        onMessage(() => {
          for (;;);
        }),
      ),
    ).toThrow(`${place}} from m-1: the protocol does not return`)
  })

  it('is told from a wrong call', () => {
    expect(() => checkProtocol(null)).toThrow('not a protocol')
    expect(() => checkProtocol(toy(), { budget: { time: 5 } })).toThrow('`budget` must be')
    expect(() => checkProtocol(toy(), { scenario: 'version: 1\nnam: a' })).toThrow('<scenario>:2:1')
  })
})

describe('a host that is driven by hand', () => {
  const config = { members: 3, lease: 10e6, renew: 2e6, drift: 0, patience: { kind: 'uniform', low: 11e6, high: 13e6 } }

  it('does nothing by itself', () => {
    const host = new HandHost(lease.protocol, config)
    host.fire(0, 'patience')
    expect([host.now, host.messages, host.stored(0).values]).toEqual([11e6, [], {}])
    host.sync(0)
    host.drop(({ to }) => to === 2)
    expect(host.messages).toMatchObject([{ from: 0, to: 1, message: { type: 'ask' } }])
    host.settle()
    host.tell(0, { kind: 'request', id: 5, command: null })
    expect([host.replies.get(5).kind, host.state(2).grantedTo]).toEqual(['done', -1])
    host.advance(10e6)
    expect(host.status(0).serving).toBe(false)
  })

  it('restarts a member with what it had synced', () => {
    const host = new HandHost(lease.protocol, config, { disks: [{ values: { term: 4 }, dropped: 0, log: [] }] })
    host.fire(0, 'mute')
    host.fire(0, 'patience')
    host.crash(0)
    expect(() => host.fire(0, 'patience')).toThrow('member 0 is down')
    host.restart(0)
    expect([host.state(0).term, host.state(0).bid, host.timers(0)]).toEqual([4, 0, ['mute', 'patience']])
  })

  it('has a disk whose log keeps its places', () => {
    const disk = new MemoryStorage()
    disk.persist(1, [
      { kind: 'append', from: 0, entries: ['a', 'b', 'c'] },
      { kind: 'drop', before: 1 },
    ])
    disk.persist(2, [{ kind: 'append', from: 2, entries: ['d'] }])
    expect([disk.sync(), disk.sync(), disk.sync(), disk.stored()]).toEqual([
      1,
      2,
      null,
      { values: {}, dropped: 1, log: ['b', 'd'] },
    ])
  })
})
