/**
 * A protocol is a state machine of plain functions (`algorithms/protocols/contract.ts`). Its host provides timers,
 * disk, clock, random draws and the replicated state machine. Snapshots, log and sessions belong to the protocol.
 *
 * - Detectors belong to the host. A protocol receives `suspect` and `trust`. So any detector works with any protocol,
 *   and its errors are measured in one place.
 * - `status` has the same terms for every protocol, and quorums are values. So availability, blame and the leap need no
 *   knowledge of the protocol.
 * - A protocol describes itself in its `descriptor.ts`. Only the formulas know protocols by name. Otherwise a new
 *   protocol would touch fifteen files elsewhere, and a forgotten one would go unnoticed.
 * - Raft, Multi-Paxos, ZAB and Viewstamped Replication state their invariants in `invariants.ts`. Tests and
 *   `nines check` assert them after every step. Simulations do not.
 * - Raft is one core with two interfaces. `raft/raw-node` drives it as etcd's `RawNode` does, so that etcd's
 *   data-driven tests can run against it.
 * - Presets of products are protocols too. Sentinels and the members of a lock's store are further members of the
 *   group. One with `seesStalls` is told when its disk hangs, so a stall also counts without requests.
 * - What differs by release is a table (`presets/releases.ts`, `scenario/language/product-releases.ts`). Defaults,
 *   limits, warnings and advice read it.
 * - `replication` has protocols that only the checker runs (`protocols/replication`). They state the simulator's rules
 *   a second time, message by message.
 * - Users' protocols are modules named on the command line, never by a scenario: files are data. The digest of their
 *   text is part of the scenario's.
 */
export { type BuiltInConfig, type BuiltInKind, builtIn, type WatchedKind } from './built-in.js'
export type { AnyBuiltInProtocol, BuiltInProtocol, ConfigWarning, Group } from './built-in-protocol.js'
export type {
  Effects,
  FaultBudget,
  HeldOutput,
  Input,
  Invariant,
  Listening,
  MemberView,
  Plain,
  Protocol,
  Quiet,
  Reply,
  Session,
  Status,
  Stored,
  Symmetry,
  Write,
} from './contract.js'
export {
  type FailoverStep,
  failoverSteps,
  leastValueOf,
  loweredValueOf,
  type Owner,
  type Owners,
  type Silence,
} from './failover.js'
export { mistakeRate } from './mistakes.js'
export { MOST_WAITING_REPLIES } from './outbox.js'
export {
  adoptProtocol,
  describeMessage,
  type OwnProtocol,
  ownProtocol,
  ownProtocolNames,
  readOwnProtocol,
  type Setting,
  type SettingKind,
  wrongFieldOf,
  wrongForChecking,
} from './own-protocol.js'
export { type MultiPaxosConfig, unsafeQuorums as unsafeMultiPaxosQuorums } from './paxos/multi/config.js'
export type { MultiPaxosMessage } from './paxos/multi/messages.js'
export { multiPaxos } from './paxos/multi/multi-paxos.js'
export type { MultiPaxosState } from './paxos/multi/state.js'
export { type PaxosQuorums, quorumsAmong } from './paxos/quorums.js'
export { type SinglePaxosConfig, unsafeQuorums as unsafeSinglePaxosQuorums } from './paxos/single/config.js'
export type { SinglePaxosMessage } from './paxos/single/messages.js'
export { singlePaxos } from './paxos/single/single-paxos.js'
export type { SinglePaxosState } from './paxos/single/state.js'
export type { PaxosLockConfig } from './paxos-lock/config.js'
export type { PaxosLockMessage } from './paxos-lock/messages.js'
export { paxosLock } from './paxos-lock/paxos-lock.js'
export type { PaxosLockState } from './paxos-lock/state.js'
export { describePreset, describeValidation, type Preset } from './preset.js'
export type { ConsulConfig } from './presets/consul.js'
export { kafkaBroker } from './presets/kafka.js'
export { ADDRESS_OWNER } from './presets/keepalived/vrrp.js'
export { meanToFailedCheck, resumesLock } from './presets/lock/config.js'
export { failsAfter } from './presets/lock/serf-health.js'
export type { presets } from './presets/presets.js'
export { shardsOf as redisShardsOf } from './presets/redis-cluster/state.js'
export {
  consulReleases,
  etcdReleases,
  mongodbReleases,
  patroniReleases,
  redisReleases,
  zooKeeperReleases,
} from './presets/releases.js'
export type { ElectionRule, PrimaryBackupConfig } from './primary-backup/config.js'
export type { PrimaryBackupMessage } from './primary-backup/messages.js'
export { primaryBackup } from './primary-backup/primary-backup.js'
export { INTERVALS_TO_LISTEN, leaderOfEpoch, nextEpoch, type PrimaryBackupState } from './primary-backup/state.js'
export { type AnyProtocol, protocolFor, stateInvariantsFor, traceTextsFor, traitsFor } from './protocol-for.js'
export { defaultDriftBound, etcdWays, type RaftConfig } from './raft/config.js'
export type { Configuration } from './raft/configuration.js'
export type { Entry, EntryKind, MessageType, RaftMessage, Snapshot } from './raft/messages.js'
export type { RaftOperation } from './raft/operations.js'
export { raft } from './raft/raft.js'
export type {
  BasicStatus,
  ConfChange,
  ConfState,
  EntryType,
  HardState,
  NodeStatus,
  ProgressStatus,
  RawConfig,
  RawLogger,
  RawStorage,
  ReadState,
  Ready,
  SingleChange,
  SoftState,
  StateType,
  WireEntry,
  WireMessage,
  WireSnapshot,
} from './raft/raw-node/index.js'
export { LocalAppendThread, LocalApplyThread, RawNode } from './raft/raw-node/index.js'
export type { Progress, RaftState } from './raft/state.js'
export { isSince, type KeyValues, type ReleaseChange, type Releases, releaseSetting } from './releases.js'
export type { BuiltInSetting, BuiltInSettings, ChosenQuorums, ValuesOf } from './settings.js'
export type { Decisions, Orders, PhaseQuorums, Traits } from './traits.js'
export type { VsrConfig } from './vsr/config.js'
export type { VsrMessage } from './vsr/messages.js'
export type { VsrState } from './vsr/state.js'
export { vsr } from './vsr/vsr.js'
export {
  type ClientCall,
  type ClientCommand,
  type ClientWorkload,
  type Condition,
  workloadKeys,
  writesOfModel,
} from './workload.js'
export { type ZabConfig, zooKeeperTimes } from './zab/config.js'
export type { Notification, Packet, Segment, Txn, Vote, ZabMessage } from './zab/messages.js'
export type { ZabState } from './zab/state.js'
export { zab } from './zab/zab.js'
