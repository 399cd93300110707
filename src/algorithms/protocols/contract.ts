import type { Distribution } from '../../base/distributions/index.js'
import type { Quorum } from '../quorum/index.js'
import type { FailoverStep, Silence } from './failover.js'

/** Plain JSON data: what may be stored, sent and kept in a protocol's state. */
export type Plain = null | boolean | number | string | readonly Plain[] | { readonly [key: string]: Plain }

/**
 * What a process has on its disk. `values` are overwritten one by one. `log` is a list that is appended to; its tail
 * can be cut and its head can be dropped. Places in it count from 0 and keep their numbers: `log[0]` has place
 * `dropped`. After a restart the host gives a process what was synced before the crash, and nothing else.
 */
export interface Stored {
  readonly values: { readonly [key: string]: Plain }
  readonly dropped: number
  readonly log: readonly Plain[]
}

/** One write to the disk. Writes of one `persist` are synced together or lost together. */
export type Write =
  /** With `label`, a counterexample calls the write so, and not by its key. */
  | { readonly kind: 'put'; readonly key: string; readonly value: Plain; readonly label?: string }
  /** Cuts the log before place `from`, which is not below `dropped` (0 cuts all), then appends. */
  | { readonly kind: 'append'; readonly from: number; readonly entries: readonly Plain[] }
  /** Drops all entries before place `before`. If that is beyond the end, the log is empty and continues at `before`. */
  | { readonly kind: 'drop'; readonly before: number }

/**
 * Names a request of a client, so that a repeated request is carried out only once (Ongaro's thesis, section 6.3). A
 * client counts its requests from 1 and sends the next one when it has the answer to the last.
 */
export interface Session {
  readonly client: number
  readonly sequence: number
}

/** What a host tells a process. `M` is the protocol's own message type. */
export type Input<M> =
  /** First input after `init`, at first start and after every restart. */
  | { readonly kind: 'start' }
  | { readonly kind: 'message'; readonly from: number; readonly message: M }
  | { readonly kind: 'timer'; readonly name: string }
  /** The writes of the `persist` that named this token are synced. */
  | { readonly kind: 'stored'; readonly token: number }
  /**
   * A client's request, sent directly or forwarded by another member; answered by `reply` with the same id.
   * A roaming client passes on the `context` of its last answer.
   */
  | {
      readonly kind: 'request'
      readonly id: number
      readonly command: Plain
      readonly session?: Session
      readonly context?: Plain
    }
  /** A client's read, which changes nothing; answered by `reply` with the result of the state machine. */
  | { readonly kind: 'read'; readonly id: number; readonly query: Plain; readonly context?: Plain }
  /**
   * An operator's order (change the members, transfer the leadership, open a session …) in the protocol's own terms.
   */
  | { readonly kind: 'operate'; readonly id: number; readonly operation: Plain }
  /** The failure detector of this process suspects a peer, or trusts it again. */
  | { readonly kind: 'suspect'; readonly peer: number }
  | { readonly kind: 'trust'; readonly peer: number }
  /** Answer to `readClock`, in microseconds of the node's own clock. */
  | { readonly kind: 'clock'; readonly reading: number }
  /** The process is asked to end, and may hand over first. Only for a protocol with `stopped`. */
  | { readonly kind: 'stop' }
  /** The process of a peer has ended, and its machine reset or refused a connection. Only with `seesRefusals`. */
  | { readonly kind: 'refused'; readonly peer: number }
  /** The disk has begun or ceased to hang. Only with `seesStalls`. */
  | { readonly kind: 'disk'; readonly isStalled: boolean }

