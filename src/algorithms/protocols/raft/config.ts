import { type Distribution, quantile } from '../../../base/distributions/index.js'

/**
 * Raft: Ongaro & Ousterhout, USENIX ATC 2014 (extended version), and Ongaro's thesis, "Consensus: Bridging Theory and
 * Practice", 2014. Durations in microseconds; the same for all members.
 *
 * Where etcd's raft (go.etcd.io/raft) goes another way than the thesis, an option chooses; the thesis' way is the
 * default:
 *
 * | what                                          | thesis (default)                                                          | etcd                                                                | option              |
 * | --------------------------------------------- | ------------------------------------------------------------------------- | ------------------------------------------------------------------- | ------------------- |
 * | a new configuration is used                   | as soon as it is in the log (4.1)                                         | when its entry is applied                                           | `configurationWhen` |
 * | a removed or demoted leader                   | steps down when its removal is committed (4.2.2)                          | goes on, unless told to step down                                   | `stepDownOnRemoval` |
 * | a server outside its last configuration       | starts elections until the change is committed (4.2.2)                    | never starts one                                                    | `configurationWhen` |
 * | a leader may change the configuration         | once an entry of its own term is committed (erratum of 2015)              | once all it found in its log is applied                             | `ways`              |
 * | heartbeats                                    | empty AppendEntries, which repeat what was lost                           | `MsgHeartbeat` with min(match, commit); its answer prompts a repeat | `heartbeats`        |
 * | followers learn of a commit                   | with the next AppendEntries or heartbeat                                  | at once, by an empty AppendEntries                                  | `commitNews`        |
 * | a new election timeout is drawn               | at each reset, as LogCabin                                                | at each change of term or role, which restarts the wait             | `redraw`            |
 * | a candidate asks for votes                    | when its own vote is synced                                               | at once, where the rest of its log is                               | `campaign`          |
 * | a candidate leads                             | when its own vote is synced                                               | with any majority, its own vote synced or not                       | none: as the thesis |
 * | a candidate repeats unanswered requests       | yes (5.1)                                                                 | no; the next election asks again                                    | `ways`              |
 * | a candidate refused by a majority             | waits for its timer                                                       | becomes a follower at once                                          | `ways`              |
 * | votes are refused while a leader is heard     | with PreVote, CheckQuorum, leases, or new members (4.2.3, 9.6)            | with CheckQuorum alone                                              | `stickiness`        |
 * | a vote where a leader of the term is known    | is granted if none was given (figure 2)                                   | is refused, unless given to the same                                | `ways`              |
 * | a pre-vote granted late                       | counts for the term asked about                                           | counts for the one asked about now                                  | `ways`              |
 * | requests of an earlier term                   | are answered with the present term                                        | are passed over, but where PreVote or CheckQuorum need the answer   | `ways`              |
 * | an AppendEntries from before the commit index | is compared as any other                                                  | is answered with the commit index                                   | `ways`              |
 * | a probe                                       | is one message a heartbeat                                                | is one with entries; empty ones are free                            | `ways`              |
 * | entries go to all                             | as the window allows                                                      | one message each, empty ones too                                    | `ways`              |
 * | how far back a leader looks after a refusal   | one entry (figure 2), or by terms (5.3)                                   | by terms, with hints by both sides                                  | `backtracking`      |
 * | a leader looks for its quorum                 | at each heartbeat, back over an election timeout (6.2)                    | once an election timeout, since the last look                       | `RawNode`           |
 * | a read waits for a round of heartbeats        | begun after it; reads gather while one is under way (6.4)                 | of its own                                                          | `ways`              |
 * | a leader's lease                              | from the sending of what a quorum answered, less drift (6.4.1)            | as long as CheckQuorum lets it lead, which can be too long          | `ways`              |
 * | a request at a follower                       | is sent back with the leader's name (6.2)                                 | is handed on to the leader                                          | `forwarding`        |
 * | a snapshot goes to                            | one that was heard within an election timeout; again when no answer comes | one heard since the last look; again when the transport reports     | `ways`, `RawNode`   |
 * | entries are applied                           | as soon as committed                                                      | when the application says so                                        | `RawNode`           |
 *
 * `etcdWays` chooses etcd's way wherever an option does; `RawNode` has all of them. In both a snapshot is one message
 * (the thesis sends it in pieces). Three of etcd's ways have a price, which the distributions show when they are mixed freely
 * with crashes: configurations used when applied can leave a group without a leader, when the one with the longest log
 * has applied its own removal and the others do not know of it; an election timeout redrawn at each term lets processes
 * with fast clocks and old logs keep slow ones from ever standing, without PreVote; and its lease is not safe by
 * itself.
 */
