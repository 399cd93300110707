import type { Stream } from '../../../base/random/index.js'
import { type Choice, noReleases, type Policy, type PolicyEvent, type Request, refused } from '../contract.js'
import { currentMembers, isUsable, newRoster, note, usable } from '../generic/roster.js'
import type { GrpcConfig } from './config.js'
import { countCall, forgetAddress, grpcIntervalOf, newGrpcOutliers, passGrpcIntervals } from './outliers.js'
import { byReports, report } from './reported-weights.js'
import { byRing } from './ring.js'
import type { GrpcState } from './state.js'

export const grpc: Policy<GrpcConfig, GrpcState> = {
  name: 'grpc',
  init: ({ servers }) => ({
    roster: newRoster(servers),
    outliers: newGrpcOutliers(servers),
    sequence: 0,
    connected: -1,
    closed: servers.map(() => false),
    worth: servers.map(() => 0),
    reportedAt: servers.map(() => -1),
    reportingSince: servers.map(() => -1),
    taken: null,
  }),
  pick,
  keep,
  tell,
  listening,
  begun: (config, { outliers }, share) => {
    if (config.outliers !== undefined) outliers.due = (1 - share) * grpcIntervalOf(config.outliers)
  },
  ejections: (config, { outliers }) =>
    config.outliers === undefined ? null : outliers.endpoints.reduce((sum, one) => sum + one.ejections, 0),
  due: ({ outliers }) => (outliers.due < 0 ? Infinity : outliers.due),
}

function ready({ roster, outliers, closed }: GrpcState): number[] {
  return usable(roster).filter(i => outliers.endpoints[i].ejectedAt < 0 && !closed[i])
}

/** A subchannel whose connection has closed is not ready, so no call is sent on it. */
function listening(state: GrpcState, server: number, listens: boolean): void {
  if (state.closed[server] !== listens) return
  state.closed[server] = !listens
  state.roster.changes++
  // A new connection begins a new blackout period (A58).
  if (listens) state.reportingSince[server] = -1
  else if (state.connected === server) state.connected = -1
}

function pick(config: GrpcConfig, state: GrpcState, request: Request, stream: Stream): Choice {
  pass(config, state, request.now)
  const members = ready(state)
  if (members.length === 0) return refused
  return { server: choose(config, state, members, request, stream), wait: false }
}

function keep(config: GrpcConfig, state: GrpcState, request: Request, server: number): Choice | null {
  pass(config, state, request.now)
  return ready(state).includes(server) ? { server, wait: false } : null
}

function choose(config: GrpcConfig, state: GrpcState, members: number[], request: Request, stream: Stream): number {
  const { policy } = config
  switch (policy.by) {
    case 'pick_first':
      if (!members.includes(state.connected)) state.connected = members[0]
      return state.connected
    case 'round_robin':
      return members[state.sequence++ % members.length]
    case 'least_request': {
      let best = members[stream.below(members.length)]
      for (let drawn = 1; drawn < Math.min(10, policy.choices ?? 2); drawn++) {
        const i = members[stream.below(members.length)]
        if (state.roster.inFlight[i] < state.roster.inFlight[best]) best = i
      }
      return best
    }
    case 'ring_hash':
      return byRing(config, state, members, request, stream)
    case 'weighted_round_robin':
      return byReports(policy, state, members, request.now)
  }
}

function tell(config: GrpcConfig, state: GrpcState, event: PolicyEvent): typeof noReleases {
  pass(config, state, event.now)
  note(state.roster, event)
  switch (event.kind) {
    case 'load':
      report(config, state, event)
      break
    case 'up':
      // A new connection begins a new blackout period (A58).
      state.reportingSince[event.server] = -1
      if (event.membership === true) {
        state.reportedAt[event.server] = -1
        forgetAddress(state.outliers, event.server)
      }
      break
    case 'down':
      if (!isUsable(state.roster, state.connected)) state.connected = -1
      break
    case 'ended':
      if (config.outliers !== undefined) countCall(state.outliers, event.server, event.ending)
  }
  return noReleases
}

function pass(config: GrpcConfig, state: GrpcState, now: number): void {
  if (config.outliers === undefined) return
  if (now < state.outliers.due) return
  if (passGrpcIntervals(config.outliers, state.outliers, now, currentMembers(state.roster))) state.roster.changes++
}