/** What a process asks of its host. Valid only during the `step` that received it. */
export interface Effects<M> {
  /**
   * Messages are data. The host and the receiver never change them, and the sender must not change them after sending.
   */
  send(to: number, message: M): void
  /** Sets or replaces the timer `name`. It goes off once, after a time drawn from `law`, on the node's own clock. */
  after(name: string, distribution: Distribution): void
  /** Restarts the timer `name` with the time that was drawn before. Does nothing if the timer was never set. */
  again(name: string): void
  /**
   * A cadence: goes off every `period` microseconds until it is cancelled or set again. In a simulation, a cadence that
   * begins during the warm-up has a random phase: it first goes off within one period.
   */
  every(name: string, period: number): void
  cancel(name: string): void
  /**
   * Writes to disk; an input `stored` with this token follows when they are synced. Syncs complete in order. With `hold`,
   * all messages and replies from this call on wait until then, also those of later steps. A crash loses them.
   */
  persist(token: number, writes: readonly Write[], options?: { readonly hold?: boolean }): void
  /**
   * Applies a committed entry to the state machine of this process, in order, once after each start. The result depends
   * only on the commands applied so far, and is returned at once.
   */
  apply(index: number, command: Plain): Plain
  /** Reads from the state machine of this process, at once. */
  read(query: Plain): Plain
  /** The whole state of the state machine as data, for a snapshot; given at once. */
  capture(): Plain
  /** Replaces the state of the state machine by one that was captured after entry `index` was applied. */
  restore(index: number, captured: Plain): void
  reply(request: number, result: Plain): void
  /** A fact for traces and measures, such as `('role', 'leader')`. Never read back. */
  note(what: string, value: Plain): void
  /** A random draw, answered at once from a stream named after the process and the purpose. */
  draw(purpose: string, distribution: Distribution): number
  /** Asks for the wall clock, which may step; answered by the input `clock`. */
  readClock(): void
  /**
   * The node's monotonic clock in microseconds, returned at once. It drifts, never steps, and runs on while the process
   * is paused.
   */
  clock(): number
  /** For adapters, whose code cannot wait for `readClock`: the wall clock at once, and the number of this start. */
  wallClock?(): number
  starts?(): number
  /**
   * Asked by a member of a standby that knows of no primary. `isChosen`: the protocol would promote it. A host in which
   * failovers can fail answers whether it is promoted. After a refusal the member asks again at each input.
   */
  takesOver?(isChosen: boolean): boolean
  /**
   * Asked by a member of a standby whose host follows the writes itself; any other answers null. `candidates` is the
   * bit mask of the members that may take over, of those that this one reaches. `position` is higher for a newer copy.
   * `copyTime` is the length of this member's resynchronisation.
   */
  candidates?(): number | null
  position?(): number | null
  copyTime?(): number | null
}

/** A message or reply that waits for a sync. */
export type HeldOutput =
  { readonly to: number; readonly message: Plain } | { readonly id: number; readonly reply: Plain }

/** Answers of a consensus protocol to clients and operators. */
export type Reply =
  /** Committed, and applied here; `result` comes from the state machine. `index` is 0 for a read. */
  | { readonly kind: 'done'; readonly index: number; readonly result: Plain; readonly context?: Plain }
  /** Not carried out; ask that member, or any member if -1. */
  | { readonly kind: 'redirect'; readonly redirect: number }
  /** The request may or may not be carried out; a client with a session can repeat it. */
  | { readonly kind: 'unknown'; readonly redirect: number }
  /** Not carried out, because too many requests are in progress. */
  | { readonly kind: 'busy' }
  /** Not carried out, and a repeated request would fail for the same reason. */
  | { readonly kind: 'refused'; readonly why: string; readonly isUnsupported?: true }