export interface RaftConfig {
  /** Processes, members at first or later; they are numbered from 0. */
  readonly members: number
  /** Drawn at the moments that `redraw` names; the paper recommends uniform on 150–300 ms (section 9.3). */
  readonly electionTimeout: Distribution
  /** Period of a leader's heartbeats, and of a candidate's repeated requests to peers that have not answered. */
  readonly heartbeat: number
  /**
   * When a new election timeout is drawn. `each-reset` (the default): at every valid AppendEntries, granted vote and
   * election, as LogCabin's `setElectionTimer` and AvailSim, the programs behind the paper, do. `each-election`: only
   * when a process starts an election, and when it starts up or steps down from leading; in between the old value is
   * armed again. `each-term`: at every change of term or role, which also restarts the wait, as etcd's `reset` does.
   * The paper (section 5.2) asks only for what all do: "Each candidate restarts its randomized election timeout at the
   * start of an election". One wait has the same distribution under the first two; they differ in whether a process that drew a
   * short timeout keeps being the first.
   */
  readonly redraw?: 'each-reset' | 'each-election' | 'each-term'
  /**
   * How a leader finds the last entry shared with a follower: figure 2 as it stands, or the end of section 5.3
   * (default).
   */
  readonly backtracking?: 'by-one' | 'by-term'
  /** Maximum number of entries in one AppendEntries; 64 unless given. */
  readonly batch?: number
  /** Maximum number of entries sent to a follower before it acknowledges them; 256 unless given. */
  readonly window?: number
  /** Maximum number of uncommitted entries in a leader's log. Further requests are rejected; 1024 unless given. */
  readonly backlog?: number

  /** The first voters, ascending; all members except learners unless given. */
  readonly voters?: readonly number[]
  /** The first learners, which receive the log and have no vote, ascending (4.2.1); none by default. */
  readonly learners?: readonly number[]
  /** Members to which any other leader transfers its leadership; none by default. */
  readonly preferred?: readonly number[]

  /** Whether a process asks if it could win an election before it raises its term (9.6). False unless given. */
  readonly preVote?: boolean
  /** Whether a leader that has heard from no quorum for an election timeout steps down (6.2). False unless given. */
  readonly checkQuorum?: boolean
  /**
   * Whether a member ignores requests for votes within the shortest election timeout after it heard a leader (4.2.3). A
   * transfer of leadership overrides it. Unless given: true with `checkQuorum` or lease reads, and after a change of
   * members, since a removed member may not know of its removal. With `preVote` alone it holds for pre-votes only
   * (9.6).
   */
  readonly stickiness?: boolean

  /**
   * `index` (default): a round of heartbeats confirms each batch of reads (6.4). `lease`: the leader's clock does
   * (6.4.1).
   */
  readonly reads?: 'index' | 'lease'
  /** Largest rate error of a clock, a fraction, at which a lease read is safe; 0.001 unless given. */
  readonly driftBound?: number

  /** Entries applied between snapshots; 0, the default: only when an operator orders one. */
  readonly snapshotEvery?: number
  /** Entries before a snapshot that stay in the log for followers that lag slightly behind; 0 unless given. */
  readonly keepEntries?: number

  /** When a configuration takes effect; the table above has the price of `applied`. */
  readonly configurationWhen?: 'appended' | 'applied'
  readonly heartbeats?: 'append' | 'separate'
  readonly commitNews?: 'with-next' | 'at-once'
  readonly campaign?: 'synced' | 'at-once'
  /** True unless given. */
  readonly stepDownOnRemoval?: boolean
  /** Whether a follower forwards requests to the leader. False unless given. Reads are always forwarded. */
  readonly forwarding?: boolean
  readonly ways?: 'thesis' | 'etcd'

  /** Maximum number of open client sessions (6.3); 1024 unless given. */
  readonly sessions?: number
  /**
   * Time after which a leader abandons a transfer of its leadership; the shortest election timeout unless given (3.10).
   */
  readonly transferTimeout?: number

  /**
   * Maximum number of unanswered AppendEntries with entries to one follower; 0, the default: only `window` limits them.
   */
  readonly inflightMessages?: number
  /**
   * Maximum number of bytes of commands: unacknowledged by one follower, in one message, and uncommitted in a leader's
   * log; 0, the default: no limit.
   */
  readonly inflightBytes?: number
  readonly batchBytes?: number
  readonly backlogBytes?: number
}

export const defaultBatch = 64
export const defaultWindow = 256
export const defaultBacklog = 1024
export const defaultSessions = 1024
export const defaultDriftBound = 0.001

/** etcd's choice for every option where it differs from the thesis. */
export const etcdWays = {
  redraw: 'each-term',
  backtracking: 'by-term',
  configurationWhen: 'applied',
  heartbeats: 'separate',
  commitNews: 'at-once',
  campaign: 'at-once',
  stepDownOnRemoval: false,
  forwarding: true,
  ways: 'etcd',
} as const satisfies Partial<RaftConfig>

/** The shortest election timeout that can be drawn. */
export function leastElectionTimeout({ electionTimeout }: RaftConfig): number {
  if (electionTimeout.kind === 'uniform') return electionTimeout.low
  if (electionTimeout.kind === 'constant') return electionTimeout.value
  return quantile(electionTimeout, 0)
}

/** Heartbeats without an answer from a quorum, after which a leader steps down. */
export function checkQuorumRounds(config: RaftConfig): number {
  return Math.max(1, Math.ceil(leastElectionTimeout(config) / config.heartbeat))
}

/** Length of a lease on the leader's clock, if the slowest and the fastest clock are `driftBound` wrong (6.4.1). */
export function leaseDuration(config: RaftConfig): number {
  const drift = config.driftBound ?? defaultDriftBound
  return (leastElectionTimeout(config) * (1 - drift)) / (1 + drift)
}

/** The first voters. */
export function firstVoters({ members, voters, learners = [] }: RaftConfig): readonly number[] {
  if (voters !== undefined) return voters
  const others: number[] = []
  for (let member = 0; member < members; member++) if (!learners.includes(member)) others.push(member)
  return others
}
