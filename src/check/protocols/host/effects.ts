import type { Effects, HeldOutput, Plain } from '../../../algorithms/protocols/index.js'
import type { Distribution } from '../../../base/distributions/index.js'
import { CheckError } from '../check-error.js'
import type { Subject } from '../subject.js'
import { type Contents, outcomeOf } from './contents.js'
import { requireDistribution, requireWrites, shown } from './contract.js'
import { type Machine, type Member, type Timer, timerOf } from './member.js'
import type { ExitEffects } from './runtime.js'
import { KEY, type Observation } from './step.js'
import { isCommand } from './workload.js'

/** What the effects of a member need of their host. */
export interface EffectsHost {
  readonly now: number
  readonly subject: Subject
  readonly members: readonly Member[]
  /** Exhaustive search does not keep timers that are not set. It assumes that `again` names one that was set before. */
  readonly forgetsTimers: boolean
  send(from: number, to: number, message: unknown): void
  arm(member: number, timer: Timer): void
  persisted(member: number): void
  /** Returns whether a write of the member makes the output wait. */
  hold(member: number, output: HeldOutput): boolean
  observe(observation: Observation): void
  draw(distribution: Distribution): number
  /** `input`: the wall clock, whose reading follows as an input. */
  readsClock(which: 'monotonic' | 'wall' | 'input'): void
  takesTimestamp(): void
  readonly judge: { checkStep(members: readonly Member[], moved: number, now: number): void }
  readonly scheduler: { noted?(what: string, value: Plain): void }
}

/** The effects of member `m`. They are closures, so that a protocol that wraps another one can spread them. */
export function effectsOf(host: EffectsHost, m: number): Effects<unknown> & ExitEffects {
  const member = host.members[m]
  const { workload } = host.subject
  const contents = (): Contents => (member.machine.value || {}) as Contents
  const set = (name: string, distribution: Distribution, repeats: boolean): void => {
    let timer = timerOf(member, name)
    if (timer?.law !== distribution) requireDistribution('after', distribution)
    if (timer === undefined) {
      if (typeof name !== 'string' || name === '')
        throw new CheckError(`a timer was named ${shown(name)}`, 'name timers by texts')
      member.timers.push((timer = { name, law: distribution, repeats, since: -1, drawn: -1, version: 0 }))
    }
    timer.law = distribution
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
      if (member.storage.unsynced.length === 0 || !host.hold(m, { to, message: message as Plain }))
        host.send(m, to, message)
    },
    after: (name, distribution) => set(name, distribution, false),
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
    persist(token, writes, options) {
      requireWrites(writes)
      if (options === undefined || !holds(options)) member.storage.persist(token, writes)
      else member.storage.unsynced.push({ token, writes, held: [] })
      host.persisted(m)
    },
    apply(index, given) {
      if (!Number.isInteger(index) || index < 0)
        throw new CheckError(`\`apply\` was given ${shown(index)} as the index`, 'call apply(index, command)')
      const { machine } = member
      const stated = workload !== null && isCommand(workload, given) ? given : null
      const command = stated?.value ?? commandOf(given, workload === null)
      const keys = stated === null ? undefined : stated.op === 'txn' ? [...stated.write!] : [stated.key!]
      host.observe({ kind: 'applied', member: m, index, command, keys, count: machine.count, after: machine.index })
      machine.index = index
      if (command === 0) return null
      machine.count += 1
      if (stated !== null) {
        const [result, after] = outcomeOf(workload!.model, contents(), stated)
        machine.value = after
        return result
      }
      if (typeof command === 'number') machine.value = command
      return machine.count
    },
    read(query) {
      const key = typeof query === 'string' ? query : KEY
      if (workload !== null) return outcomeOf(workload.model, contents(), { op: 'read', key, value: 0 })[0]
      return (key === KEY && member.machine.value) || null
    },
    capture: () => ({ count: member.machine.count, value: member.machine.value }),
    restore(index, captured) {
      const { count, value } = (captured ?? { count: 0, value: 0 }) as Partial<Machine>
      if (count === undefined || value === undefined)
        throw new CheckError(`\`restore\` was given ${shown(captured)}`, 'give it what `capture` returned')
      member.machine = { index, count, value }
    },
    reply(id, reply) {
      if (!host.hold(m, { id, reply })) host.observe({ kind: 'replied', member: m, id, reply })
    },
    note: (what, value) => host.scheduler.noted?.(what, value),
    draw(_purpose, distribution) {
      requireDistribution('draw', distribution)
      return host.draw(distribution)
    },
    readClock: () => host.readsClock('input'),
    clock() {
      host.readsClock('monotonic')
      return host.now * member.rate
    },
    wallClock() {
      host.readsClock('wall')
      return host.now * member.rate + member.offset
    },
    starts: () => member.starts,
    timestamp: () => host.takesTimestamp(),
    exits: () => host.judge.checkStep(host.members, m, host.now),
  }
}

function holds(options: { readonly hold?: boolean }): boolean {
  const hold = options?.hold ?? false
  let isValid = typeof options === 'object' && typeof hold === 'boolean'
  for (const key in options) isValid &&= key === 'hold'
  if (isValid) return hold
  throw new CheckError(`\`persist\` was given ${shown(options)} as its options`, 'give { hold: true }, or nothing')
}

function commandOf(command: Plain, isRegister: boolean): number | string {
  if (command === null) return 0
  const { key, value } = (command ?? {}) as { readonly key?: Plain; readonly value?: Plain }
  return isRegister && key === KEY && typeof value === 'number' && value > 0 ? value : String(JSON.stringify(command))
}