/** Facts about a process, from which availability, the steady members of a leap and traces are computed. */
export interface Status {
  /** Role in the protocol's own words: follower, candidate, leader; primary, backup; … */
  readonly role: string
  /** Term, ballot round, epoch or view. */
  readonly term: number
  /** The peer this process believes to lead, or -1. */
  readonly leader: number
  /** True while this process leads its term and has committed an entry of it, so that it can serve. */
  readonly serving: boolean
  readonly lastIndex: number
  readonly commitIndex: number
  /** Number of requests or entries that are not committed, and of writes that are not synced. */
  readonly pending: number
  /** True while this process recovers from a crash or waits for its disk, and answers neither leaders nor candidates. */
  readonly recovering?: boolean
  /**
   * True while this process has left the leader of its term, and accepts nothing from it until the next election (ZAB).
   */
  readonly leftLeader?: boolean
  /** True while this leader refuses clients for a reason that needs no successor. Its outage is not a failover. */
  readonly keepsLead?: boolean
  /** With `seesStalls`: true from the input `disk` that begins a stall to the one that ends it. */
  readonly stalled?: boolean
  /** True while this process may lack writes, and so takes over only after it has heard from all members. */
  readonly awaitsAll?: boolean
  /** The quorum that commits in this process's present configuration; a majority of all members unless given. */
  readonly quorum?: Quorum
  /** The quorum that elects a leader, where it differs from the one that commits (Flexible Paxos). */
  readonly elects?: Quorum
  /** How far this process has come in a failover; `detect` outside of one. By default it follows from the roles. */
  readonly step?: FailoverStep
}

/**
 * The faults that a protocol claims to tolerate. Every protocol must tolerate messages that are lost, duplicated,
 * delayed or reordered, and any network partition.
 */
export interface FaultBudget {
  /** Members that can be down at once while the others continue, in the initial configuration. */
  readonly down: number
  /**
   * `disk`: a process restarts with all that it had synced, and any number of crashes is safe. `nothing`: it restarts
   * empty, and that is safe only while at most `down` members are down or recovering at any time.
   */
  readonly keeps: 'disk' | 'nothing'
  /**
   * Largest rate error of a clock, a fraction, at which the protocol is safe; null: safety does not depend on clocks.
   */
  readonly drift: number | null
  /** False: a paused or slow process can make the protocol unsafe. True unless given. */
  readonly pauses?: boolean
  /**
   * What differs by `Status.role`, for `nines check`. With `{ master: { down: 0 } }` the master restarts before progress
   * is required. A member counts with the role in which it crashed, and the outer `down` bounds all roles together.
   */
  readonly roles?: { readonly [role: string]: Partial<Pick<FaultBudget, 'down' | 'keeps'>> }
}

/** How a protocol detects silence with its own timers. The leap over quiet heartbeats depends on it. */
export interface Listening {
  /**
   * The shortest silence of the leader at which a follower acts, and the period of the leader's messages, in
   * microseconds.
   */
  readonly least: number
  readonly period: number
  /** A leader steps down after so long without an answer from a quorum; 0: it never does. */
  readonly leaderPatience: number
  /** True if a candidate changes nothing in a leader, nor in the members that hear it. */
  readonly ignoresCandidates?: boolean
}

/** When a group can stand still as a whole during a leap. Times are in microseconds. */
export interface Quiet {
  /** A leap lasts a multiple of this time. `advance` receives its length on the member's clock, in these periods. */
  readonly period: number
  /**
   * The group only repeats itself once a member has served and none has had `pending` work for so long. In any other
   * state it does so after twice this time without a note or a new status, until a timer or one of its `deadlines`.
   */
  readonly settles: number
  /** The ways in which lost or late messages alone could change its state. */
  readonly silences: readonly Silence[]
}

/**
 * A protocol is a deterministic state machine. `step` changes only the state that it is given, reads nothing else and
 * keeps no reference to its input. The state is plain data (JSON-safe), so a host can copy, store and compare it.
 *
 * @typeParam C configuration, the same for all members
 * @typeParam S state of one process
 * @typeParam M messages
 */
