import { expect, it } from 'vitest'
import { contenderTimers, newContender } from '../../../../src/algorithms/protocols/presets/lock/contender.js'

it.each([false, true])('a holder without an answer repeats its renewal until the deadline (failsafe: %s)', failsafe => {
  const config = { store: [2], contenders: [0, 1], resource: [], period: 10, givesUp: 30, failsafe }
  const me = { ...newContender(0), role: 'primary' }
  const timers = new Set()
  /** Fires a timer, and returns the serial numbers of the requests that go to the store. */
  const fire = name => {
    const serials = []
    const used = {
      send: (to, { serial }) => to === 2 && serials.push(serial),
      after: timer => timers.add(timer),
      cancel: timer => timers.delete(timer),
    }
    timers.delete(name)
    contenderTimers[name](config, me, new Proxy(used, { get: (target, key) => target[key] ?? (() => 0) }))
    return serials
  }
  expect(['loop', 'repeat', 'loop', 'repeat'].map(fire)).toEqual([[1], [1], [], [1]])
  expect(fire('deadline')).toEqual([])
  expect(timers).not.toContain('repeat')
  expect(me.role).toBe(failsafe ? 'primary' : 'standby')
  expect(fire('loop')).toEqual([2])
})
