import { constant, type Distribution } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import type { Effects, Input, Protocol, Status } from '../../contract.js'
import { answer } from '../clients.js'

export interface VrrpConfig {
  readonly members: number
  readonly interval: number
  readonly version: number
  readonly priorities: readonly number[]
  readonly preempt: boolean
  readonly preemptDelay: number
  readonly clientsLearn: Distribution
}

interface VrrpState {
  readonly self: number
  role: 'backup' | 'master' | 'stopped'
  master: number
  /** Whether clients use this master. */
  known: boolean
  /** Of a backup whose master has a lower priority. */
  preemption: 'none' | 'delayed' | 'due'
}

/** Priority 0: the master resigns. */
interface Advertisement {
  readonly priority: number
}

type Out = Effects<Advertisement>

/** The priority of the router that owns the address. It starts as master, whatever `nopreempt` and `preempt_delay` say. */
export const ADDRESS_OWNER = 255

function skew({ version, interval }: VrrpConfig, priority: number): number {
  return ((256 - priority) * (version === 2 ? SECOND : interval)) / 256
}

export const masterDown = (config: VrrpConfig, priority: number): number => 3 * config.interval + skew(config, priority)

/** VRRP, versions 2 (RFC 3768) and 3 (RFC 5798). It has no terms and no quorum. */
export const vrrp: Protocol<VrrpConfig, VrrpState, Advertisement> = {
  name: 'keepalived',
  init: (_, self) => ({ self, role: 'backup', master: -1, known: false, preemption: 'none' }),
  step,
  status,
  advance() {},
  skips: 'timers',
  describe: ({ priority }) => `advertisement, priority ${priority}`,
  listening: config => ({
    least: masterDown(config, Math.max(...config.priorities)),
    period: config.interval,
    leaderPatience: 0,
  }),
  stopped: (_, { role }) => role === 'stopped',
}

function step(config: VrrpConfig, state: VrrpState, input: Input<Advertisement>, out: Out): void {
  if (input.kind === 'start' && config.priorities[state.self] === ADDRESS_OWNER) {
    onTimer(config, state, out, 'master-down')
  } else if (input.kind === 'start') {
    listen(config, state, out)
  } else if (input.kind === 'timer') {
    onTimer(config, state, out, input.name)
  } else if (input.kind === 'request' || input.kind === 'read') {
    answer(status(config, state), input.id, out)
  } else if (input.kind === 'message') {
    const handle = state.role === 'master' ? onRival : onAdvertisement
    handle(config, state, out, input.from, input.message.priority)
  } else if (input.kind === 'stop') {
    if (state.role === 'master') advertise(config, state, out, 0)
    state.role = 'stopped'
  }
}

function listen(config: VrrpConfig, { self }: VrrpState, out: Out): void {
  out.after('master-down', constant(masterDown(config, config.priorities[self])))
}

function advertise(config: VrrpConfig, { self }: VrrpState, out: Out, priority = config.priorities[self]): void {
  for (let m = 0; m < config.members; m++) if (m !== self) out.send(m, { priority })
}

function onTimer(config: VrrpConfig, state: VrrpState, out: Out, name: string): void {
  if (name === 'advertise') {
    advertise(config, state, out)
  } else if (name === 'learn') {
    state.known = true
  } else if (name === 'master-down') {
    state.role = 'master'
    state.master = state.self
    state.known = false
    state.preemption = 'none'
    out.note('role', 'master')
    advertise(config, state, out)
    out.every('advertise', config.interval)
    out.after('learn', config.clientsLearn)
  } else if (state.preemption === 'delayed') {
    state.preemption = 'due'
  }
}

function onAdvertisement(config: VrrpConfig, state: VrrpState, out: Out, from: number, priority: number): void {
  const own = config.priorities[state.self]
  state.master = priority === 0 ? -1 : from
  if (priority === 0) return out.after('master-down', constant(skew(config, own)))
  if (!config.preempt || priority >= own) {
    state.preemption = 'none'
  } else if (config.preemptDelay === 0) {
    state.preemption = 'due'
  } else if (state.preemption === 'none') {
    state.preemption = 'delayed'
    out.after('preempt', constant(config.preemptDelay))
  }
  if (state.preemption !== 'due') listen(config, state, out)
}

/** Between equal priorities the higher address wins. Here the earlier member has it. */
function onRival(config: VrrpConfig, state: VrrpState, out: Out, from: number, priority: number): void {
  const own = config.priorities[state.self]
  if (priority < own || (priority === own && from > state.self)) return out.send(from, { priority: own })
  state.role = 'backup'
  state.master = from
  out.cancel('advertise')
  out.cancel('learn')
  out.note('hand-over', from)
  out.note('role', 'backup')
  listen(config, state, out)
}

function status(_: VrrpConfig, { role, master, known, preemption }: VrrpState): Status {
  return {
    role,
    term: 0,
    leader: master,
    serving: role === 'master' && known,
    lastIndex: 0,
    commitIndex: 0,
    pending: preemption === 'none' ? 0 : 1,
    step: role === 'master' && !known ? 'learn' : 'detect',
  }
}
