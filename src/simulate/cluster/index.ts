/**
 * The simulated world: nodes, disks, clocks, network, faults, processes that run protocols, failure detectors and
 * traffic. A trial is a pure function of a plan, a seed and a trial number.
 *
 * It consists of parts, which only `parts.ts` lists:
 *
 * - `world`: event loop, plan, state, random streams, kinds of events and of trace records
 * - `fleet`: nodes: power, boots, pauses, clocks
 * - `network`: links, faults of links, sending, heartbeats
 * - `faults`: sources of faults, which are ageing, suspended or under repair; shocks and the calendar; the effect of
 *   each kind
 * - `crews`: queues for people, and stocks of spares
 * - `services`: the failing share of each service and its causes; shards; failovers between services, and of standbys
 *   without messages
 * - `processes`: hosts of protocols: timers, disks, messages, detectors between peers
 * - `data`: copies: the in-sync set, stalls, positions, who may take over; lost writes, conflicts and stale reads from
 *   rates
 * - `supervisors`: processes that end while their machine is up; restarts with a back-off
 * - `watches`: detectors whose errors are measured, and those that balancers use
 * - `traffic`: requests, attempts, retries, hedges, balancers, calls, health checks; single reads and writes
 * - `operators`: operations on services and balancers
 * - `warnings`: warnings before failures, hand-overs and drains
 * - `controllers`: rolling restarts and their switchovers, replaced members
 * - `kubernetes`: pods, probes, endpoints, evictions, rollouts, autoscaling
 * - `pagers`: alert rules that watch a service, and their pages
 * - `leap`: quiet time between heartbeats
 * - `sampling`: the survey of a trial without requests, and replays with them
 * - `first-outages`: times from a new system to its first outage
 * - `durability`: erased shards, years with a loss, and restores from a backup
 *
 * A part (`world/part.ts`) brings its share of the plan, the state and the events. It declares their types by
 * declaration merging, so `world` knows no part. It uses only parts above it (`test/repository/parts.test.ts`), and
 * reaches the others through hooks such as `nodeStopped`. Hooks are for rare events; for every message, parts call each
 * other directly. Each part states what must be true between two events, and tests check it at every snapshot.
 *
 * Result bytes depend on the numbers of event kinds, the order of calls of `schedule`, the names of streams and the
 * priorities. They do not depend on where state is stored. Code relies on three assumptions:
 *
 * - Requests change no state of a node. Sampled traffic and `--time-only` rely on it. An autoscaler is the exception:
 *   the first gives it the load by formula, and the second refuses it.
 * - The end of a repair step is known when it begins, and a step that waits (`faults/waits.ts`) has a lower bound on
 *   its end. The leap relies on it.
 * - Every source of faults is independent of the others, and is a renewal process or follows the calendar.
 *   `start: steady` and the formulas rely on it. A shock is one source and one cause. Crews, spares and dormancy are
 *   the exceptions. The steady start simulates the queues of the first two beforehand, and refuses the third.
 *
 * A standing timer re-arms itself. When a heartbeat moves a deadline, the event stays in the queue and is set again
 * when it fires. So the time of the event is not the deadline.
 *
 * Side runs (docs/method/intervals.md#importance-sampling) are copies of the world with forced failures (`forcing`). So
 * crews, standby and shards are not modelled twice. They are not stored in parts: `merge` runs them.
 */
export { compile, compileWithMessages, withoutMessages } from './compile.js'
export { replicaSetOf } from './data/replica-set.js'
export { pictureOf } from './data/tracing.js'
export { nextChangeOf } from './faults/next-change.js'
export { hasFault } from './faults/state.js'
export { waitOf } from './faults/waits.js'
export { hasUnlikeLeaders } from './first-outages/leaders.js'
export { isSameQuestion, questionOf } from './first-outages/plan.js'
export { Forcing } from './forcing/forced-trial.js'
export { obstacleToForcing } from './forcing/obstacles.js'
export type { SideTally } from './forcing/tally.js'
export { type ForcedEvent, scenarioFor } from './forcing/top-event.js'
export { faultsOfBusyGroup } from './leap/busy.js'
export { hasMessages } from './leap/plan.js'
export type { LeapWatcher } from './leap/state.js'
export { blamedMembers, viewOfHost, viewOfMember } from './member-view.js'
export { linksAmong } from './network/links-among.js'
export { prometheusOf } from './pagers/scraping.js'
export { busySlots, type Gauges, keysHeldByAll, QueueWatch, readGauges } from './sampling/gauges.js'
export {
  closeRequests,
  expectRequests,
  firstSummaries,
  mayCopyForRequests,
  openRequests,
  openSessions,
  type PoolFigures,
  skippedUntil,
  takeOutcomes,
  takePoolFigures,
} from './sampling/requests-in-trial.js'
export { timingOf } from './sampling/timing.js'
export { failingShare } from './services/partial-outages.js'
export type { HostedService } from './services/protocols.js'
export { LoadProfile, type Rates } from './traffic/load-profile.js'
export { type PhasePath, phasesOfTrial } from './traffic/phases.js'
export { seesClosedPorts } from './traffic/policy-of.js'
export { causeOfRequest, failoversAt } from './traffic/request-causes.js'
export { sharesOfShards } from './traffic/shard-shares.js'
export {
  copyForRequests,
  endMeasuring,
  restoreWorld,
  runTrial,
  startWorld,
  stride,
  summarise,
  trialInSteps,
  trialWithPauses,
  worldBeside,
} from './trial.js'
export { nextChange, runToVisit, servingMembers, visit } from './visits.js'
export type { Plan } from './world/plan.js'
export {
  isKind,
  isMessage,
  isNote,
  peerOf,
  type RecordFields,
  type RecordKind,
  serviceOfRecord,
  type WorldRecord,
} from './world/trace-records.js'
export type { World, WorldSnapshot } from './world/world.js'
