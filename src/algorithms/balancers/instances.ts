/**
 * Several balancers with one policy, such as sidecars or the workers of nginx. Each has its own state, and sees only its
 * own requests. All hear of health checks and operators' orders at once.
 */
import type { Stream } from '../../base/random/index.js'
import { noReleases, type Policy, type PolicyEvent, type Release } from './contract.js'
import { murmurMix } from './hashes/integer-mix.js'

export interface InstancesState<S> {
  readonly each: readonly S[]
  /** Makes the instances of requests differ from trial to trial. */
  salt: number
  /** No instance needs a `clock` event before this time. */
  due: number
  /** The instance that was called last, or -1 if all were. Only that can have new probes. */
  last: number
}

/** A load probe, with the instance that awaits its answer. */
export interface Probe {
  readonly server: number
  readonly instance: number
}

/** JSON has no infinity. */
const NEVER = Number.MAX_SAFE_INTEGER
const WORDS = 2 ** 32

/** The instance of a request. A hash is as good as a draw, and leaves nothing to remember until the request ends. */
export const instanceOf = ({ each, salt }: InstancesState<unknown>, id: number): number =>
  murmurMix(id + salt) % each.length

/** The instance that an event concerns, or -1 for all. */
function addresseeOf(state: InstancesState<unknown>, event: PolicyEvent): number {
  if (event.kind === 'load') return event.instance ?? instanceOf(state, event.id ?? 0)
  return event.kind === 'sent' || event.kind === 'ended' || event.kind === 'gone' ? instanceOf(state, event.id) : -1
}

/** The policy of `count` balancers. It has the optional methods of `one`, except `probes`: see `probesOfInstances`. */
export function withInstances<C, S>(one: Policy<C, S>, count: number): Policy<C, InstancesState<S>> {
  type State = InstancesState<S>
  const dueOf = (own: S): number => Math.min(NEVER, one.due?.(own) ?? NEVER)
  const firstDue = (each: readonly S[]): number => each.reduce((first, own) => Math.min(first, dueOf(own)), NEVER)
  const stateFor = (state: State, id: number): S => state.each[instanceOf(state, id)]
  const total = ({ each }: State, countIn: (own: S) => number): number =>
    each.reduce((sum, own) => sum + countIn(own), 0)

  function noteCall(state: State, instance: number): void {
    state.last = instance
    if (one.due !== undefined) state.due = Math.min(state.due, dueOf(state.each[instance]))
  }

  function tellAll(config: C, state: State, event: PolicyEvent): readonly Release[] {
    const isConcerned = (own: S): boolean => event.kind !== 'clock' || dueOf(own) <= event.now
    const releases = state.each.flatMap(own => (isConcerned(own) ? one.tell(config, own, event) : noReleases))
    state.last = -1
    state.due = firstDue(state.each)
    return releases
  }

  const all: Policy<C, State> = {
    name: one.name,
    init(config) {
      const each = Array.from({ length: count }, () => one.init(config))
      return { each, salt: 0, due: firstDue(each), last: -1 }
    },
    begun(config, state, share) {
      state.salt = Math.floor(share * WORDS)
      // They were started at different times, so their intervals do not end together.
      for (const [i, own] of state.each.entries()) one.begun?.(config, own, murmurMix(state.salt - i) / WORDS)
      state.due = firstDue(state.each)
    },
    pick(config, state, request, stream) {
      const instance = instanceOf(state, request.id)
      const choice = one.pick(config, state.each[instance], request, stream)
      noteCall(state, instance)
      return choice
    },
    keep(config, state, request, server, stream) {
      const instance = instanceOf(state, request.id)
      const choice = one.keep?.(config, state.each[instance], request, server, stream) ?? null
      noteCall(state, instance)
      return choice
    },
    tell(config, state, event) {
      const instance = addresseeOf(state, event)
      if (instance < 0) return tellAll(config, state, event)
      const releases = one.tell(config, state.each[instance], event)
      noteCall(state, instance)
      return releases
    },
    connected: (state, server, id) => one.connected?.(stateFor(state, id), server, id),
    panics: state => total(state, own => one.panics?.(own) ?? 0),
    ejections(config, state) {
      const isOn = (one.ejections?.(config, state.each[0]) ?? null) !== null
      return isOn ? total(state, own => one.ejections!(config, own)!) : null
    },
  }
  // The host acts on the mere presence of these methods.
  if (one.retry !== undefined)
    all.retry = (config, state, request, ending) => one.retry!(config, stateFor(state, request.id), request, ending)
  if (one.due !== undefined) all.due = ({ due }) => (due === NEVER ? Infinity : due)
  if (one.listening !== undefined) {
    all.listening = ({ each }, server, listens) => {
      for (const own of each) one.listening!(own, server, listens)
    }
  }
  return all
}

/** The probes that the instances want to send now. */
export function probesOfInstances<C, S>(
  one: Policy<C, S>,
  config: C,
  { each, last }: InstancesState<S>,
  stream: Stream,
): Probe[] {
  return (last < 0 ? [...each.keys()] : [last]).flatMap(instance =>
    (one.probes?.(config, each[instance], stream) ?? []).map(server => ({ server, instance })),
  )
}
