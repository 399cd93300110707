/**
 * A call is a workload of its caller. So balancers, queues, retries and charges apply to it unchanged. A service of
 * services passes each attempt to a member in the same way.
 *
 * A symptom is charged to a fault (`symptoms.ts`). A full queue or a timeout goes to the nearest present or recent
 * fault, unless the service shows it without one.
 *
 * A fallback follows its call in the same stage, with its whole rate. So code that knows no fallbacks takes both as
 * needed, and errs towards `UNKNOWN`. `simulate/study/unseen/of-fallbacks.ts` adds the failures that outlast a fault.
 *
 * To a policy, a connection is one long request (`connections.ts`). So policies need no code for connections, and their
 * trait `obstacleToConnections` says which of them cannot work so. A lifetime is checked at the next use, and needs no
 * event. `simulate/study/unseen/of-connections.ts` bounds the time for which connections remember a fault.
 */
import type { LoadReport } from '../../../algorithms/balancers/index.js'
import type { Plain } from '../../../algorithms/protocols/index.js'
import { followsReplication } from '../../../scenario/index.js'
import { closeHealth } from '../../tallies/index.js'
import * as events from '../world/events.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { onArrival, startWorkloads } from './arrivals.js'
import {
  onAnswered,
  onBackedOff,
  onConnect,
  onConnectionDead,
  onForwarded,
  onResponse,
  onRetry,
  onTimeout,
} from './attempt-end.js'
import { countAbsence, noteListening, onBalancerClock, setEligible } from './balancer-events.js'
import { copyKeys } from './cache-keys.js'
import { onJoined } from './calls.js'
import { noteOpenRequests } from './client-retries.js'
import { resetRequests } from './closed-ports.js'
import { countConnections, endConnectionsOn, openUnusedConnections, watchAllConnections } from './connections.js'
import { checkRequests } from './consistency.js'
import { Draws } from './draws.js'
import { firstPool, firstWorkload } from './first-state.js'
import { forward } from './forwarding.js'
import {
  noteHealth,
  onCheckAnswer,
  onCheckDue,
  onChecked,
  onCheckTimeout,
  onCheckWorked,
  rescheduleChecks,
  startChecks,
} from './health-checks.js'
import { endTwin, onHedge } from './hedging.js'
import { noteBusy } from './load-meter.js'
import { answerClient, onAsk } from './log-clients.js'
import { noteStopCauses } from './member-faults.js'
import { beginWarmUp, loseRequests, noteServing, onCancel, onRequest, onServed } from './members.js'
import { channelsOf, trafficOf } from './plan.js'
import { countPolicyReactions, startBalancers } from './policy-host.js'
import { onProbeAnswer, onProbed } from './probes.js'
import { closeCounts, countLostWriteRange } from './replicated/counts.js'
import { noteChange, replicatedEvents, settleRounds } from './replicated/events.js'
import { beginRoundOfServices } from './replicated/rounds.js'
import { firstStores } from './replicated/state.js'
import { warmCaches } from './warm-caches.js'

