import { describe, expect, it } from 'vitest'
import { type Batch, type TickCore, tickProtocol } from '../../../src/app/testing/adapters/index.js'
import { ProtocolProcess } from '../../support/protocol-process.js'

/** A process whose core has the given batches ready. */
function running(core: Partial<TickCore<number[]>> = {}, period = 100) {
  const batches: Batch<number[]>[] = []
  const protocol = tickProtocol<null, number[]>({
    name: 'test',
    describe: String,
    period: () => period,
    start: () => ({
      tick() {},
      step() {},
      ready: () => batches.shift() ?? null,
      status: () => ({ role: 'idle', term: 0, leader: -1, serving: false }),
      ...core,
    }),
  })
  const one = new ProtocolProcess(protocol, null, 0)
  const offer = (batch: Batch<number[]>) => {
    batches.push(batch)
    return one.fire('tick')
  }
  return { one, offer }
}

const mail = (...numbers: number[]) => numbers.map(number => ({ to: 1, message: [number] }))

describe('tickProtocol', () => {
  it('holds a batch and all later ones until the sync, except early messages', () => {
    const { one, offer } = running()
    let advanced = 0
    const committed = [{ index: 1, command: 'a' }]
    const writes = [{ kind: 'put', key: 'k', value: 1 } as const]
    const first = offer({ early: mail(1), writes, messages: mail(2), committed, advance: () => advanced++ })
    expect(first).toMatchObject({ sent: mail(1), applied: [] })
    expect([offer({ messages: mail(3) }).sent, advanced]).toEqual([[], 0])
    expect(one.syncOne()).toMatchObject({ sent: mail(2, 3), applied: committed })
    expect(advanced).toBe(1)
  })

  it('answers only its own requests, once', () => {
    const { one, offer } = running({ propose: () => undefined })
    one.request(7, 'a')
    const { replies } = offer({ committed: [6, 7, 7].map((request, i) => ({ index: i + 1, command: 'a', request })) })
    expect(replies).toEqual([{ request: 7, result: { kind: 'done', index: 2, result: null } }])
  })

  it('answers a read when it is confirmed and its index is applied', () => {
    const { one, offer } = running({ read: () => undefined })
    one.step({ kind: 'read', id: 7, query: 'x' })
    expect(offer({ committed: [{ index: 1, command: null }] }).replies).toEqual([])
    expect(offer({ reads: [{ request: 7, index: 2 }] }).replies).toEqual([])
    expect(offer({ restore: { index: 2, captured: 1 } }).replies).toMatchObject([{ request: 7 }])
  })

  it('passes rejections on, and refuses what the core does not support', () => {
    const { one } = running({ propose: () => ({ kind: 'busy' }) })
    expect(one.request(1, 'a').replies[0].result).toEqual({ kind: 'busy' })
    expect(one.step({ kind: 'read', id: 2, query: 'x' }).replies[0].result).toMatchObject({ kind: 'refused' })
  })

  it('lets the core change a message', () => {
    expect(() => running({ step: message => message.pop() }).one.hear(1, [1])).not.toThrow()
  })

  it('draws Math.random from the host, and restores it after an error', () => {
    const original = Math.random
    const { one } = running({
      tick() {
        throw new Error(`drew ${Math.random()}!`)
      },
    })
    expect(() => one.fire('tick')).toThrow('drew 0!')
    expect(Math.random).toBe(original)
  })

  it('names mistakes of a binding', () => {
    expect(() => running({ ready: () => ({}) })).toThrow('return null when there is no work')
    expect(() => running({ tick: undefined })).toThrow('must have a function `tick`')
    expect(() => running({}, Number.NaN)).toThrow('`period` must return')
    expect(() => tickProtocol({} as never)).toThrow('must have a function `period`')
  })
})
