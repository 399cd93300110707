import type { Effects, Plain } from '../../../algorithms/protocols/index.js'
import type { Law } from '../../../base/laws/index.js'
import { CheckError } from '../check-error.js'
import { requireLaw, requireWrites, shown } from './contract.js'
import { type Machine, type Member, type Timer, timerOf } from './member.js'
import { KEY, type Observation } from './step.js'

/** What the effects of a member need of their host. */
export interface EffectsHost {
  readonly now: number
  readonly members: readonly Member[]
  /** Exhaustive search does not keep timers that are not set. It assumes that `again` names one that was set before. */
  readonly forgetsTimers: boolean
  send(from: number, to: number, message: unknown): void
  arm(member: number, timer: Timer): void
  persisted(member: number): void
  observe(observation: Observation): void
  draw(law: Law): number
  readsClock(wall: boolean): void
}

/** The effects of member `m`. They are closures, so that a protocol that wraps another one can spread them. */
export function effectsOf(host: EffectsHost, m: number): Effects<unknown> {
  const member = host.members[m]
  const set = (name: string, law: Law, repeats: boolean): void => {
    let timer = timerOf(member, name)
    if (timer?.law !== law) requireLaw('after', law)
    if (timer === undefined) {
      if (typeof name !== 'string' || name === '')
        throw new CheckError(`a timer was named ${shown(name)}`, 'name timers by texts')
      member.timers.push((timer = { name, law, repeats, since: -1, drawn: -1, version: 0 }))
    }
    timer.law = law
    timer.repeats = repeats
    timer.drawn = -1
    host.arm(m, timer)
  }
  return {
    send(to, message) {
      if (typeof to !== 'number' || host.members[to] === undefined) {
        throw new CheckError(
          `\`send\` was given ${shown(to)} as the receiver`,
          `members have the numbers 0 to ${host.members.length - 1}`,
        )
      }
      host.send(m, to, message)
    },
    after: (name, law) => set(name, law, false),
    every(name, period) {
      if (!(Number.isFinite(period) && period > 0)) {
        throw new CheckError(
          `\`every\` was given ${shown(period)} as the period`,
          'give a positive number of microseconds',
        )
      }
      set(name, { kind: 'constant', value: period }, true)
    },
    again(name) {
      const timer = timerOf(member, name)
      if (timer !== undefined && !timer.repeats) host.arm(m, timer)
      else if (timer === undefined && host.forgetsTimers) set(name, { kind: 'constant', value: 1 }, false)
    },
    cancel(name) {
      const timer = timerOf(member, name)
      if (timer !== undefined) timer.since = -1
    },
    persist(token, writes) {
      requireWrites(writes)
      member.storage.persist(token, writes)
      host.persisted(m)
    },
    apply(index, given) {
      if (!Number.isInteger(index) || index < 0)
        throw new CheckError(`\`apply\` was given ${shown(index)} as the index`, 'call apply(index, command)')
      const { machine } = member
      const command = commandOf(given)
      host.observe({ kind: 'applied', member: m, index, command, count: machine.count, after: machine.index })
      machine.index = index
      if (command === 0) return null
      if (typeof command === 'number') machine.value = command
      return ++machine.count
    },
    read: () => member.machine.value || null,
    capture: () => ({ count: member.machine.count, value: member.machine.value }),
    restore(index, captured) {
      const { count, value } = (captured ?? { count: 0, value: 0 }) as Partial<Machine>
      if (count === undefined || value === undefined)
        throw new CheckError(`\`restore\` was given ${shown(captured)}`, 'give it what `capture` returned')
      member.machine = { index, count, value }
    },
    reply: (id, reply) => host.observe({ kind: 'replied', member: m, id, reply }),
    note() {},
    draw(_purpose, law) {
      requireLaw('draw', law)
      return host.draw(law)
    },
    readClock: () => host.readsClock(true),
    clock() {
      host.readsClock(false)
      return host.now * member.rate
    },
  }
}

function commandOf(command: Plain): number | string {
  if (command === null) return 0
  const { key, value } = (command ?? {}) as { readonly key?: Plain; readonly value?: Plain }
  return key === KEY && typeof value === 'number' && value > 0 ? value : String(JSON.stringify(command))
}
