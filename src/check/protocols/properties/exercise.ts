import { hasReads } from '../host/workload.js'
import { type FaultKind, isOwnCondition, type Subject } from '../subject.js'

/** The events without which a property holds trivially. They are bits, so that those of many runs can be merged. */
export const SERVED = 1
export const APPLIED = 2
export const ACKNOWLEDGED = 4
/** A store answered a read after it had acknowledged a write. */
export const READ_BACK = 8
/** The group had to work again after the faults. */
export const RECOVERED = 16
/** A client read a key after it had written it, or after it had read a written value there. */
export const READ_OWN = 32
export const READ_AGAIN = 64
/** After the faults: the conditions of `eventually` were tested; a written key was read; two members answered that read. */
export const AWAITED = 128
export const READ_FINALLY = 256
export const COMPARED = 512
/** The judge gave up on the history of a run. */
export const UNDECIDED = 1024
/** A run ended before the group could be required to work. */
export const CUT_SHORT = 2048
/** A member of a module served, and would have answered without a quorum. */
export const ALONE = 4096
/** The conditions of `whileDown` were tested while a member was down. */
export const AWAITED_DOWN = 8192
/** What some faults need to reach a protocol. */
export const SENT = 16_384
export const PERSISTED = 32_768
export const READ_WALL_CLOCK = 65_536
/** The invariants saw all members after their start, at the same time. */
export const STARTED = 131_072
/** A group stayed stuck after the faults, and so did not show whether it has kept its last acknowledged write. */
export const WRITE_UNSHOWN = 262_144
/** The code of a user read a clock; and a run recovered only in the further time that such code gets. */
export const READ_CLOCK = 1 << 19
export const AWAITED_CLOCK = 1 << 20
/** All members were paused for the shortest of the long pauses. The next bits stand for the longer ones. */
export const PAUSED_LONG = 1 << 21

/** Why a kind of fault cannot have reached a module in runs with these events; null if it can. */
export function whyUnfelt(kind: FaultKind, events: number, { module }: Subject): string | null {
  const unless = (event: number, reason: string): string | null =>
    module !== null && !(events & event) ? reason : null
  if (kind === 'clock-step') return unless(READ_WALL_CLOCK, 'the protocol reads no wall clock')
  if (kind === 'slow-disk' || kind === 'disk-stall') return unless(PERSISTED, 'the protocol writes nothing to its disk')
  const isOfNetwork = ['loss', 'duplicate', 'delay', 'reorder', 'partition'].includes(kind)
  return isOfNetwork ? unless(SENT, 'the members send each other nothing') : null
}

/** Whether a built-in property is about something that a protocol does not have: a leader, a log or stored values. */
export function isForeignTo(subject: Subject, property: string): boolean {
  const { protocol, traits, behaviour } = subject
  if (isOwnCondition(subject, property) || traits.claims?.some(name => name === property)) return false
  if (property === 'one-leader' || property === 'one-at-a-time')
    return protocol.leaders === 'several' || !traits.hasLeader
  if (property === 'progress') return !traits.hasLeader && !behaviour.answersWrites
  return !behaviour.isStore && !behaviour.applies.includes(true)
}

const DRIFTED = 'clocks drifted by more than 1% in every run'

/** Why runs with these events could not have broken a property; null if they could. */
export function whyUnexercised(property: string, events: number, subject: Subject): string | null {
  const { behaviour, traits, model, workload, eventually } = subject
  const unless = (event: number, reason: string): string | null => ((events & event) === 0 ? reason : null)
  const logless = unless(
    APPLIED,
    behaviour.applies.includes(true) ? 'no command was applied' : 'the protocol applies no commands',
  )
  const cut = (events & CUT_SHORT) === 0 ? null : 'a wait of the protocol takes more steps than a run has'
  if (isOwnCondition(subject, property)) {
    if (!eventually.some(([name]) => name === property))
      return subject.protocol.isStarting ? unless(STARTED, 'the `start` of a member never returns or resolves') : null
    const allUp =
      subject.budget.down === 0 ? 'the `budget` lets no member stay down' : 'no run ended with a member down'
    return (
      cut ?? unless(AWAITED, DRIFTED) ?? (traits.whileDown?.includes(property) ? unless(AWAITED_DOWN, allUp) : null)
    )
  }
  switch (property) {
    case 'one-leader':
      return unless(SERVED, 'no member served')
    case 'one-at-a-time': {
      const { module, protocol } = subject
      const alone = protocol.opaque
        ? 'members are taken to ask a quorum before every answer; if they do not, set `answersAlone`'
        : 'by `aloneUntil`, no member ever answered without a quorum'
      return (
        unless(SERVED, 'no member served') ?? (module !== null && protocol.aloneUntil ? unless(ALONE, alone) : null)
      )
    }
    case 'agreement':
      return logless
    case 'validity':
      if (workload === null || !(hasReads(workload) || subject.properties.has('linearizable'))) return logless
      return logless && unless(READ_BACK, 'no read was answered after a write')
    case 'read-your-writes':
      return unless(READ_OWN, 'no client read a value after its own write')
    case 'monotonic-reads':
      return unless(READ_AGAIN, 'no client read again after it had read a written value')
    case 'convergence':
      return cut ?? unless(COMPARED, 'no two members answered a read after a write')
    case 'durability':
      if ((events & READ_FINALLY) !== 0 && cut === null) return null
      return (model === null ? logless : null) ?? unless(ACKNOWLEDGED, 'no write was acknowledged')
    case 'fresh-reads':
    case 'linearizable':
      return unless(
        READ_BACK,
        behaviour.isStore ? 'no read was answered after a write' : 'the protocol stores no values',
      )
    case 'progress':
      if (cut !== null) return cut
      return unless(
        RECOVERED,
        traits.hasLeader || behaviour.answersWrites ? DRIFTED : 'the protocol has no leader and answers no writes',
      )
    default:
      return null
  }
}