export interface Protocol<C, S, M> {
  readonly name: string
  /** The state of process `self` (an index into the members) when it starts with the contents of its disk. */
  init(config: C, self: number, stored: Stored): S
  step(config: C, state: S, input: Input<M>, out: Effects<M>): void
  status(config: C, state: S): Status
  /**
   * Updates what accumulates over `periods` whole periods of a cadence in which nothing else happens. A module may leave
   * it out; no quiet time is skipped then.
   */
  advance(config: C, state: S, cadence: string, periods: number): void
  /** One short line for traces, such as `append t3 prev 7/2 +1 commit 7`. */
  describe(message: M): string
  /** Absent where the protocol claims no agreement (primary–backup). */
  budget?(config: C): FaultBudget
  /** Absent where the host's failure detector watches the members. */
  listening?(config: C): Listening
  /** Replaces `listening` in a preset whose members poll with several periods. */
  quiet?(config: C): Quiet
  /**
   * With `quiet`: the times until the member acts by its clock and not by a timer, negative once they have passed.
   * `advance` brings them nearer.
   */
  deadlines?(config: C, state: S, hasQuorum: boolean): number[]
  /**
   * What a simulation may skip in addition to the heartbeats of a settled leader.
   *
   * - `waits`: any time until the next timer or suspicion. Heartbeats set no timer, and one that repeats the last
   *   changes nothing. It needs the host's failure detector.
   * - `elections`: those of members without a quorum. They only try again, and keep no reading of the clock.
   * - `timers`: the time until a timer that no heartbeat has set again for four rounds.
   */
  readonly skips?: 'waits' | 'elections' | 'timers'
  /**
   * How many members are meant to serve at once: one unless given. With one leader, the time in which two members serve
   * is measured and reported (R404).
   */
  readonly leaders?: 'one' | 'several'
  /**
   * The reading of its own clock until which a serving process answers clients without a quorum: the end of its lease,
   * or 0 where every answer needs a quorum. Without this function a process counts for as long as it says `serving`.
   */
  aloneUntil?(config: C, state: S): number
  /** True if the state holds objects of foreign code. `nines check` then neither copies nor compares it. */
  readonly opaque?: boolean
  /** Timers that belong to a runtime, such as those of TCP. They say nothing of the protocol's time scale. */
  readonly runtimeTimers?: readonly string[]
  /** True while conditions cannot see the state of a process, because its `async` start has not ended. */
  isStarting?(state: S): boolean
  /** Notes on what the code was checked without. */
  omissions?(): readonly string[]
  /** The addresses that a process has called, and that never answered. */
  unreached?(state: S): readonly string[]
  /**
   * Whether a process that received `stop` is ready to exit. It runs on until then, or until its grace period ends.
   * Without this function it receives no `stop`.
   */
  stopped?(config: C, state: S): boolean
  /** True if processes receive `refused`: when the process of a peer ends, and for each message to it afterwards. */
  readonly seesRefusals?: boolean
  /** With `seesRefusals`: true if `refused` also answers each message to a process that hangs while its machine runs. */
  readonly seesHangs?: boolean
  /** True if processes receive `disk` in a simulation. Others notice a stall only by their late syncs. */
  readonly seesStalls?: boolean
}

/** What an invariant sees of one member. It must change nothing. */
export interface MemberView<S> {
  readonly name: string
  /** Null while the member is down, like `status`. */
  readonly state: S | null
  readonly status: Status | null
  readonly paused: boolean
  /** The reading of its monotonic clock, in microseconds. */
  readonly clock: number
  /** What it has synced. */
  readonly stored: Stored
}

/** A condition that `nines check` tests after every step. It returns true, or else false or a text that says what is wrong. */
export type Invariant<C, S> = (members: readonly MemberView<S>[], config: C) => boolean | string

/**
 * Members that differ only by their numbers. Each function returns a copy in which member `m` is called `to[m]`. A
 * function can be left out if its data names no member.
 */
export interface Symmetry<C, S = unknown, M = unknown> {
  members(config: C): readonly number[]
  state?(state: S, to: readonly number[]): S
  message?(message: M, to: readonly number[]): M
  stored?(stored: Stored, to: readonly number[]): Stored
  write?(write: Write, to: readonly number[]): Write
}