/** Requests: clients, balancers, the work of members, and calls between services. */
export const traffic: Part = {
  name: 'traffic',
  isUsed: ({ scenario }) =>
    scenario.workloads.length > 0 || scenario.services.some(({ balancer }) => balancer !== null),
  plan: trafficOf,
  channels: channelsOf,
  state: plan => ({
    pools: plan.scenario.services.map(firstPool),
    workloads: plan.scenario.workloads.map((workload, w) => firstWorkload(workload, w, plan)),
    requests: [],
    freeRequests: [],
    attempts: 0,
    ...firstStores(plan),
    ...(plan.scenario.services.some(({ calls }) => calls !== undefined) && {
      callings: { all: [], free: [], last: 0 },
    }),
  }),
  tools: world => ({
    draws: new Draws(world),
    routes: Array.from(world.plan.scenario.workloads, () => null),
    policyHosts: Array.from(world.plan.scenario.services, () => null),
    spareJobs: [],
    peers: [],
  }),
  events: {
    [events.ARRIVAL]: onArrival,
    [events.REQUEST]: onRequest,
    [events.SERVED]: onServed,
    [events.RESPONSE]: onResponse,
    [events.TIMEOUT]: (world, { target, a, b }) => onTimeout(world, target, a, b),
    [events.CONNECT]: (world, { target, b }) => onConnect(world, target, b),
    [events.CONNECTION_DEAD]: (world, { target, a }) => onConnectionDead(world, target, a),
    [events.RETRY]: (world, { target, a, b }) => (a === 0 ? onRetry(world, target, b) : onBackedOff(world, target, b)),
    [events.CANCEL]: (world, { target, a, b }) => onCancel(world, target, a, b),
    [events.JOINED]: (world, { target, b }) => onJoined(world, target, b),
    [events.FORWARDED]: (world, { target, a, b }) =>
      a === 0 ? onForwarded(world, target, b) : beginRoundOfServices(world, target, a - 1, b),
    [events.ANSWERED]: (world, { target, a, b }) => onAnswered(world, target, a, b),
    [events.HEDGE]: (world, { target }) => onHedge(world, target),
    [events.ASK]: (world, { target, b }) => onAsk(world, target, b),
    ...replicatedEvents,
    [events.BALANCER_CLOCK]: (world, { target }) => onBalancerClock(world, target),
    [events.PROBED]: (world, { target, a, b }) => onProbed(world, target, a, b),
    [events.PROBE_ANSWER]: (world, { target, a, b, payload }) =>
      onProbeAnswer(world, target, a, b, payload as LoadReport),
    [events.CHECK_DUE]: (world, { target, a }) => onCheckDue(world, target, a),
    [events.CHECKED]: (world, { target, a, b }) => onChecked(world, target, a, b),
    [events.CHECK_WORKED]: (world, { target, a, b, payload }) => onCheckWorked(world, target, a, b, payload as Plain),
    [events.CHECK_ANSWER]: (world, { target, a, b }) => onCheckAnswer(world, target, a, b),
    [events.CHECK_TIMEOUT]: (world, { target, a, b }) => onCheckTimeout(world, target, a, b),
  },
  hooks: {
    start(world) {
      startBalancers(world)
      startChecks(world)
      if (world.plan.scenario.traffic !== undefined) return
      warmCaches(world)
      startWorkloads(world)
    },
    measure(world) {
      noteOpenRequests(world, 'openBefore')
      openUnusedConnections(world)
      countPolicyReactions(world)
      for (const [s, { health }] of world.state.pools.entries())
        for (const m of health?.members.keys() ?? []) noteHealth(world, s, m)
    },
    close(world) {
      closeTallies(world)
      countPolicyReactions(world)
    },
    nodeHalting: resetRequests,
    nodeStopped: loseRequests,
    nodeStarted(world, n) {
      beginWarmUp(world, n)
      copyKeys(world, n)
      rescheduleChecks(world, n)
    },
    servingChanged: noteServing,
    nodeChanged(world, n) {
      noteChange(world)
      noteStopCauses(world, n)
      endConnectionsOn(world, n)
      noteListening(world, n)
    },
    machineChanged(world, n) {
      noteStopCauses(world, n)
      noteListening(world, n)
    },
    faultApplied(world, source) {
      noteChange(world)
      if (world.plan.sources[source].link === null) return
      watchAllConnections(world)
      for (const n of world.plan.sources[source].nodes) if (n >= 0) noteListening(world, n)
    },
    replicasChanged: noteChange,
    settle: settleRounds,
    writesLost: countLostWriteRange,
    memberSuspected: (world, service, member, suspected) => setEligible(world, service, member, !suspected),
    replied: answerClient,
    forward,
    twinEnded: endTwin,
    findBoundaries(world, { kind, index }, at) {
      if (kind === 'watch' || followsReplication(world.plan.scenario.services[index])) return
      for (const [w, { service, orders, caller }] of world.plan.scenario.workloads.entries()) {
        if (service === index && orders !== undefined && caller === undefined)
          at.push(Math.round(world.state.workloads[w].due))
      }
    },
  },
  check: checkRequests,
}

function closeTallies(world: World): void {
  const { state, plan } = world
  noteOpenRequests(world, 'openAfter')
  closeCounts(world)
  for (const [s, { health, attempts, members }] of state.pools.entries()) {
    for (const m of members.keys()) countAbsence(world, s, m, plan.to)
    if (health !== undefined) for (const { watch } of health.members) closeHealth(health.tally, watch, plan.to)
    if (attempts !== null) noteBusy(attempts, plan.scenario.services[s], members, plan)
  }
  countConnections(world)
}
